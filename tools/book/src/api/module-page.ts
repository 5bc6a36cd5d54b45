import ts from 'typescript';
import { documentationOf } from './comments.js';
import { errorCodeOf } from './error-code.js';
import { groupExports, NAME_GROUPS, type NameGroup } from './name-groups.js';
import { signatureOf } from './signature.js';
import { type Export, publicDeclarations, type Surface } from './surface.js';

const NAMED_TYPE = ts.SymbolFlags.Class | ts.SymbolFlags.Interface | ts.SymbolFlags.TypeAlias;

export function apiRoute(module: string): string {
  return `api/${module.replace('@lolraft/', '').replaceAll('/', '-')}`;
}

function codeBlock(code: string): string {
  return `~~~ts\n${code}\n~~~`;
}

/** Emphasizes only the name. Syntax highlighting of thousands of members would make the build and the pages slow. */
function memberBlock(code: string): string {
  const html = code.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
  return `<pre v-pre>${html.replace(/^((?:static |get |set )*)([\w$.[\]]+)/, '$1<b>$2</b>')}</pre>`;
}

function linksTo(names: readonly string[]): string {
  return names.map((name) => `[\`${name}\`](#${name})`).join(', ');
}

/** A list for looking up a name, because the sections follow the source, which has the main exports first. */
function indexOf(exports: readonly Export[]): string {
  const names = exports.map(({ name }) => name).sort((a, b) => a.localeCompare(b, 'en'));
  return `::: details Exports from A to Z\n${linksTo(names)}\n:::`;
}

/** Writes the reference of one module as Markdown. Anchors are the exact names, since some differ only in case. */
export class ModulePage {
  readonly #surface: Surface;
  readonly #exports: readonly Export[];
  readonly #groups: readonly NameGroup[] | undefined;
  /** The URL of each symbol that has a section in the reference. */
  readonly #links = new Map<ts.Symbol, { readonly name: string; readonly url: string }>();
  /** Types that public signatures use, but that no module exports. */
  readonly #unexported = new Map<string, ts.Symbol>();

  constructor(surface: Surface, module: string) {
    this.#surface = surface;
    this.#exports = surface.modules.get(module) ?? [];
    this.#groups = NAME_GROUPS[module];
    // This module comes last, so that a link stays on the page if it can.
    for (const [other, exports] of [...surface.modules, [module, this.#exports] as const])
      for (const { name, symbol } of exports) this.#links.set(symbol, { name, url: `/${apiRoute(other)}.md#${name}` });
  }

  render(): string {
    const current = this.#exports.filter(({ isLegacy }) => !isLegacy);
    const blocks = [indexOf(current), ...this.#sections(current)];
    const legacy: string[] = [];
    for (const { name, symbol, isLegacy } of this.#exports)
      if (isLegacy) legacy.push(`### ${name}`, ...this.#section(symbol));
    if (legacy.length > 0) blocks.push('## Only for old programs', ...legacy);
    if (this.#unexported.size > 0)
      blocks.push('## Other types', 'The signatures above use these types. They cannot be imported.');
    // The loop also visits the types that these sections add.
    for (const [name, symbol] of this.#unexported) blocks.push(`### ${name}`, ...this.#section(symbol));
    return blocks.filter((block) => block !== '').join('\n\n');
  }

  #sections(exports: readonly Export[]): string[] {
    const sections = (list: readonly Export[], level: string): string[] =>
      list.flatMap(({ name, symbol }) => [`${level} ${name}`, ...this.#section(symbol)]);
    if (this.#groups === undefined) return sections(exports, '##');
    return [...groupExports(exports, this.#groups)].flatMap(([title, list]) => [
      `## ${title}`,
      linksTo(list.map(({ name }) => name)),
      ...sections(list, '###'),
    ]);
  }

  #section(symbol: ts.Symbol): string[] {
    const { checker } = this.#surface;
    if (symbol.flags & ts.SymbolFlags.Module)
      return [
        `A namespace with ${checker
          .getExportsOfModule(symbol)
          .map(({ name }) => `\`${name}\``)
          .join(', ')}.`,
      ];

    const used = new Set<ts.Symbol>();
    const describe = (node: ts.Declaration, format: (code: string) => string): string[] => {
      const { text, references } = signatureOf(checker, node);
      for (const reference of references) used.add(reference);
      return [format(text), this.#linkNames(documentationOf(node))];
    };
    const blocks = publicDeclarations(symbol).flatMap((node) => describe(node, codeBlock));
    const code = errorCodeOf(checker, checker.getDeclaredTypeOfSymbol(symbol));
    if (code !== undefined) blocks.push(`Its \`code\` is \`${code}\`.`);
    const members = this.#membersOf(symbol).flatMap((node) => describe(node, memberBlock));
    if (members.length > 0) blocks.push('<div class="api-members">', ...members, '</div>');
    const links = [...used].flatMap((reference) => (reference === symbol ? [] : (this.#linkTo(reference) ?? [])));
    return links.length === 0 ? blocks : [...blocks, `See ${links.join(', ')}.`];
  }

  /** The members of a class or interface, with those that it inherits from a type that has no section. */
  #membersOf(symbol: ts.Symbol): ts.Declaration[] {
    if (!(symbol.flags & (ts.SymbolFlags.Class | ts.SymbolFlags.Interface))) return [];
    const { checker } = this.#surface;
    const own = [...(symbol.exports?.values() ?? []), ...(symbol.members?.values() ?? [])];
    const all = [...own, ...checker.getDeclaredTypeOfSymbol(symbol).getProperties()];
    return [...new Set(all.flatMap(publicDeclarations))].filter((node) => {
      if (!ts.isClassElement(node) && !ts.isTypeElement(node)) return false;
      const owner = checker.getTypeAtLocation(node.parent).symbol;
      return owner === symbol || !this.#links.has(owner);
    });
  }

  /** Links the classes and types that a comment names, such as `RaftGroup.write`. */
  #linkNames(markdown: string): string {
    return markdown.replaceAll(/(?<![`[])`([A-Z]\w+)(?:\.\w+)?`/g, (code, name: string) => {
      const links = [...this.#links.values()].filter((link) => link.name === name);
      const [link] = links;
      return link === undefined || links.length > 1 ? code : `[${code}](${link.url})`;
    });
  }

  #linkTo(symbol: ts.Symbol): string | undefined {
    const link = this.#links.get(symbol);
    if (link !== undefined) return `[\`${link.name}\`](${link.url})`;
    const { name, flags } = symbol;
    const [declaration] = publicDeclarations(symbol);
    if (!(flags & NAMED_TYPE) || declaration === undefined || this.#surface.internal.has(symbol)) return undefined;
    const isNameTaken =
      (this.#unexported.get(name) ?? symbol) !== symbol || this.#exports.some((each) => each.name === name);
    // A class that is not exported is an implementation detail, and would pull in many more.
    if (isNameTaken || ts.isClassDeclaration(declaration)) return undefined;
    this.#unexported.set(name, symbol);
    return `[\`${name}\`](#${name})`;
  }
}
