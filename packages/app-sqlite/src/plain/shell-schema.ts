import { SHADOW_SUFFIXES } from '../sql/shadow-tables.js';
import { foldCase, tokenize, unquote } from '../sql/tokens.js';
import { EXPORT_TABLE } from './export-table.js';

/** Matches the name in a CREATE TABLE. SQLite quotes the name of a shadow table, and not that of its own tables. */
const CREATED = /^create table (?:if not exists )?(?:["'](.+?)["']|(sqlite_(?:sequence|stat\d))) \(/i;

/** `.schema` of the sqlite3 shell also prints the tables that only SQLite itself or an export may create. */
export function withoutSystemTables(statements: readonly string[]): string[] {
  const heads = statements.map((sql) => tokenize(sql).slice(0, 9));
  const shadows = heads.flatMap((tokens) => {
    const words = tokens.map(unquote);
    const using = words.indexOf('using');
    if (words[1] !== 'virtual') return [];
    return (SHADOW_SUFFIXES.get(words[using + 1] ?? '') ?? []).map((suffix) => `${words[using - 1]}_${suffix}`);
  });
  return statements.filter((_, position) => {
    const [, quoted = '', own] = CREATED.exec(heads[position]?.map(({ text }) => text).join(' ') ?? '') ?? [];
    const isOfExport = heads[position]?.slice(0, 3).map(unquote).join(' ') === `create table ${EXPORT_TABLE}`;
    return own === undefined && !isOfExport && !shadows.includes(foldCase(quoted));
  });
}
