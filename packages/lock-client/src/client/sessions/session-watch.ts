import type { Clock } from '@lolraft/raft-core';
import { proto } from '../../codec/generated.js';
import type { EndSignal } from '../end-signal.js';
import type { LockCalls, LockEvent } from '../lock-calls.js';
import { SessionExpiredError } from '../lock-error.js';
import { pause } from '../pause.js';

interface WatchedSession {
  readonly idBytes: Uint8Array;
  readonly namespace: string;
  readonly ended: EndSignal;
  gone(error?: unknown): void;
  isInDoubt(): void;
}

interface WatchDeps {
  readonly clock: Clock;
  readonly calls: LockCalls;
  readonly background: (task: Promise<void>) => void;
}

interface Observer {
  /** The watch has started or restarted, at the index `beganAt`. */
  onState(): void;
  /** An administrator has broken the holds of these requests. */
  onBroken(requests: readonly number[]): void;
}

/**
 * Watches for the expiry of a session and for broken holds. Events are usually prompt, but safety does not depend on
 * that.
 */
export class SessionWatch {
  readonly #session: WatchedSession;
  readonly #deps: WatchDeps;
  readonly #observer: Observer;
  #hasBegun = false;
  #beganAt = 0;

  constructor(session: WatchedSession, deps: WatchDeps, observer: Observer) {
    this.#session = session;
    this.#deps = deps;
    this.#observer = observer;
  }

  /** The position of the latest state received. Events up to that position may have been missed. */
  get beganAt(): number {
    return this.#beganAt;
  }

  /** Starts the watch, which runs until the session ends. Idempotent. */
  begin(): void {
    if (this.#hasBegun) return;
    this.#hasBegun = true;
    this.#deps.background(this.#follow());
  }

  async #follow(): Promise<void> {
    const { calls, clock } = this.#deps;
    const { ended, idBytes: session, namespace } = this.#session;
    for (let failures = 0; !ended.isOver; ) {
      try {
        for await (const event of calls.watch({ namespace, session }, ended.signal)) {
          failures = 0;
          this.#observe(event);
        }
      } catch (error) {
        // Retry after any error. Keep-alives decide whether the session lives, and holds are verified after the
        // restart.
        if (error instanceof SessionExpiredError) this.#session.isInDoubt();
      }
      await pause(clock, ++failures, ended.signal);
    }
  }

  #observe({ index, state, released, sessionEnded }: LockEvent): void {
    if (state) {
      // A new leader may not have applied the session's opening yet.
      if (!state.session) this.#session.isInDoubt();
      this.#beganAt = Math.max(this.#beganAt, index);
      this.#observer.onState();
    }
    if (released?.cause === proto.Released.Cause.BROKEN) this.#observer.onBroken(released.requests ?? []);
    if (sessionEnded) this.#session.gone();
  }
}
