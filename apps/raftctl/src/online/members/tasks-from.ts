import { encodeBackup, errorMessage, readCarriedTasks } from '@lolraft/app/internal';
import { readFile } from '@lolraft/cli/backup/internal';
import { isSqliteFile, withTasks } from '@lolraft/node/internal';
import { InvalidArgumentError, RaftError } from '@lolraft/raft-core';
import type { BackupStream } from './cluster-restore.js';

/**
 * The plain database `from`, with the timers, effects and idempotency keys of a backup. Its rows are not sent.
 * @throws {RaftError}
 */
export async function addTasks(from: string, { read, size }: BackupStream, backup: string): Promise<BackupStream> {
  if (size === undefined || !(await isSqliteFile(from)))
    throw new InvalidArgumentError(`--tasks-from needs a plain SQLite file as --from, and ${from} is none`);
  const carried = await readCarriedTasks(readFile(backup)).catch((cause: unknown) => {
    const code = cause instanceof RaftError ? cause.code : 'INVALID_ARGUMENT';
    throw new RaftError(code, `--tasks-from cannot use ${backup}: ${errorMessage(cause)}`, { cause });
  });
  return { read: (node) => withTasks(read(node), size, encodeBackup(carried)) };
}
