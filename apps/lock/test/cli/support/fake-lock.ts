import { type Lock, LockLostError } from '@lolraft/lock-client';

/** A lock that stays held until the test ends it. */
export class FakeLock implements Lock {
  readonly name = 'fake';
  readonly token = 41;
  readonly #lost = new AbortController();
  /** Simulates a process pause: the loss is detected only at the next check. */
  wasPaused = false;
  releases = 0;
  onRelease = (): void => undefined;

  get isHeld(): boolean {
    if (this.wasPaused) this.lose();
    return !this.#lost.signal.aborted;
  }

  get signal(): AbortSignal {
    return this.#lost.signal;
  }

  lose(): void {
    this.#lost.abort(new LockLostError(this.name, this.token, 'expired'));
  }

  release(): Promise<void> {
    this.releases++;
    this.onRelease();
    return Promise.resolve();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.release();
  }
}

export const OPTIONS = { endpoints: '', group: 'main', timeout: '1000', namespace: 'default' };
