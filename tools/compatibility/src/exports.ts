import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import ts from 'typescript';

interface Manifest {
  readonly name: string;
  readonly bin?: Readonly<Record<string, string>>;
  readonly exports?: Readonly<Record<string, string | { readonly types: string; readonly default: string }>>;
}

export interface Exports {
  /** Sorted: `command NAME`, `entry SPECIFIER`, and `value`, `type` or `member` with a specifier and a name. */
  readonly lines: readonly string[];
  /** The lines of the values and types that are tagged as internal. */
  readonly internal: readonly string[];
}

/** Lists what a built checkout offers to programs. The entries `./internal` carry no promise. */
export async function listExports(checkout: string): Promise<Exports> {
  const internal: string[] = [];
  const lines = new Set<string>();
  const declarations = new Map<string, { file: string; values: object }>();
  for (const folder of packageFolders(checkout)) {
    const manifest = JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8')) as Manifest;
    for (const command of Object.keys(manifest.bin ?? {})) lines.add(`command ${command}`);
    for (const [subpath, target] of Object.entries(manifest.exports ?? {})) {
      if (subpath.endsWith('/internal')) continue;
      const specifier = path.posix.join(manifest.name, subpath);
      lines.add(`entry ${specifier}`);
      if (typeof target === 'string') continue;
      const values = (await import(pathToFileURL(path.join(folder, target.default)).href)) as object;
      declarations.set(specifier, { file: path.join(folder, target.types), values });
    }
  }
  const files = [...declarations.values()].map(({ file }) => file);
  const program = ts.createProgram(files, { module: ts.ModuleKind.NodeNext, types: [] });
  const checker = program.getTypeChecker();
  for (const [specifier, { file, values }] of declarations) {
    const source = program.getSourceFile(file);
    const module = source && checker.getSymbolAtLocation(source);
    if (module === undefined) throw new Error(`${file} is missing: build ${checkout} first`);
    const starred = new Set(taggedStarExports(checker, module));
    for (const exported of checker.getExportsOfModule(module))
      for (const [kind, name] of describe(checker, exported, values)) {
        const line = `${kind} ${specifier} ${name}`;
        lines.add(line);
        if (kind !== 'member' && (starred.has(exported) || isInternal(checker, exported))) internal.push(line);
      }
  }
  return { lines: [...lines].sort(), internal: internal.sort() };
}

function hasTag(node: ts.Node): boolean {
  if (ts.isSourceFile(node)) return false;
  return ts.getJSDocTags(node).some(({ tagName }) => tagName.text === 'internal') || hasTag(node.parent);
}

/** What a module exports through a tagged `export *`. */
function taggedStarExports(checker: ts.TypeChecker, module: ts.Symbol): ts.Symbol[] {
  const statements = module.exports?.get(ts.InternalSymbolName.ExportStar)?.declarations ?? [];
  return statements.filter(ts.isExportDeclaration).flatMap((statement) => {
    const target = statement.moduleSpecifier && checker.getSymbolAtLocation(statement.moduleSpecifier);
    if (target === undefined) return [];
    return hasTag(statement) ? checker.getExportsOfModule(target) : taggedStarExports(checker, target);
  });
}

/** The tag may be on the declaration, or on any statement that exports it by name. */
function isInternal(checker: ts.TypeChecker, symbol: ts.Symbol): boolean {
  if (symbol.declarations?.some(hasTag) === true) return true;
  const target = symbol.flags & ts.SymbolFlags.Alias ? checker.getImmediateAliasedSymbol(symbol) : undefined;
  return target !== undefined && isInternal(checker, target);
}

function packageFolders(checkout: string): string[] {
  return ['packages', 'packages/retired', 'apps']
    .filter((group) => existsSync(path.join(checkout, group)))
    .flatMap((group) => readdirSync(path.join(checkout, group)).map((name) => path.join(checkout, group, name)))
    .filter((folder) => existsSync(path.join(folder, 'package.json')));
}

/** A value counts only if it is declared, and is also among the `values` of the loaded module. */
function* describe(
  checker: ts.TypeChecker,
  exported: ts.Symbol,
  values: object,
): Generator<[kind: string, name: string]> {
  const { name } = exported;
  const symbol = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
  if (symbol.flags & ts.SymbolFlags.Value && name in values) {
    yield ['value', name];
    const type = checker.getTypeOfSymbol(symbol);
    if (type.getConstructSignatures().length > 0)
      for (const member of publicMembers(type)) yield ['member', `${name}.${member}`];
  }
  if (symbol.flags & ts.SymbolFlags.Type) {
    yield ['type', name];
    for (const member of publicMembers(checker.getDeclaredTypeOfSymbol(symbol))) yield ['member', `${name}#${member}`];
  }
}

/** Own and inherited members, without those that JavaScript or another library declares. */
function publicMembers(type: ts.Type): string[] {
  const isPublic = (declaration: ts.Declaration): boolean =>
    !declaration.getSourceFile().fileName.includes('/node_modules/') &&
    !(ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.Private);
  return type
    .getProperties()
    .filter(({ name, declarations }) => !/^(#|__)/.test(name) && declarations?.some(isPublic) === true)
    .map(({ name }) => name);
}
