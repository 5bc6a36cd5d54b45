// SQLite treats `VARCHAR(80)` as it treats `text`, but each deploy compares the spelling with the declared one.
import type { Connection } from '../sql/binding.js';
import { foldCase, type Token, tokenize } from '../sql/tokens.js';

const TABLES = "SELECT name, sql FROM sqlite_schema WHERE type = 'table' AND rootpage > 0";
const COLUMNS = `SELECT c.name, c.type, pk = 1 AND max(pk) OVER () = 1, strict
  FROM pragma_table_list(?) t, pragma_table_xinfo(t.name) c ORDER BY cid`;
type Column = [name: string, type: string, isOnlyKey: bigint, isStrict: bigint];

/** The first match decides the affinity. Without one, it is numeric. */
const AFFINITIES = [/int/, /char|clob|text/, /blob|^$/, /real|floa|doub/];
/** A type without quotes, which can be copied into a statement. */
const PLAIN_TYPE = /^[\w ]+(\([\d, ]+\))?$/;

/**
 * Gives each column of `file` the spelling of its declared type, if SQLite treats both alike.
 * @param file has a writable schema, which the caller resets.
 */
export function adoptColumnTypes(file: Connection, declared: Connection): void {
  for (const [table, sql] of file.all<[string, string]>(TABLES)) {
    const wanted = declared.all<Column>(COLUMNS, table);
    const definitions = definitionsOf(sql);
    const changed = file.all<Column>(COLUMNS, table).reduceRight((text, column, position) => {
      const other = wanted.find(([name]) => name === column[0]);
      if (other === undefined || !areSynonyms(column, other)) return text;
      const tokens = definitions[position]?.slice(1, 1 + tokenize(column[1]).length) ?? [];
      if (spellingOf(tokens) !== spellingOf(tokenize(column[1]))) return text;
      return `${text.slice(0, tokens[0]?.start)}${other[1]} ${text.slice(tokens.at(-1)?.end)}`;
    }, sql);
    if (changed !== sql) file.run("UPDATE sqlite_schema SET sql = ? WHERE type = 'table' AND name = ?", changed, table);
  }
}

function spellingOf(tokens: readonly Token[]): string {
  return tokens.map(({ text }) => text).join(' ');
}

function areSynonyms(a: Column, b: Column): boolean {
  const arePlain = PLAIN_TYPE.test(a[1]) && PLAIN_TYPE.test(b[1]);
  return arePlain && spellingOf(tokenize(a[1])) !== spellingOf(tokenize(b[1])) && meaningOf(a) === meaningOf(b);
}

/** Only a key of exactly the type INTEGER is the rowid. */
function meaningOf([, type, isOnlyKey, isStrict]: Column): string {
  const name = foldCase(type);
  const isRowid = isOnlyKey === 1n && name === 'integer';
  return [AFFINITIES.findIndex((pattern) => pattern.test(name)), isOnlyKey, isRowid, isStrict].join();
}

/** The tokens of each column in a CREATE TABLE, and then of each constraint. */
function definitionsOf(sql: string): Token[][] {
  const definitions: Token[][] = [];
  let depth = 0;
  for (const token of tokenize(sql)) {
    depth += Number(token.text === '(') - Number(token.text === ')');
    if (depth === 1 && (token.text === '(' || token.text === ',')) definitions.push([]);
    else definitions.at(-1)?.push(token);
  }
  return definitions;
}
