// A virtual table keeps its data in shadow tables, which the app cannot change. SQLite recognizes them by their names.
import type { Connection } from './binding.js';

const COUNT_VIRTUAL = "SELECT count(*) FROM sqlite_schema WHERE type = 'table' AND rootpage = 0";

export function shadowTablesOf(connection: Connection): string[] {
  return connection.all<[string]>("SELECT name FROM pragma_table_list WHERE type = 'shadow'").flat();
}

/** FTS3 creates this shadow table at its first merge. All others are created with their virtual table. */
export function isCreatedOnDemand(sql: string): boolean {
  return /_stat['"]\(id INTEGER PRIMARY KEY, value BLOB\)$/.test(sql);
}

/**
 * Runs a statement that may drop a virtual table. The connection would treat the tables that remain as shadow tables
 * until a restart, so nodes would differ in the statements that they accept.
 */
export function changeSchema<T>(connection: Connection, run: () => T): T {
  const count = (): number => Number(connection.all(COUNT_VIRTUAL)[0]?.[0]);
  const before = count();
  const result = run();
  // The savepoint makes the other virtual tables write their buffers, which their next instances could not see.
  if (count() < before) connection.exec('SAVEPOINT _lol_flush; RELEASE _lol_flush; PRAGMA writable_schema = RESET');
  return result;
}
