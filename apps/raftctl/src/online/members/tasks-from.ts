import { encodeBackup, errorMessage, readCarriedTasks } from '@lolraft/app/internal';
import { readFile } from '@lolraft/cli/backup/internal';
import { isArchive, isSqliteFile, type TaskChoice, withTaskChoice, withTasks } from '@lolraft/node/internal';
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

/**
 * The export `from`, with what becomes of its timers and effects. A pipe can be read only once, so the node checks it.
 * @throws {RaftError}
 */
export async function addTaskChoice(
  from: string,
  { read, size }: BackupStream,
  choice: TaskChoice,
): Promise<BackupStream> {
  if (size !== undefined && !(await isSqliteFile(from))) throw noExport(from);
  return { read: (node) => withTaskChoice(read(node), choice) };
}

/** @throws {InvalidArgumentError} */
export function refuseArchive(from: string): void {
  if (isArchive(from, '--from')) throw noExport(from);
}

function noExport(from: string): InvalidArgumentError {
  return new InvalidArgumentError(
    `--tasks needs a plain SQLite file as --from, and ${from} is none. A backup or an archive keeps its tasks: to ` +
      'run none of them, start the nodes with drill: true',
  );
}
