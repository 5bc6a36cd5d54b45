import ts from 'typescript';
import { hasTag } from './comments.js';
import { resolveAlias } from './signature.js';

export interface Export {
  readonly name: string;
  readonly symbol: ts.Symbol;
  /** Whether the export remains only for old programs. */
  readonly isLegacy: boolean;
}

export interface Surface {
  readonly checker: ts.TypeChecker;
  /** The public exports of each entry of the API, in the order of its source. */
  readonly modules: ReadonlyMap<string, readonly Export[]>;
  /** The symbols that some module exports as internal. */
  readonly internal: ReadonlySet<ts.Symbol>;
}

/** Maps importable names to source files. */
type Entries = Readonly<Record<string, [string]>>;

/** Parses these files. Imports of packages resolve to their sources. */
export function createProgram(files: readonly string[], entries: Entries): ts.Program {
  return ts.createProgram(files, {
    strict: true,
    target: ts.ScriptTarget.ESNext,
    module: ts.ModuleKind.NodeNext,
    lib: ['lib.esnext.d.ts'],
    types: ['node'],
    paths: entries,
  });
}

/** Reads the exports of these entries. `api` names those that are the API. */
export function readSurface(entries: Entries, api: ReadonlySet<string>): Surface {
  const program = createProgram(Object.values(entries).flat(), entries);
  const checker = program.getTypeChecker();
  const modules = new Map<string, Export[]>();
  const internal = new Set<ts.Symbol>();
  for (const [name, [file]] of Object.entries(entries)) {
    const source = program.getSourceFile(file);
    const module = source && checker.getSymbolAtLocation(source);
    if (module === undefined) throw new Error(`${file}, the entry of ${name}, is not a module`);
    const exports: Export[] = [];
    for (const exported of checker.getExportsOfModule(module)) {
      const symbol = resolveAlias(checker, exported);
      const chain = exportChain(checker, exported);
      if (name.endsWith('/internal') || chain.some((node) => hasTag(node, 'internal'))) internal.add(symbol);
      else if (symbol.declarations?.some(isOwn) === true)
        exports.push({ name: exported.name, symbol, isLegacy: chain.some((node) => hasTag(node, 'legacy')) });
    }
    if (api.has(name)) modules.set(name, exports);
  }
  return { checker, modules, internal };
}

/** Whether a node is in this repository, and not in a dependency. */
export function isOwn(node: ts.Node): boolean {
  return !node.getSourceFile().fileName.includes('/node_modules/');
}

/** Each export between an entry and the declaration, and then the declaration. Any of them may have a tag. */
function exportChain(checker: ts.TypeChecker, symbol: ts.Symbol): ts.Node[] {
  const next = symbol.flags & ts.SymbolFlags.Alias ? checker.getImmediateAliasedSymbol(symbol) : undefined;
  return [...(symbol.declarations?.slice(0, 1) ?? []), ...(next === undefined ? [] : exportChain(checker, next))];
}

/** The declarations of a symbol that users see: none that is private, internal, or the implementation of overloads. */
export function publicDeclarations(symbol: ts.Symbol): ts.Declaration[] {
  const all = symbol.declarations ?? [];
  const isImplementation = (node: ts.Node): boolean =>
    all.length > 1 && ts.isFunctionLike(node) && !ts.isAccessor(node) && 'body' in node && node.body !== undefined;
  const isPrivate = (node: ts.Declaration): boolean =>
    symbol.name.startsWith('#') || (ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Private) !== 0;
  return all.filter((node) => isOwn(node) && !isImplementation(node) && !isPrivate(node) && !hasTag(node, 'internal'));
}
