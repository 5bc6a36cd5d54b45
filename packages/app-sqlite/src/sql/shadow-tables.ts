// A virtual table keeps its data in shadow tables, which the app cannot change. SQLite recognizes them by their names.
import type { Connection } from './binding.js';
import { refused } from './errors.js';
import { foldCase, type Token, writtenTables } from './tokens.js';

const R_TREE = ['node', 'parent', 'rowid'];
/** By module: the ends of the names of its shadow tables. */
export const SHADOW_SUFFIXES = new Map([
  ['fts5', ['config', 'content', 'data', 'docsize', 'idx']],
  ['rtree', R_TREE],
  ['rtree_i32', R_TREE],
]);
const SHADOW_SUFFIX = new RegExp(`_(${[...SHADOW_SUFFIXES.values()].flat().join('|')})$`);
const COUNT_VIRTUAL = "SELECT count(*) FROM sqlite_schema WHERE type = 'table' AND rootpage = 0";

export function shadowTablesOf(connection: Connection): string[] {
  return connection.all<[string]>("SELECT name FROM pragma_table_list WHERE type = 'shadow'").flat();
}

/** SQLite's defensive mode refuses shadow writes too, but logged calls must keep this error. @throws {AppError} */
export function refuseShadowWrites(connection: Connection, tokens: readonly Token[]): void {
  for (const table of writtenTables(tokens))
    if (SHADOW_SUFFIX.test(table) && shadowTablesOf(connection).map(foldCase).includes(table))
      throw refused(`a write to ${table}`, 'it belongs to a virtual table, and may not be modified');
}

/**
 * Runs a statement that may create or drop a virtual table. The connection would treat the tables that a drop leaves as
 * shadow tables until a restart, so nodes would differ in the statements that they accept.
 */
export function changeSchema<T>(connection: Connection, run: () => T): T {
  const count = (): number => Number(connection.all(COUNT_VIRTUAL)[0]?.[0]);
  const before = count();
  const result = run();
  // A new virtual table ignores rollbacks until it has seen a savepoint. A savepoint also makes each virtual table
  // write its buffer, which the instance after a reset could not see.
  connection.exec('SAVEPOINT _lol_flush; RELEASE _lol_flush');
  if (count() < before) connection.exec('PRAGMA writable_schema = RESET');
  return result;
}
