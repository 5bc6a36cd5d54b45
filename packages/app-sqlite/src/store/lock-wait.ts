import { setTimeout } from 'node:timers/promises';
import { type AppHost, ClosedError } from '@lolraft/raft-core';

/** Milliseconds between two attempts to get the lock. */
const RETRY_INTERVAL = 20;
/** A lock that ends within this many attempts is not worth a change of the leader. */
const SILENT_ATTEMPTS = 10;

/** The wait for a write lock that another program holds. */
export class LockWait {
  host: AppHost | undefined;
  readonly #log: (line: string) => void;
  #attempts = 0;

  constructor(log: (line: string) => void) {
    this.#log = log;
  }

  /** Resolves when the next attempt is due. @throws {ClosedError} if the group has stopped. */
  async failed(): Promise<void> {
    if (++this.#attempts === SILENT_ATTEMPTS) {
      this.host?.setBlocked?.(true);
      this.#log(
        'another program holds the write lock of app.db, so this node applies nothing and avoids leading: ' +
          'close that program. Other programs must open the file read-only',
      );
    }
    await setTimeout(RETRY_INTERVAL);
    if (this.host?.signal.aborted === true) throw new ClosedError('the database');
  }

  /** @throws {ClosedError} if the group has stopped. */
  async while(isLocked: () => boolean): Promise<void> {
    while (isLocked()) await this.failed();
    this.acquired();
  }

  acquired(): void {
    if (this.#attempts >= SILENT_ATTEMPTS) {
      this.host?.setBlocked?.(false);
      this.#log('the write lock of app.db is free again, and this node continues');
    }
    this.#attempts = 0;
  }
}
