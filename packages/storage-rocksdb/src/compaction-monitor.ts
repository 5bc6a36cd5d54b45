// The binding opens RocksDB without `paranoid_checks`. So a failed flush or compaction fails no call: RocksDB counts
// it, repeats it each second, and throttles writes as the tables pile up.
//
// 1. If the failures last, and a table is damaged or writes are throttled, the store fails with the cause.
// 2. Other lasting failures only give a warning, because a lack of space or descriptors can end without a restart.
import { CorruptionError, type RaftError, UnavailableError } from '@lolraft/raft-core';
import { errorMessage, warnOnce } from '@lolraft/raft-core/internal';
import { checkTables } from './files/table-check.js';
import type { Database } from './native/database.js';

const CHECK_INTERVAL_MS = 2_000;
/** Failures count as lasting if this many checks in a row have found new ones. */
const LASTING_CHECKS = 2;

/** Why a compaction has failed. RocksDB does not say. @returns a `CorruptionError` if a table is damaged. */
export async function compactionFailure(folder: string): Promise<RaftError> {
  const failed = `RocksDB cannot compact ${folder}`;
  try {
    await checkTables(folder);
    return new UnavailableError(`${failed}, perhaps for lack of free space or open files`, 'not_applied');
  } catch (cause) {
    const text = `${failed}: ${errorMessage(cause)}`;
    return cause instanceof CorruptionError
      ? new CorruptionError(text, cause)
      : new UnavailableError(text, 'not_applied');
  }
}

export class CompactionMonitor {
  readonly #database: Pick<Database, 'backgroundErrors' | 'isThrottled'>;
  readonly #folder: string;
  readonly #onFailure: (error: Error) => void;
  readonly #timer = setInterval(() => this.check(), CHECK_INTERVAL_MS).unref();
  #errors = 0;
  #failedChecks = 0;
  /** The cause of the failures. It is found once for each series, because the search reads all tables. */
  #cause: Promise<Error> | undefined;
  #isStopped = false;

  constructor(
    database: Pick<Database, 'backgroundErrors' | 'isThrottled'>,
    folder: string,
    onFailure: (error: Error) => void,
  ) {
    this.#database = database;
    this.#folder = folder;
    this.#onFailure = onFailure;
  }

  check(): void {
    const errors = this.#database.backgroundErrors;
    this.#failedChecks = errors > this.#errors ? this.#failedChecks + 1 : 0;
    this.#errors = errors;
    if (this.#failedChecks === 0) this.#cause = undefined;
    if (this.#failedChecks < LASTING_CHECKS) return;
    const { isThrottled } = this.#database;
    this.#cause ??= compactionFailure(this.#folder);
    void this.#cause.then((cause) => {
      if (this.#isStopped) return;
      if (isThrottled || cause instanceof CorruptionError) this.#onFailure(cause);
      else warnOnce(cause.message, 'remove the cause, or the node stops when its writes slow down');
    });
  }

  /** Stops the checks. Call it before the database closes. */
  stop(): void {
    this.#isStopped = true;
    clearInterval(this.#timer);
  }
}
