// Editors know only the tag `@deprecated`. The sources cannot have it on names that lol itself uses, because lint
// forbids their use. So they have `@internal` or `@legacy`, and only the published declarations are deprecated.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

const TAG = '/** @internal */';
const DOC_COMMENT = /\/\*\*[^]*?\*\//g;
const INTERNAL_EXPORT = /^\/\*\* @internal \*\/\s*(export (?:type )?)\{([^}]*)\}(?= from ['"](.*)['"])/gm;
const RE_EXPORT = /^export (?:type )?(?:\*|\{([^}]*)\}) from ['"](.*)['"]/gm;

const specifiersOf = (list) => list.match(/\w[\w ]*\w|\w/g) ?? [];
const namesOf = (list) => specifiersOf(list).map((specifier) => specifier.replaceAll(/^type | as .*/g, ''));

/** Editors sort completions, and mark automatic imports, only by the tags of a name's declarations. */
function tagDeclarations(texts, importer, module, name) {
  const file = path.join(path.dirname(importer), module.replace(/\.js$/, '.d.ts'));
  const text = texts.get(file);
  // Another package decides about its own names.
  if (text === undefined) return;
  const declaration = new RegExp(`^export (?:declare )?(?:abstract )?\\w+ ${name}\\b`, 'gm');
  texts.set(file, text.replaceAll(declaration, `${TAG}\n$&`));
  for (const [, list, next] of text.matchAll(RE_EXPORT))
    if (list === undefined || namesOf(list).includes(name)) tagDeclarations(texts, file, next, name);
}

/** TypeScript ignores a deprecation of an export statement, so each name needs the tag. */
function tagSpecifiers(_statement, keywords, list) {
  const lines = specifiersOf(list).map((specifier) => `${TAG} ${specifier},\n`);
  return `${keywords}{\n${lines.join('')}}`;
}

function deprecate(comment) {
  return comment
    .replace(/(?<=\s)@internal(?=\s)/, '@deprecated Internal to lol. $&')
    .replace(/(?<=\s)@legacy(?=\s)/, '@deprecated');
}

/** Deprecates all that is not the API in the types of a package that is about to be published. Only comments change. */
export function addDeprecations(folder) {
  const types = path.join(folder, 'dist/src');
  const files = readdirSync(types, { recursive: true }).filter((file) => file.endsWith('.d.ts'));
  const texts = new Map(files.map((file) => [file, readFileSync(path.join(types, file), 'utf8')]));
  for (const [file, text] of texts)
    for (const [, , list, module] of text.matchAll(INTERNAL_EXPORT))
      for (const name of namesOf(list)) tagDeclarations(texts, file, module, name);
  for (const [file, text] of texts) {
    const deprecated = text.replaceAll(INTERNAL_EXPORT, tagSpecifiers).replaceAll(DOC_COMMENT, deprecate);
    if (deprecated !== text) writeFileSync(path.join(types, file), deprecated);
  }
}
