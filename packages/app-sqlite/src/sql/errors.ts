import { AppError, CorruptionError, StorageFailedError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import { bugError } from '@lolraft/app/internal';
import { extendedCodeOfBinding } from './extended-codes.js';

/** The names of result codes, which node:sqlite gives as numbers. */
const NAMES: Readonly<Record<number, string>> = {
  1: 'ERROR',
  4: 'ABORT',
  5: 'BUSY',
  6: 'LOCKED',
  8: 'READONLY',
  10: 'IOERR',
  11: 'CORRUPT',
  13: 'FULL',
  14: 'CANTOPEN',
  18: 'TOOBIG',
  19: 'CONSTRAINT',
  20: 'MISMATCH',
  25: 'RANGE',
  26: 'NOTADB',
  267: 'CORRUPT_VTAB',
};

/**
 * Results that follow from the statement and the rows. `LOCKED` and `ABORT` are conflicts within one connection, such
 * as a statement that writes a virtual table while it reads it. An app causes `CORRUPT_VTAB` by a wrong use of FTS5. If
 * the disk has caused it, the comparison of replicas finds that.
 */
const DETERMINISTIC = new Set([
  'ERROR',
  'ABORT',
  'LOCKED',
  'TOOBIG',
  'CONSTRAINT',
  'MISMATCH',
  'RANGE',
  'CORRUPT_VTAB',
]);
const REBUILD = ". To repair a full-text index f, let a command run INSERT INTO f (f) VALUES ('rebuild')";

/** The advice for a lost or damaged database. Even a complete log does not rebuild it. */
export const WITHOUT_PEER = 'If no peer has the data, restore a backup: see "Files and failures" in docs/sqlite.md';

export function refused(what: string, reason: string): AppError {
  return new AppError('SQL_REFUSED', `${what} is not allowed: ${reason}`);
}

/** This node must not commit what it has got from the leader's statements. */
export function differsFromLeader(what: string, cause?: unknown): CorruptionError {
  return new CorruptionError(
    `${what}, so this node has other data or another SQLite than the leader had. If the other nodes continue, ` +
      `move app.db away, and restart this node to fetch a peer's copy. ${WITHOUT_PEER}`,
    cause,
  );
}

function resultCodeOf(error: unknown): string {
  const { code, errcode } = (error ?? {}) as { readonly code?: unknown; readonly errcode?: unknown };
  if (typeof errcode === 'number') return NAMES[errcode] ?? NAMES[errcode & 0xff] ?? '';
  return /^SQLITE_(CORRUPT_VTAB|[A-Z]+)/.exec(String(code))?.[1] ?? '';
}

/**
 * The error for the app, if every node gets it. Undefined for a failure of this node, such as a full disk.
 * @param hasWriteLock whether `BUSY` can only be a conflict within the connection.
 */
export function asAppError(error: unknown, hasWriteLock = false): AppError | undefined {
  if (error instanceof AppError) return error;
  const code = resultCodeOf(error);
  if (DETERMINISTIC.has(code) || (hasWriteLock && code === 'BUSY'))
    return new AppError(`SQLITE_${code}`, errorMessage(error) + (code === 'CORRUPT_VTAB' ? REBUILD : ''), {
      data: { extendedCode: extendedCodeOfBinding(error) ?? `SQLITE_${code}` },
    });
  // An endless recursion of the app may overflow the stack inside a statement.
  return error instanceof RangeError && error.message.includes('call stack')
    ? bugError('COMMAND_FAILED', error.message)
    : undefined;
}

/** Runs a statement of a check. Yields its error, if every node would get that, with the message of `describe`. */
export function* errorOf(run: () => unknown, describe = (message: string) => message): Generator<AppError, void> {
  try {
    run();
  } catch (thrown) {
    const error = asAppError(thrown);
    if (error === undefined) throw thrown;
    yield new AppError(error.appCode, describe(error.message));
  }
}

/** Whether another connection holds a lock. */
export function isBusy(error: unknown): boolean {
  return resultCodeOf(error) === 'BUSY';
}

export function isDiskError(error: unknown): boolean {
  const isOfNode = error instanceof Error && 'syscall' in error;
  return isOfNode || ['READONLY', 'IOERR', 'FULL', 'CANTOPEN'].includes(resultCodeOf(error));
}

/** Gives an error of the disk the class by which the liveness check knows that a restart helps. */
export function asStorageError(error: unknown): Error {
  return isDiskError(error) ? storageFailed(error) : (error as Error);
}

export function storageFailed(error: unknown): StorageFailedError {
  const advice = 'check the disk, its free space and the limit on open files, and restart this node';
  return new StorageFailedError(`${errorMessage(error)}: ${advice}`, error);
}

/** Whether a statement or a sync has not begun, because a file, a module or a thread could not be opened. */
export function isOpenError(error: unknown): boolean {
  const { syscall = 'open' } = error as { readonly syscall?: string };
  return syscall === 'open' && ['', 'CANTOPEN'].includes(resultCodeOf(error));
}

export function isDamage(error: unknown): boolean {
  return ['CORRUPT', 'NOTADB'].includes(resultCodeOf(error));
}

/** Whether the error of a binding is that of NOT NULL, or of a type in a STRICT table. */
export function isColumnError(error: unknown): boolean {
  const code = extendedCodeOfBinding(error);
  return code === 'SQLITE_CONSTRAINT_NOTNULL' || code === 'SQLITE_CONSTRAINT_DATATYPE';
}
