// Runs in a thread, while no other connection writes. A plain VACUUM would make this replica differ from the others:
// it changes rowids, and the order of the schema.
import { UnavailableError } from '@lolraft/raft-core';
import { Connection, WRITER_SETTINGS } from '../sql/binding.js';
import { mergeFullText } from '../sql/merge-full-text.js';
import { rTreesWithRemains } from '../sql/r-tree-remains.js';
import { type TableInfo, tablesOf } from '../sql/schema.js';
import { quoteName } from '../sql/tokens.js';
import { WITHOUT_JOURNAL } from './dump.js';
import { copyOf, deleteCopy } from './folder.js';
import { deleteResponses } from './records.js';
import type { Rewrite } from './thread.js';

/**
 * Replaces all pages by new ones, without free pages and cells. The old ones stay until the WAL is emptied.
 * @returns the R-trees that still have deleted data.
 */
export async function rewrite(
  module: string,
  file: string,
  request: Rewrite,
  throwIfAborted: () => void,
): Promise<string[]> {
  const original = new Connection(module, file, 'load');
  let copy: Connection | undefined;
  try {
    original.exec(`${WRITER_SETTINGS}; PRAGMA synchronous = NORMAL; PRAGMA trusted_schema = ON; BEGIN IMMEDIATE`);
    deleteResponses(original, request.checkpoint);
    mergeFullText(original);
    original.exec('COMMIT');
    throwIfAborted();
    deleteCopy(file);
    original.run('VACUUM INTO ?', copyOf(file));
    copy = new Connection(module, copyOf(file), 'load');
    finishCopy(original, copy);
    throwIfAborted();
    const version = schemaVersion(original);
    await copy.copyOver(module, file);
    // better-sqlite3 reports success if it did not get the lock.
    if (schemaVersion(original) === version)
      throw new UnavailableError(`another program holds the write lock of ${file}: close it`, 'not_applied');
    return rTreesWithRemains(original);
  } finally {
    copy?.close();
    original.close();
    deleteCopy(file);
  }
}

/** Makes a result of VACUUM INTO equal to its original for a replica. It takes no long step. */
export function finishCopy(original: Connection, copy: Connection): void {
  copy.exec(WITHOUT_JOURNAL);
  restoreSchemaOrder(original, copy);
  if (rowidRanges(copy) !== rowidRanges(original))
    throw new UnavailableError('this SQLite changes rowids in a copy: use another binding', 'not_applied');
}

/** See `objectsOf`. */
function restoreSchemaOrder(original: Connection, copy: Connection): void {
  copy.exec('PRAGMA writable_schema = ON; BEGIN; UPDATE sqlite_schema SET rowid = -rowid');
  for (const row of original.all('SELECT rowid, type, name FROM sqlite_schema'))
    copy.run('UPDATE sqlite_schema SET rowid = ? WHERE type = ? AND name = ?', ...row);
  copy.exec('COMMIT; PRAGMA writable_schema = RESET');
}

/** VACUUM INTO keeps rowids, but its manual does not promise that. New ones would run from 1 without a gap. */
function rowidRanges(connection: Connection): string {
  const ends = ({ name, rowid }: TableInfo): string[] =>
    rowid === undefined ? [] : ['min', 'max'].map((end) => `SELECT ${end}(${rowid}) FROM ${quoteName(name)}`);
  return tablesOf(connection)
    .flatMap(ends)
    .map((sql) => connection.all<[bigint | null]>(sql)[0]?.[0])
    .join();
}

function schemaVersion(connection: Connection): unknown {
  return connection.all('PRAGMA schema_version')[0]?.[0];
}
