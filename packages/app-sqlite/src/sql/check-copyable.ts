import { AppError } from '@lolraft/raft-core';
import { Connection } from './binding.js';
import { asAppError } from './errors.js';
import { allObjectsOf, createObject, tablesOf } from './schema.js';
import { quoteName } from './tokens.js';

/**
 * A snapshot creates each object and inserts each row again. SQLite accepts changes of the schema after which that
 * fails, so no follower could catch up and no backup could be restored.
 * @throws {AppError}
 */
export function checkCopyable(module: string, connection: Connection): void {
  const copy = new Connection(module, ':memory:', 'load');
  try {
    for (const object of allObjectsOf(connection))
      check(`${object[0]} ${object[1]}`, 'drop it, and create it again', () => createObject(copy, object));
  } finally {
    copy.close();
  }
  for (const { name, columns } of tablesOf(connection)) {
    const select = (what: string): unknown => connection.prepare(`SELECT ${what} FROM ${quoteName(name)}`).get();
    check(`table ${name}`, 'split it', () => select(columns.map(() => 'NULL').join()));
    // An insert computes virtual columns, but ADD COLUMN does not.
    for (const [column] of connection.all<[string]>('SELECT name FROM pragma_table_xinfo(?) WHERE hidden = 2', name))
      check(`column ${name}.${column}`, 'correct its expression, or the rows for which that fails', () =>
        select(`count(${quoteName(column)})`),
      );
  }
}

function check(what: string, advice: string, run: () => unknown): void {
  try {
    run();
  } catch (thrown) {
    const error = asAppError(thrown);
    if (error === undefined) throw thrown;
    throw new AppError(error.appCode, `a snapshot could not copy the ${what} (${error.message}): ${advice}`);
  }
}
