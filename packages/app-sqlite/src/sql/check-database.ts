import { AppError } from '@lolraft/raft-core';
import type { Connection } from './binding.js';
import { checkCopyable } from './check-copyable.js';
import { checkRunnable } from './check-runnable.js';
import { checkFullTextOptions } from './full-text-options.js';
import { MAX_ROWID, ROWID_ERROR } from './row-limits.js';
import { tablesOf } from './schema.js';
import { quoteName } from './tokens.js';
import type { TableFilter } from './touched-tables.js';

/**
 * What a database must satisfy after a migration or an import. Each check yields its problems. It throws an error that
 * keeps it from continuing.
 * @param filter selects the tables whose rows are read. Default: all. The checks of the schema always cover all of it.
 */
export function checksOf(module: string, connection: Connection, filter?: TableFilter): Iterable<AppError>[] {
  return [
    checkFullTextOptions(connection),
    checkRowids(connection, filter),
    checkRunnable(connection),
    checkCopyable(module, connection, filter),
    checkForeignKeys(connection, filter),
  ];
}

function* checkRowids(connection: Connection, filter: TableFilter = () => true): Generator<AppError, void> {
  for (const { name, rowid } of tablesOf(connection).filter((table) => filter(table.name)))
    if (rowid && connection.all(`SELECT 1 FROM ${quoteName(name)} WHERE ${rowid} = ?`, MAX_ROWID).length > 0)
      yield new AppError('SQLITE_CONSTRAINT', `in ${name}, ${ROWID_ERROR}`);
}

export function* checkForeignKeys(connection: Connection, filter?: TableFilter): Generator<AppError, void> {
  const select = (source: string, ...values: string[]): [string, string][] =>
    connection.all(`SELECT DISTINCT "table", parent FROM ${source} ORDER BY 1, 2`, ...values);
  const orphans =
    filter === undefined
      ? select('pragma_foreign_key_check')
      : tablesOf(connection).flatMap(({ name }) => (filter(name) ? select('pragma_foreign_key_check(?)', name) : []));
  for (const [table, parent] of orphans)
    yield new AppError('SQLITE_CONSTRAINT', `a row of ${table} refers to a missing row of ${parent}`);
}
