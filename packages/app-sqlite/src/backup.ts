import { open, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { errorMessage, NO_STATE, writeSnapshot } from '@lolraft/app/internal';
import {
  BLANK_CONFIGURATION,
  checkOptionNames,
  clusterId,
  DEFAULT_GROUP,
  encodeResource,
  InvalidArgumentError,
  nodeId,
  RaftError,
  REQUIRED,
} from '@lolraft/raft-core';
import { syncDirectory } from '@lolraft/storage-kit';
import { Connection } from './sql/binding.js';
import { loadBinding } from './sql/load-binding.js';
import { isDamage } from './sql/errors.js';
import { dump } from './store/dump.js';
import { readRecords } from './store/records.js';

export interface BackupOptions {
  /** The path of a node's `app.db`. Its `app.db-wal`, if any, must be beside it. */
  readonly database: string;
  /** The path of the backup, which must not exist. */
  readonly to: string;
  /** The module of the binding, as for `start`. */
  readonly sqlite: string;
}

/** A database does not name its cluster and members. A restore replaces them anyway. */
const PLACEHOLDERS = {
  cluster: clusterId('0'.repeat(32)),
  group: DEFAULT_GROUP,
  time: 0,
  configurationIndex: 0,
  configuration: { ...BLANK_CONFIGURATION, voters: [{ id: nodeId('unknown'), address: 'unknown' }] },
};

/**
 * Makes a backup for the option `restore` from a database whose log is lost. It does not change the database.
 * @returns the index of the last entry in the backup.
 * @throws {RaftError} `CORRUPTION` for a damaged database; `INVALID_ARGUMENT` if a file cannot be read or written.
 */
export async function backUpDatabase(options: BackupOptions): Promise<{ readonly index: number }> {
  checkOptionNames('backUpDatabase', options, { database: REQUIRED, to: REQUIRED, sqlite: REQUIRED }, { only: true });
  const { database, to } = options;
  if ([database, to].some((file) => typeof file !== 'string' || file === ''))
    throw new InvalidArgumentError('backUpDatabase needs two paths: database and to');
  const { module } = loadBinding(options.sqlite);
  let connection: Connection | undefined;
  let lines: ReturnType<typeof dump> | undefined;
  try {
    connection = new Connection(module, database, 'read');
    connection.exec('BEGIN');
    const { position, installed, meta, tasks } = readRecords(connection);
    const { index, term } = installed ?? position;
    const rows = (lines = dump(connection, 'snapshot'));
    const state = writeSnapshot({ meta, tasks, state: NO_STATE }, undefined, { read: () => rows });
    await writeNewFile(to, encodeResource({ ...PLACEHOLDERS, index, term }, [], state.read()));
    return { index };
  } catch (cause) {
    const code = isDamage(cause) ? 'CORRUPTION' : 'INVALID_ARGUMENT';
    const message = `no backup of ${database} was made: ${errorMessage(cause)}`;
    throw new RaftError(cause instanceof RaftError ? cause.code : code, message, { cause });
  } finally {
    lines?.return();
    connection?.close();
  }
}

async function writeNewFile(file: string, bytes: AsyncIterable<Uint8Array>): Promise<void> {
  const handle = await open(file, 'wx', 0o600);
  try {
    await writeFile(handle, bytes);
    await handle.sync();
    await syncDirectory(path.dirname(file));
  } catch (error) {
    await rm(file);
    throw error;
  } finally {
    await handle.close();
  }
}
