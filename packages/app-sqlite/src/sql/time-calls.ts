// A function in JavaScript costs several times as much as one of SQLite. So a statement tests the arguments of a time
// function in SQL, and calls JavaScript only if the result may depend on the clock or the time zone.
import { nameOf, tokenize } from './tokens.js';

/** For each time function: the positions of its time values. A format precedes them, and modifiers follow them. */
export const TIME_VALUES: ReadonlyMap<string, readonly number[]> = new Map([
  ['date', [0]],
  ['time', [0]],
  ['datetime', [0]],
  ['julianday', [0]],
  ['unixepoch', [0]],
  ['strftime', [1]],
  ['timediff', [0, 1]],
]);

/** A guard repeats its arguments. With these words, that could change the plan, or grow exponentially. */
const NOT_REPEATABLE = /^(select|values|over|collate|min|max|_lol_.*)$/;
/** A longer statement gets no guards, which could exceed SQLite's limit on parameters. */
const MAX_TOKENS = 10_000;

interface Piece {
  /** A token with the space before it, or generated SQL. */
  readonly sql: string;
  /** The token without quotes, in lower case. */
  readonly name?: string;
  /** The position of a parameter in the original statement. */
  readonly parameter?: number | undefined;
}

/** The names before a parenthesis: all functions that the text calls, and some tables, types and keywords. */
export function calledNames(sql: string): string[] {
  return tokenize(sql)
    .filter((_, i, tokens) => tokens[i + 1]?.text === '(')
    .map(nameOf);
}

/** Whether an expression may have another value when a guard repeats it. Any name can be an alias of that one. */
export function hasRandom(sql: string): boolean {
  return calledNames(sql).some((name) => name === 'random' || name === 'randomblob');
}

/**
 * Rewrites each call of one of `names`, so that it uses `_lol_NAME` unless SQLite's function gives the same result. If
 * such a name is a table or a type, the result has a syntax error.
 * @param sql a statement that SQLite accepts, with `?` for each parameter.
 * @returns also the original position of each parameter.
 */
export function guardTimeCalls(sql: string, names: readonly string[]): { sql: string; parameters: number[] } {
  const tokens = tokenize(sql);
  const mayRepeat = tokens.length <= MAX_TOKENS && !hasRandom(sql);
  const pieces: Piece[] = [];
  /** For each open parenthesis: its position in `pieces`, and those of its commas. */
  const open: number[][] = [];
  let parameters = 0;
  for (const [i, token] of tokens.entries()) {
    if (token.text === '(') open.push([]);
    if (['(', ',', ')'].includes(token.text)) open.at(-1)?.push(pieces.length);
    const parameter = token.text === '?' ? parameters++ : undefined;
    pieces.push({ sql: sql.slice(tokens[i - 1]?.end, token.end), name: nameOf(token), parameter });
    if (token.text !== ')') continue;
    const [start = 0, ...ends] = open.pop() ?? [];
    const name = pieces[start - 1]?.name ?? '';
    if (!names.includes(name)) continue;
    const values = ends.map((end, position) => pieces.slice((ends[position - 1] ?? start) + 1, end));
    const condition = mayRepeat ? needsJavaScript(name, values) : undefined;
    // The plus has no effect, but is valid only in an expression.
    pieces[start - 1] = { sql: ` +_lol_${name}`, name: `_lol_${name}` };
    if (condition === undefined) continue;
    const call = pieces.splice(start - 1);
    pieces.push({ sql: ' CASE WHEN ' }, ...condition, { sql: ' THEN' }, ...call);
    pieces.push({ sql: ` ELSE ${name}` }, ...call.slice(1), { sql: ' END ' });
  }
  return {
    sql: pieces.map((piece) => piece.sql).join(''),
    parameters: pieces.flatMap((piece) => piece.parameter ?? []),
  };
}

/** The SQL condition on the arguments under which a call needs JavaScript. Undefined if it always does. */
function needsJavaScript(name: string, values: readonly Piece[][]): Piece[] | undefined {
  const [first = 0, last = first] = TIME_VALUES.get(name) ?? [];
  // A missing time value means 'now'.
  if (values[first]?.[0] === undefined) return undefined;
  if (values.flat().some((piece) => NOT_REPEATABLE.test(piece.name ?? ''))) return undefined;
  // JavaScript replaces invalid UTF-8 in a format. A well-formed literal or a text parameter has none.
  if (first > 0 && !values[0]?.every((piece) => /^\s*['?]\P{Cs}*$/u.test(piece.sql))) return undefined;
  return values.flatMap((value, position) => {
    const test = (before: string, after: string): Piece[] => [
      { sql: position === 0 ? before : ` OR ${before}` },
      ...value,
      { sql: after },
    ];
    if (position < first) return test('(', ") >= x''");
    // Numbers and dates sort before the colon, words and blobs after it.
    if (position <= last) return test('(', ") >= ':'");
    // 'localtime' or 'utc'. Unlike IN, a function of constants runs only once for all rows.
    return test("instr('lo ut', lower(substr(", ', 1, 2)))');
  });
}
