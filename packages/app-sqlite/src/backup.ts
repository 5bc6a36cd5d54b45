import { existsSync, realpathSync } from 'node:fs';
import { open, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { type BackupContents, encodeBackup, errorMessage } from '@lolraft/app/internal';
import { InvalidArgumentError, RaftError } from '@lolraft/raft-core';
import { checkOptionNames, REQUIRED } from '@lolraft/raft-core/internal';
import { syncDirectory } from '@lolraft/storage-kit';
import { syncHandle } from '@lolraft/storage-kit/internal';
import { Connection } from './sql/binding.js';
import { loadBinding } from './sql/load-binding.js';
import { isDamage } from './sql/errors.js';
import { dump } from './store/dump.js';
import { readRecords } from './store/records.js';

export interface BackupOptions {
  /** The path of a node's `app.db`. Its `app.db-wal` must be beside it. */
  readonly database: string;
  /** The path of the backup, which must not exist. */
  readonly to: string;
  /** The module of the binding, as for `start`. */
  readonly sqlite: string;
  /** Accepts a database whose `app.db-wal` is missing. The backup then lacks the commands that only the WAL had. */
  readonly withoutWal?: boolean | undefined;
}

/**
 * Makes a backup for the option `restore` from a database whose log is lost. It does not change the database.
 * @returns the index of the last entry in the backup.
 * @throws {RaftError} `CORRUPTION` for a damaged database; `INVALID_ARGUMENT` if the WAL is missing, or if a file
 * cannot be read or written.
 */
export async function backUpDatabase(options: BackupOptions): Promise<{ readonly index: number }> {
  checkOptionNames(
    'backUpDatabase',
    options,
    { database: REQUIRED, to: REQUIRED, sqlite: REQUIRED, withoutWal: true },
    { only: true },
  );
  const { database, to } = options;
  if ([database, to].some((file) => typeof file !== 'string' || file === ''))
    throw new InvalidArgumentError('backUpDatabase needs two paths: database and to');
  const { module } = loadBinding(options.sqlite);
  let connection: Connection | undefined;
  try {
    // The check comes first, because even a reader creates an empty WAL.
    if (options.withoutWal !== true) checkWal(database);
    connection = new Connection(module, database, 'read');
    connection.exec('BEGIN');
    const { position, installed, meta, tasks } = readRecords(connection);
    const { index, term } = installed ?? position;
    await writeBackup(to, connection, { index, term, meta, tasks });
    return { index };
  } catch (cause) {
    const code = isDamage(cause) ? 'CORRUPTION' : 'INVALID_ARGUMENT';
    const hint = options.withoutWal === true ? '. If its WAL is lost, it may have been whole only with that' : '';
    const message = `no backup of ${database} was made: ${errorMessage(cause)}${hint}`;
    throw new RaftError(cause instanceof RaftError ? cause.code : code, message, { cause });
  } finally {
    connection?.close();
  }
}

/** Refuses a database without a WAL, because a node always leaves one: see `Folder.markComplete`. */
function checkWal(database: string): void {
  const wal = `${realpathSync(database)}-wal`;
  if (existsSync(wal)) return;
  throw new InvalidArgumentError(
    `${wal} is missing, and may have had the latest commands: put it back. To do without it, pass withoutWal: true. ` +
      'That loses nothing if a release before 0.5.0, or a program such as sqlite3, was the last to close the database',
  );
}

/** Writes the rows of `connection`, which must be in a transaction, to a new file. */
export async function writeBackup(file: string, connection: Connection, contents: BackupContents): Promise<void> {
  const database = dump(connection, 'snapshot');
  try {
    await writeNewFile(file, encodeBackup({ ...contents, database }));
  } finally {
    database.return();
  }
}

async function writeNewFile(file: string, bytes: AsyncIterable<Uint8Array>): Promise<void> {
  const handle = await open(file, 'wx', 0o600);
  try {
    await writeFile(handle, bytes);
    await syncHandle(handle);
    await syncDirectory(path.dirname(file));
  } catch (error) {
    await rm(file);
    throw error;
  } finally {
    await handle.close();
  }
}
