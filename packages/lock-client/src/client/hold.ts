import { warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import { LockLostError, type LossCause } from './lock-error.js';

/** How long to wait for the cluster to acknowledge a release. */
export interface ReleaseOptions {
  readonly signal?: AbortSignal;
  /** Milliseconds to wait for the acknowledgement; by default the client's `timeout`. */
  readonly timeout?: number;
}

/**
 * A lock, or permits of a semaphore. You hold it until you release it or its session ends. A lost lock does not come
 * back: acquire it again.
 *
 * A paused process learns of the pause only afterwards. `isHeld`, `token` and `signal` check the clock, so they are
 * correct when you read them. But time can pass before your next action. Only the token protects you then: send it
 * with each write, and have the receiver reject tokens below the newest that it has seen.
 */
export interface Lock extends AsyncDisposable {
  readonly name: string;
  /**
   * The fencing token. A later holder of the same name has a larger one.
   * @throws {LockLostError} if you do not hold the lock any more.
   */
  readonly token: number;
  /** Whether you still hold the lock. */
  readonly isHeld: boolean;
  /**
   * Fires with a `LockLostError` when you no longer hold the lock, also if you released it. Unless it was broken, no
   * other holder follows before you release it, or the session's `grace` has passed.
   */
  readonly signal: AbortSignal;
  /**
   * Releases the lock. You stop holding it as soon as you call this. Resolves when the cluster has released it, or
   * when its session has ended. If it has ended only on the client, others see the old holder until the
   * cluster ends it.
   *
   * If this rejects because of its signal or timeout, the client keeps retrying until the session ends. Another call
   * waits for the same release.
   * @throws {RaftError} on timeout or abort.
   */
  release(options?: ReleaseOptions): Promise<void>;
  /** Releases the lock like `release`, but never rejects. A lock that cannot be released ends with its session. */
  [Symbol.asyncDispose](): Promise<void>;
}

/** The session operations that a hold uses. */
export interface Holder {
  /** Whether the session is still alive by the local clock. */
  check(): boolean;
  /** Releases the hold, and resolves when that is done. */
  giveBack(hold: Hold, options: ReleaseOptions): Promise<void>;
}

/** A granted request of a session. */
export class Hold implements Lock {
  readonly name: string;
  readonly request: number;
  readonly #token: number;
  readonly #holder: Holder;
  /** Why the hold was lost. An error and a signal cost more than a grant, so both are made at their first use. */
  #loss: { readonly why: LossCause; readonly cause: unknown } | undefined;
  #controller: AbortController | undefined;
  #released: PromiseWithResolvers<void> | undefined;

  constructor(holder: Holder, name: string, request: number, token: number) {
    this.#holder = holder;
    this.name = name;
    this.request = request;
    this.#token = token;
  }

  get token(): number {
    if (!this.isHeld) throw this.signal.reason;
    return this.#token;
  }

  /** The token, even if the hold was lost or released. */
  get grantedToken(): number {
    return this.#token;
  }

  get isHeld(): boolean {
    this.#holder.check();
    return this.#loss === undefined;
  }

  get signal(): AbortSignal {
    this.#holder.check();
    this.#controller ??= new AbortController();
    this.#abortIfLost();
    return this.#controller.signal;
  }

  /** Whether the hold is marked as lost. Unlike `isHeld`, this does not check the clock. */
  get isLost(): boolean {
    return this.#loss !== undefined;
  }

  /** Whether `signal` was read. */
  get hasSignal(): boolean {
    return this.#controller !== undefined;
  }

  /** Marks the hold as lost. Only the first cause is kept. */
  lose(why: LossCause, cause?: unknown): void {
    this.#loss ??= { why, cause };
    this.#abortIfLost();
  }

  #abortIfLost(): void {
    if (this.#loss !== undefined && this.#controller?.signal.aborted === false)
      this.#controller.abort(new LockLostError(this.name, this.#token, this.#loss.why, this.#loss.cause));
  }

  /** Resolves at the next call of `release`. */
  whenReleased(): Promise<void> {
    return (this.#released ??= Promise.withResolvers()).promise;
  }

  release(options: ReleaseOptions = {}): Promise<void> {
    warnOfUnknownOptions('Lock.release', options, { signal: true, timeout: true });
    this.lose('released');
    this.#released?.resolve();
    return this.#holder.giveBack(this, options);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.release().catch(() => undefined);
  }
}
