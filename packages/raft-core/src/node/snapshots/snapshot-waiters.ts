import { errorMessage } from '../../internal/error-message.js';
import { OverloadedError, RaftError } from '../../model/errors.js';

/** Callers that wait for a snapshot (rule 18). */
const MAX_WAITERS = 1024;

export interface TakenSnapshot {
  readonly index: number;
  readonly size: number;
}

interface Waiter {
  /** A snapshot at this index or a later one satisfies the request. */
  readonly index: number;
  readonly resolve: (taken: TakenSnapshot) => void;
  readonly reject: (error: RaftError) => void;
}

/** The callers that wait for a snapshot. */
export class SnapshotWaiters {
  #waiters: Waiter[] = [];

  get isEmpty(): boolean {
    return this.#waiters.length === 0;
  }

  /** Waits for a snapshot at `index` or later. @throws {OverloadedError} */
  wait(index: number): Promise<TakenSnapshot> {
    if (this.#waiters.length >= MAX_WAITERS)
      return Promise.reject(new OverloadedError('too many callers wait for a snapshot'));
    return new Promise((resolve, reject) => {
      this.#waiters.push({ index, resolve, reject });
    });
  }

  /** Resolves the callers that this snapshot satisfies. */
  resolve({ index, size }: TakenSnapshot): void {
    const served = this.#waiters.filter((waiter) => waiter.index <= index);
    this.#waiters = this.#waiters.filter((waiter) => waiter.index > index);
    for (const { resolve } of served) resolve({ index, size });
  }

  /** Rejects all callers. Any other error than a `RaftError` comes from the app. */
  reject(cause: unknown): void {
    const error = cause instanceof RaftError ? cause : new RaftError('APP_FAILED', errorMessage(cause), { cause });
    for (const { reject } of this.#waiters.splice(0)) reject(error);
  }
}
