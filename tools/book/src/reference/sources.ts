import path from 'node:path';
import ts from 'typescript';
import { documentationOf } from '../api/comments.js';
import { createProgram, publicDeclarations } from '../api/surface.js';
import { BookError } from '../errors.js';
import { type Package, readPackages } from '../pages/packages.js';
import type { Repository } from '../repository.js';

export interface Property {
  readonly name: string;
  readonly isOptional: boolean;
  readonly node: ts.Declaration;
}

/** The parsed sources of the published packages. A package is named by its folder, such as `raft-core` or `kvs`. */
export class Sources {
  readonly repository: Repository;
  readonly packages: readonly Package[];
  readonly checker: ts.TypeChecker;
  readonly files: ReadonlyMap<string, readonly ts.SourceFile[]>;
  readonly #undocumented = new Set<string>();

  constructor(repository: Repository) {
    this.repository = repository;
    this.packages = readPackages(repository.root);
    const filesOf = ({ folder }: Package): string[] =>
      repository
        .filesIn(`${folder}/src`)
        .filter((file) => /(?<!\.d)\.ts$/.test(file))
        .map((file) => path.join(repository.root, file));
    const entries = Object.fromEntries(this.packages.flatMap((each) => Object.entries(each.entries)));
    const program = createProgram(this.packages.flatMap(filesOf), entries);
    this.checker = program.getTypeChecker();
    this.files = new Map(
      this.packages.map((each) => [
        path.posix.basename(each.folder),
        filesOf(each).flatMap((file) => program.getSourceFile(file) ?? []),
      ]),
    );
  }

  /** The exported class, interface or type with a name such as `raft-core/HostLimits`. */
  declaration(name: string): ts.Statement {
    const [folder = '', wanted] = name.split('/');
    const found = (this.files.get(folder) ?? [])
      .flatMap(({ statements }) => statements)
      .filter(
        (each) => ts.isInterfaceDeclaration(each) || ts.isTypeAliasDeclaration(each) || ts.isClassDeclaration(each),
      )
      .filter((each) => each.name?.text === wanted && ts.getCombinedModifierFlags(each) & ts.ModifierFlags.Export);
    if (found.length !== 1 || found[0] === undefined) throw new Error(`${found.length} types have the name ${name}`);
    return found[0];
  }

  /** The public properties of a type, including inherited ones. */
  properties(name: string): Property[] {
    const symbols = this.checker.getTypeAtLocation(this.declaration(name)).getProperties();
    return symbols.flatMap((symbol) => {
      const [node] = publicDeclarations(symbol);
      if (node === undefined) return [];
      return { name: symbol.name, isOptional: (symbol.flags & ts.SymbolFlags.Optional) !== 0, node };
    });
  }

  /** All nodes of a kind in the files whose text matches. */
  find<T extends ts.Node>(text: RegExp, isWanted: (node: ts.Node) => node is T): T[] {
    const found: T[] = [];
    const visit = (node: ts.Node): void => {
      if (isWanted(node)) found.push(node);
      node.forEachChild(visit);
    };
    for (const file of [...this.files.values()].flat()) if (text.test(file.text)) visit(file);
    return found;
  }

  /** The docstring as Markdown. A missing one is reported. */
  describe(node: ts.Node): string {
    const text = documentationOf(node);
    if (text === '') this.reportUndocumented(node);
    return text;
  }

  reportUndocumented(node: ts.Node, what: string = node.getText()): void {
    this.#undocumented.add(`${path.relative(this.repository.root, node.getSourceFile().fileName)}: ${what}`);
  }

  /** @throws {BookError} that lists all that was reported. */
  checkComplete(): void {
    if (this.#undocumented.size > 0)
      throw new BookError('UNDOCUMENTED', 'the reference needs a description of these:', [...this.#undocumented]);
  }
}
