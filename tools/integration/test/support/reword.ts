// Changes the wording of lol's messages, to show that no decision depends on it. Pass `reword` to `changedProgram`.
import type { Change } from '@lolraft/tool-process-kit';

const OWN = /\/(packages|apps)\/[\w-]+\/dist\/src\//;
/** Modules that are not reworded, because their sentences are those of etcd, SQLite and shells. */
const KEPT = /\/(generated|completion)\/|\/api\/etcd\/|\/app-sqlite\/dist\/src\/sql\//;

const SENTENCE = /(^| )(the|an?|is|are|was|has|have|no|not|cannot|to|of|at|and|or|it|its|for|failed|nearly)[ :,]/;
const SQL = /\b(SELECT|INSERT|UPDATE|DELETE|CREATE|PRAGMA)\b/;
/** A command, which is kept, or else a word that is no part of a flag, path or name. */
const WORD = /raftctl [^"]*|(?<=^| )([A-Za-z][a-z]*(?:,? |(?=[.:]( |$)|$)))/g;

const QUOTED = /'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"/;
const COMMENT = /\/\/.*|\/\*[^]*?\*\//;
const PATTERN = /\/(?<=(?:[(,=:[!&|?>{;]|return)\s*\/)(?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/\\\n[])+\//;
const TOKEN = [QUOTED, COMMENT, PATTERN, /[`{}]/].map(({ source }) => source).join('|');
const TEMPLATE_TEXT = /(?:\\[^]|\$(?!\{)|[^`\\$])*/y;

/** `it is full, and waits` becomes `IT  IS  FULL;  AND  WAITS`. @param parts The texts of one literal. */
function rewordLiteral(parts: readonly string[]): readonly string[] {
  const text = parts.join('_');
  if (!SENTENCE.test(text) || SQL.test(text) || /<\/\w+>/.test(text)) return parts;
  const change = (match: string, word?: string): string =>
    word?.toUpperCase().replace(',', ';').replace(' ', '  ') ?? match;
  return parts.map((part) => part.replace(WORD, change));
}

/** A scanner for compiled code. A parser would take seconds. */
function rewordSource(source: string): string {
  const tokens = new RegExp(TOKEN, 'g');
  let position = 0;

  /** Reads up to the brace that ends the current block, or to the end. */
  function code(): string {
    let output = '';
    for (;;) {
      tokens.lastIndex = position;
      const match = tokens.exec(source);
      output += source.slice(position, match?.index);
      if (match === null) return output;
      position = tokens.lastIndex;
      const [token] = match;
      if (token === '}') return output + token;
      if (token === '{') output += token + code();
      else if (token === '`') output += template();
      else if (token.startsWith('/')) output += token;
      else output += `${token[0]}${rewordLiteral([token.slice(1, -1)])[0]}${token[0]}`;
    }
  }

  function template(): string {
    const parts: string[] = [];
    const values: string[] = [];
    for (;;) {
      TEMPLATE_TEXT.lastIndex = position;
      parts.push(TEMPLATE_TEXT.exec(source)![0]);
      position = TEMPLATE_TEXT.lastIndex;
      if (source[position++] !== '$') break;
      position++;
      values.push(`\${${code()}`);
    }
    return `\`${String.raw({ raw: rewordLiteral(parts) }, ...values)}\``;
  }

  // The text of this close frame is a single word.
  return code().replace(/(CloseCode\.\w+, )'closing'/g, "$1'CLOSING'");
}

export const reword: Change = (address, source) =>
  OWN.test(address) && !KEPT.test(address) ? rewordSource(source) : source;
