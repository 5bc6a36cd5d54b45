import { AbortedError, ClosedError, SnapshotStoreError } from '@lolraft/raft-core';

/** An operation that stops waiting when its caller aborts, it times out, or the store closes. */
export class Interruptible {
  readonly #controller = new AbortController();
  readonly #signal: AbortSignal | undefined;
  readonly #owner: Interruptibles | undefined;
  readonly #onAbort = (): void => this.end(new AbortedError('not_applied', this.#signal?.reason));
  #reason: Error | undefined;
  /** The current waiters. Racing against one long-lived promise would retain the result of every race. */
  readonly #waiting = new Set<(reason: Error) => void>();

  /** Without an owner, the operation continues after the store closes. */
  constructor(signal: AbortSignal | undefined, owner: Interruptibles | undefined) {
    this.#signal = signal;
    this.#owner = owner;
    if (owner?.isClosed === true) this.end(new ClosedError('the snapshot store'));
    else if (signal?.aborted === true) this.#onAbort();
    else signal?.addEventListener('abort', this.#onAbort, { once: true });
    owner?.add(this);
  }

  /** For the SDK. */
  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  /** @throws the reason, if the operation was interrupted. */
  check(): void {
    if (this.#reason !== undefined) throw this.#reason;
  }

  end(reason: Error): void {
    if (this.#reason !== undefined) return;
    this.#reason = reason;
    this.#controller.abort();
    for (const reject of this.#waiting) reject(reason);
  }

  /**
   * Awaits the promise until a timeout or an interruption. The SDK may sleep between attempts, and bodies may hang.
   */
  async within<T>(promise: Promise<T>, milliseconds: number, what: string): Promise<T> {
    try {
      return await this.#race(promise, milliseconds, (_, reject) => {
        reject(new SnapshotStoreError(`${what}: no response within ${milliseconds} ms`, { retryable: true }));
      });
    } catch (error) {
      // Prefer the interruption's reason to the SDK's generic abort error.
      this.check();
      throw error;
    }
  }

  /** Sleeps. Rejects if interrupted. */
  async sleep(milliseconds: number): Promise<void> {
    await this.#race<undefined>(undefined, milliseconds, (resolve) => resolve(undefined));
  }

  async #race<T>(
    promise: Promise<T> | undefined,
    milliseconds: number,
    onTimeout: (resolve: (value: T) => void, reject: (reason: Error) => void) => void,
  ): Promise<T> {
    // Avoids an unhandled rejection if the promise fails after the race.
    promise?.catch(() => undefined);
    this.check();
    let timer: NodeJS.Timeout | undefined;
    let end: (reason: Error) => void = () => undefined;
    try {
      return await new Promise<T>((resolve, reject) => {
        end = reject;
        this.#waiting.add(end);
        timer = setTimeout(() => onTimeout(resolve, reject), milliseconds);
        promise?.then(resolve, reject);
      });
    } finally {
      clearTimeout(timer);
      this.#waiting.delete(end);
    }
  }

  /** Detaches from the signal and the owner, and aborts any request still in flight. */
  dispose(): void {
    this.#signal?.removeEventListener('abort', this.#onAbort);
    this.#owner?.delete(this);
    this.#controller.abort();
  }
}

/** All operations in flight in one store. */
export class Interruptibles {
  readonly #all = new Set<Interruptible>();
  isClosed = false;

  add(operation: Interruptible): void {
    this.#all.add(operation);
  }

  delete(operation: Interruptible): void {
    this.#all.delete(operation);
  }

  close(): void {
    this.isClosed = true;
    for (const operation of [...this.#all]) operation.end(new ClosedError('the snapshot store'));
  }
}
