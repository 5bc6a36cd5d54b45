import { AppError } from '@lolraft/raft-core';
import { Connection } from './binding.js';
import { errorOf, refused } from './errors.js';
import { setsFullTextOption } from './full-text-options.js';
import { refuseInheritedReplace } from './replacing-updates.js';
import { ROW_SIZE_ERROR, selectLargeRow } from './row-limits.js';
import { createObject, hasTable, indexedFunctions, objectsOf, tablesOf } from './schema.js';
import { shadowTablesOf } from './shadow-tables.js';
import { quoteName, tokenize } from './tokens.js';
import type { TableFilter } from './touched-tables.js';

/**
 * These functions treat the result of `json()` differently from the same text. SQLite keeps that subtype while it
 * writes a row, but does not store it. So they would compute another value for a copy of the row.
 */
const READS_SUBTYPE = /^(subtype|jsonb?_(array|array_insert|insert|object|quote|replace|set))$/;

/**
 * A snapshot creates each object and inserts each row again. SQLite accepts changes of the schema after which that
 * fails, so no follower could catch up and no backup could be restored.
 */
export function* checkCopyable(
  module: string,
  connection: Connection,
  filter: TableFilter = () => true,
): Generator<AppError, void> {
  const objects = objectsOf(connection);
  for (const [type, name, sql] of objects) {
    const tokens = tokenize(sql);
    if (type === 'trigger' && setsFullTextOption(connection, tokens))
      yield refused(`an option of FTS5 in the trigger ${name}`, 'set it in a migration');
    yield* errorOf(() => refuseInheritedReplace(connection, tokens));
    const called = indexedFunctions(sql).find((each) => READS_SUBTYPE.test(each));
    if (called !== undefined)
      yield refused(
        `${called}() in the ${type} ${name}`,
        'in an index or a generated column, its result can differ after a snapshot. Use a view or an ordinary column',
      );
  }
  const copy = new Connection(module, ':memory:', 'load');
  try {
    const shadows = shadowTablesOf(connection);
    for (const object of objects)
      yield* check(`${object[0]} ${object[1]}`, 'drop it, and create it again', () => createObject(copy, object));
    for (const name of shadows.filter((each) => !hasTable(copy, each)))
      yield refused(`the table ${name}`, 'a virtual table reserves that name. Rename one of them');
    for (const missing of shadowTablesOf(copy).filter((name) => !shadows.includes(name)))
      yield refused(`a virtual table without its table ${missing}`, 'instead of renaming it, create a new one');
  } finally {
    copy.close();
  }
  for (const table of tablesOf(connection)) {
    const { name, columns } = table;
    const select = (what: string): unknown => connection.prepare(`SELECT ${what} FROM ${quoteName(name)}`).get();
    yield* check(`table ${name}`, 'split it', () => select(columns.map(() => 'NULL').join()));
    if (!filter(name)) continue;
    if (connection.all(selectLargeRow(table)).length > 0)
      yield new AppError('SQLITE_CONSTRAINT', `a snapshot could not copy the table ${name}: ${ROW_SIZE_ERROR}`);
    // An insert computes virtual columns, but ADD COLUMN does not.
    for (const [column] of connection.all<[string]>('SELECT name FROM pragma_table_xinfo(?) WHERE hidden = 2', name))
      yield* check(`column ${name}.${column}`, 'correct its expression, or the rows for which that fails', () =>
        select(`count(${quoteName(column)})`),
      );
    // SQLite 3.53 copies all rows of a column of the type ANY without checking their type.
    const blobs =
      "SELECT c.name FROM pragma_table_list(?) t, pragma_table_xinfo(t.name) c WHERE strict AND c.type = 'BLOB'";
    for (const [column] of connection.all<[string]>(blobs, name))
      yield* check(`column ${name}.${column}`, 'cast its values', () => {
        const others = `SELECT 1 FROM ${quoteName(name)} WHERE typeof(${quoteName(column)}) NOT IN ('blob', 'null')`;
        if (connection.prepare(others).get() !== undefined)
          throw new AppError('SQLITE_CONSTRAINT', 'a BLOB column has another type');
      });
    // ADD COLUMN does not check a computed default either.
    const required = 'SELECT name FROM pragma_table_xinfo(?) WHERE "notnull" AND dflt_value LIKE \'%null%\'';
    for (const [column] of connection.all<[string]>(required, name))
      yield* check(`column ${name}.${column}`, 'give it another default', () => {
        const nulls = `SELECT 1 FROM ${quoteName(name)} WHERE typeof(${quoteName(column)}) = 'null' LIMIT 1`;
        if (connection.all(nulls).length > 0) throw new AppError('SQLITE_CONSTRAINT', 'a row violates NOT NULL');
      });
  }
}

function check(what: string, advice: string, run: () => unknown): Iterable<AppError> {
  return errorOf(run, (message) => `a snapshot could not copy the ${what} (${message}): ${advice}`);
}
