import { AppError } from '@lolraft/raft-core';
import type { Connection } from './binding.js';
import { checkCopyable } from './check-copyable.js';
import { checkRunnable } from './check-runnable.js';
import { checkFullTextOptions } from './full-text-options.js';
import { MAX_ROWID, ROWID_ERROR } from './row-limits.js';
import { tablesOf } from './schema.js';
import { quoteName } from './tokens.js';

/**
 * What a database must satisfy after a migration or an import. Each check yields its problems, and reads whole tables.
 * It throws an error that keeps it from continuing.
 */
export function checksOf(module: string, connection: Connection): Iterable<AppError>[] {
  return [
    checkFullTextOptions(connection),
    checkRowids(connection),
    checkRunnable(connection),
    checkCopyable(module, connection),
    checkForeignKeys(connection),
  ];
}

function* checkRowids(connection: Connection): Generator<AppError, void> {
  for (const { name, rowid } of tablesOf(connection))
    if (rowid && connection.all(`SELECT 1 FROM ${quoteName(name)} WHERE ${rowid} = ?`, MAX_ROWID).length > 0)
      yield new AppError('SQLITE_CONSTRAINT', `in ${name}, ${ROWID_ERROR}`);
}

export function* checkForeignKeys(connection: Connection): Generator<AppError, void> {
  const orphans = 'SELECT DISTINCT "table", parent FROM pragma_foreign_key_check ORDER BY 1, 2';
  for (const [table, parent] of connection.all<[string, string]>(orphans))
    yield new AppError('SQLITE_CONSTRAINT', `a row of ${table} refers to a missing row of ${parent}`);
}
