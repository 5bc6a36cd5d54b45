// Editors know only the tag `@deprecated`. The sources cannot have it on names that lol itself uses, because lint
// forbids their use. So they have `@internal` or `@legacy`, and only the published declarations are deprecated.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

const DOC_COMMENT = /\/\*\*[^]*?\*\//g;

function deprecate(comment) {
  return comment
    .replace(/(?<=\s)@internal(?=\s)/, '@deprecated Internal to lol. $&')
    .replace(/(?<=\s)@legacy(?=\s)/, '@deprecated');
}

/** Deprecates the tagged declarations in the types of a package that is about to be published. Only comments change. */
export function addDeprecations(folder) {
  const types = path.join(folder, 'dist/src');
  const files = readdirSync(types, { recursive: true }).filter((file) => file.endsWith('.d.ts'));
  for (const file of files) {
    const text = readFileSync(path.join(types, file), 'utf8');
    const deprecated = text.replaceAll(DOC_COMMENT, deprecate);
    if (deprecated !== text) writeFileSync(path.join(types, file), deprecated);
  }
}
