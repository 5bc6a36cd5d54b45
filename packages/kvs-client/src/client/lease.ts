import type { KeepAlive, KeptLease } from '@lolraft/raft-client/leases';
import { LeaseTime } from '@lolraft/raft-client/leases/internal';
import { type Clock, ClosedError, type Timer } from '@lolraft/raft-core';
import { LeaseLostError } from './kvs-error.js';

/** A lease that its client renews until you revoke it. The keys that you attach to it are deleted when it ends. */
export interface Lease extends AsyncDisposable {
  readonly id: number;
  /** The time to live without a renewal, in milliseconds. */
  readonly ttl: number;
  /** Whether the lease is still alive, by the clock of this client. */
  readonly isAlive: boolean;
  /**
   * Aborts when the lease has ended, or may have: with a `ClosedError` if you revoked it, else with a
   * `LeaseLostError`. That happens before the cluster can delete its keys, unless another client revokes it.
   */
  readonly signal: AbortSignal;
  /**
   * Ends the lease, and deletes its keys.
   * @throws {RaftError} if the request failed. The lease then expires after its `ttl`.
   */
  revoke(): Promise<void>;
  /** Like `revoke`, but never rejects. */
  [Symbol.asyncDispose](): Promise<void>;
}

export interface LeaseDeps {
  readonly clock: Clock;
  readonly keepAlive: KeepAlive<HeldLease>;
  /** Revokes the lease in the cluster. Succeeds if it no longer exists. */
  readonly revoke: (id: number, timeout?: number) => Promise<void>;
  readonly onEnd: (lease: HeldLease) => void;
}

export class HeldLease implements Lease, KeptLease {
  readonly id: number;
  readonly ttl: number;
  readonly #deps: LeaseDeps;
  readonly #time: LeaseTime;
  readonly #ended = new AbortController();
  #timer: Timer | undefined;
  /** Why the last renewal has failed. */
  #lastError: unknown;
  #revoking: Promise<void> | undefined;

  /** @param sentAt When the request was sent. The `ttl` counts from then. */
  constructor(id: number, ttl: number, deps: LeaseDeps, sentAt: number) {
    this.id = id;
    this.ttl = ttl;
    this.#deps = deps;
    this.#time = new LeaseTime(sentAt, ttl);
    this.#arm();
  }

  get isAlive(): boolean {
    return this.check();
  }

  get signal(): AbortSignal {
    this.check();
    return this.#ended.signal;
  }

  #arm(): void {
    const { clock } = this.#deps;
    this.#timer = clock.setTimer(Math.max(0, this.#time.until - clock.now()), () => {
      // The lease may have been renewed meanwhile.
      if (this.check()) this.#arm();
    });
  }

  /** Whether the lease is alive by the local clock. If not, ends it permanently. */
  check(): boolean {
    if (this.#ended.signal.aborted) return false;
    if (!this.#time.isOver(this.#deps.clock.now())) return true;
    this.#end(new LeaseLostError(this.id, 'it could not be renewed in time', this.#lastError));
    return false;
  }

  prolong(sentAt: number, ttl: number): void {
    this.#lastError = undefined;
    this.#time.extend(sentAt, ttl);
    this.check();
  }

  gone(): void {
    this.#end(new LeaseLostError(this.id, 'the cluster does not have it any more'));
  }

  failed(error: unknown): void {
    this.#lastError = error;
    this.check();
  }

  #end(reason: Error): void {
    if (this.#ended.signal.aborted) return;
    this.#timer?.cancel();
    this.#deps.keepAlive.remove(this);
    this.#deps.onEnd(this);
    this.#ended.abort(reason);
  }

  revoke(): Promise<void> {
    this.#revoking ??= this.#revoke();
    return this.#revoking;
  }

  async #revoke(): Promise<void> {
    this.#end(new ClosedError('the lease'));
    await this.#deps.revoke(this.id);
  }

  /** Ends the lease locally when the client closes. @returns a function that revokes it in the cluster. */
  end(): (timeout: number) => Promise<void> {
    this.#end(new ClosedError('the client'));
    return (timeout) => this.#deps.revoke(this.id, timeout);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.revoke().catch(() => undefined);
  }
}
