// Removes comments and indentation from published code. Names and line breaks stay, so stack traces remain readable.
import { createRequire } from 'node:module';

/** Comments that a licence, a compiler or a bundler needs. */
const NEEDED = /^\/\/\/|^\/\*!|@license|@preserve|@ts-|__PURE__|__NO_SIDE_EFFECTS__|webpack[A-Z]|@vite-/;
const COMMENT = /\/\/.*|\/\*[^]*?\*\//g;

/** Compacts the text between two tokens. */
function compactGap(gap, keepsDocs) {
  const replace = (comment) => {
    if (NEEDED.test(comment) || (keepsDocs && comment.startsWith('/**'))) return comment;
    // A line break can end a statement.
    return comment.includes('\n') ? '\n' : ' ';
  };
  return gap
    .replaceAll(COMMENT, replace)
    .replaceAll(/\s*\n/g, '\n')
    .replaceAll(/(?<=\n)(?: {4})+/g, (spaces) => '\t'.repeat(spaces.length / 4));
}

/** Returns JavaScript or declarations with the same tokens. `keepsDocs` keeps the doc comments, which editors show. */
export function compactCode(file, text, { keepsDocs = false } = {}) {
  // Loaded late: a new clone has no dependencies until the packages are built.
  const ts = createRequire(import.meta.url)('typescript');
  const options = { languageVersion: ts.ScriptTarget.Latest, jsDocParsingMode: ts.JSDocParsingMode.ParseNone };
  const source = ts.createSourceFile(file, text, options);
  let result = '';
  const append = (node) => {
    if (!ts.isToken(node)) return node.getChildren(source).forEach(append);
    const start = node.getStart(source);
    const gap = text.slice(node.pos, start);
    result += (gap.startsWith('#!') ? gap : compactGap(gap, keepsDocs)) + text.slice(start, node.end);
  };
  append(source);
  return result;
}
