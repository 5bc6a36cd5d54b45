import type { KeepAlive, KeptLease } from '@lolraft/raft-client/leases';
import { LeaseTime } from '@lolraft/raft-client/leases/internal';
import { ClosedError, type Timer } from '@lolraft/raft-core';
import { CLOSE_SESSION } from '../../codec/methods.js';
import { sessionHex } from '../../protocol/session-id.js';
import { EndSignal } from '../end-signal.js';
import { SessionExpiredError } from '../lock-error.js';
import type { RequestsDeps } from './entry.js';
import { waitForWork } from './margin.js';
import { Requests } from './requests.js';

/** A session with the lock service. Its client keeps it alive until you close it. */
export interface Session extends AsyncDisposable {
  /** The session's id: 32 hexadecimal digits. */
  readonly id: string;
  readonly namespace: string;
  readonly owner: string;
  /** The time to live, in milliseconds. */
  readonly ttl: number;
  /** Whether the session is still alive. */
  readonly isAlive: boolean;
  /** Fires when the session is over: with a `ClosedError` if you closed it, else with a `SessionExpiredError`. */
  readonly signal: AbortSignal;
  /**
   * Ends the session, releasing its holds and withdrawing its requests. Work that has the signal of a lock first gets
   * the session's `grace` to release it.
   * @throws {RaftError} if the cluster could not be notified. The session then ends after its `ttl`.
   */
  close(): Promise<void>;
  /** Like `close`, but never rejects. */
  [Symbol.asyncDispose](): Promise<void>;
}

export interface SessionInfo {
  readonly idBytes: Uint8Array;
  readonly namespace: string;
  readonly owner: string;
  /** The cluster keeps the session for the sum of `ttl` and `grace`. */
  readonly ttl: number;
  readonly grace: number;
}

export interface SessionDeps extends RequestsDeps {
  readonly keepAlive: KeepAlive<ClientSession>;
  /** @param workEnded resolves when the cluster may be notified. */
  readonly onEnd: (session: ClientSession, workEnded: Promise<void>) => void;
  /** Called after `onEnd` if the session has expired by the local clock. The cluster may still have it. */
  readonly onExpired: (session: ClientSession, workEnded: Promise<void> | undefined) => void;
}

export class ClientSession implements Session, KeptLease {
  readonly idBytes: Uint8Array;
  readonly id: string;
  readonly namespace: string;
  readonly owner: string;
  readonly ttl: number;
  readonly requests: Requests;
  readonly #deps: SessionDeps;
  readonly #grace: number;
  readonly #lease: LeaseTime;
  #workEnded: Promise<void> | undefined;
  #timer: Timer | undefined;
  readonly #ended = new EndSignal();
  /** The error of the last keep-alive, if it failed. */
  #keepAliveError: unknown;
  #closing: Promise<void> | undefined;

  /** @param sentAt When the request that opened the session was sent. The TTL counts from then. */
  constructor(info: SessionInfo, deps: SessionDeps, sentAt: number) {
    this.idBytes = info.idBytes;
    this.id = sessionHex(info.idBytes);
    this.namespace = info.namespace;
    this.owner = info.owner;
    this.ttl = info.ttl;
    this.#grace = info.grace;
    this.#deps = deps;
    this.#lease = new LeaseTime(sentAt, info.ttl);
    this.requests = new Requests(
      {
        idBytes: this.idBytes,
        namespace: this.namespace,
        ended: this.#ended,
        check: () => this.check(),
        gone: (error) => this.gone(error),
        isInDoubt: () => deps.keepAlive.hurry(this),
      },
      deps,
    );
    this.#arm();
  }

  get isAlive(): boolean {
    return this.check();
  }

  get signal(): AbortSignal {
    this.check();
    return this.#ended.signal;
  }

  /** Why the session has ended. */
  get reason(): unknown {
    return this.#ended.reason;
  }

  #arm(): void {
    const { clock } = this.#deps;
    this.#timer = clock.setTimer(Math.max(0, this.#lease.until - clock.now()), () => {
      // The session may have been renewed since the timer was set.
      if (this.check()) this.#arm();
    });
  }

  /** Whether the session belongs to the client with these dependencies. */
  belongsTo(deps: SessionDeps): boolean {
    return this.#deps === deps;
  }

  /** Whether the session is still alive by the local clock. If not, ends it permanently. */
  check(): boolean {
    if (this.#ended.isOver) return false;
    if (!this.#lease.isOver(this.#deps.clock.now())) return true;
    this.#end(
      new SessionExpiredError('no keep-alive was acknowledged within the time to live', this.#keepAliveError),
      'expired',
    );
    this.#deps.onExpired(this, this.#workEnded);
    return false;
  }

  prolong(sentAt: number, ttl: number): void {
    this.#keepAliveError = undefined;
    this.#lease.extend(sentAt, ttl - this.#grace);
    this.check();
  }

  gone(cause?: unknown): void {
    this.#end(new SessionExpiredError('the session has expired', cause), 'expired');
  }

  failed(error: unknown): void {
    this.#keepAliveError = error;
    this.check();
  }

  /** Ends the session locally. Notifies lock holders first, then the session's listeners. */
  #end(reason: Error, why: 'expired' | 'closed'): void {
    if (this.#ended.isOver) return;
    this.#timer?.cancel();
    const { clock, calls, keepAlive, onEnd } = this.#deps;
    const holds = this.requests.holds();
    // A listener of a hold may call this method again.
    this.#workEnded ??= waitForWork(clock, holds, this.#grace, why === 'closed' ? this.#ended : calls.closed);
    for (const hold of holds) hold.lose(why, reason.cause);
    this.#ended.end(reason);
    keepAlive.remove(this);
    onEnd(this, this.#workEnded);
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    if (this.#ended.isOver) return;
    this.#end(new ClosedError('the session'), 'closed');
    const closing = this.sendClose();
    this.#deps.background(closing.catch(() => undefined));
    await closing;
  }

  /** Ends the session locally when the client closes. @returns whether `notifyClosed` must still notify the cluster. */
  end(): boolean {
    if (this.#closing !== undefined || this.#ended.isOver) return false;
    this.#end(new ClosedError('the client'), 'closed');
    return true;
  }

  /** @returns whether the cluster acknowledged the close within `timeout` milliseconds. */
  async notifyClosed(timeout: number): Promise<boolean> {
    try {
      await this.sendClose(timeout);
      return true;
    } catch {
      return false;
    }
  }

  /** @throws {RaftError} */
  async sendClose(timeout = this.#deps.timeout): Promise<void> {
    const { calls } = this.#deps;
    await this.#workEnded;
    try {
      await calls.call(CLOSE_SESSION, { session: this.idBytes }, { timeout });
    } catch (error) {
      if (!(error instanceof SessionExpiredError)) throw error;
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close().catch(() => undefined);
  }
}
