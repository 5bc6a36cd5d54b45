import { KeepAlive } from '@lolraft/raft-client/leases';
import { LeaseTime } from '@lolraft/raft-client/leases/internal';
import { AbortedError, type Clock, ClosedError, OverloadedError } from '@lolraft/raft-core';
import { onAbort, raceAbort } from '@lolraft/raft-core/internal';
import { CLOSE_SESSION, KEEP_ALIVE, OPEN_SESSION } from '../../codec/methods.js';
import { MAX_KEPT_SESSIONS, MAX_TTL_MS } from '../../protocol/limits.js';
import { SESSION_BYTES } from '../../protocol/session-id.js';
import { ClientSession, type SessionDeps } from './client-session.js';
import type { LockCalls } from '../lock-calls.js';
import { SessionExpiredError } from '../lock-error.js';
import type { CheckedSession } from '../options.js';
import { pause } from '../pause.js';
import { RequeuedCalls } from './requeued-calls.js';

/** How long a closing client waits for each response, in milliseconds. Sessions that it cannot close will expire. */
const CLOSE_TIMEOUT = 2_000;
/**
 * How many sessions are closed concurrently: enough to share disk writes, and few enough to stay within the timeout.
 */
const CLOSE_CONCURRENCY = 128;

/** The sessions of a client, and their background tasks. */
export class SessionPool {
  readonly deps: SessionDeps;
  readonly requeued: RequeuedCalls;
  /** Whether a session has ever been opened. */
  hasReachedCluster = false;
  readonly #sessions = new Set<ClientSession>();
  /** The sessions that the client opened for itself, by namespace and TTL. */
  readonly #shared = new Map<string, Promise<ClientSession>>();
  readonly #background = new Set<Promise<void>>();
  /** The waits of ended sessions for their work. */
  readonly #margins = new Set<Promise<void>>();
  /** Expired sessions whose work has ended, and whose close the cluster has not acknowledged. */
  readonly #unclosed = new Set<ClientSession>();
  #delay: Promise<void> | undefined;
  /** The number of delays since a session was last opened. */
  #failures = 0;
  #order = 0;
  #opening = 0;
  #isClosed = false;

  constructor(clock: Clock, calls: LockCalls, timeout: number) {
    this.requeued = new RequeuedCalls(clock);
    this.deps = {
      clock,
      calls,
      timeout,
      keepAlive: new KeepAlive(clock, {
        most: MAX_KEPT_SESSIONS,
        async send(sessions, limit) {
          const ids = sessions.map(({ idBytes }) => idBytes);
          const response = await calls.call(KEEP_ALIVE, { sessions: ids }, { timeout: limit });
          if (response.separateRequests) for (const { requests } of sessions) requests.confirmSeparate();
          return response.sessions.map(({ ttl }) => ttl ?? 0);
        },
      }),
      background: (task) => track(this.#background, task),
      nextOrder: () => ++this.#order,
      onEnd: (session, workEnded) => {
        this.#sessions.delete(session);
        track(this.#margins, workEnded);
      },
      onExpired: (session, workEnded) => track(this.#background, this.#afterExpiry(session, workEnded)),
    };
  }

  /** Closes an expired session, which would block other clients. If this attempt fails, the next `open` repeats it. */
  async #afterExpiry(session: ClientSession, workEnded: Promise<void> | undefined): Promise<void> {
    await workEnded;
    this.#unclosed.add(session);
    await this.#closeExpired(session).catch(() => undefined);
  }

  async #closeExpired(session: ClientSession): Promise<void> {
    await session.sendClose();
    this.#unclosed.delete(session);
  }

  #isOpen(): boolean {
    return !this.#isClosed;
  }

  has(session: ClientSession): boolean {
    return session.belongsTo(this.deps);
  }

  /**
   * @throws {OverloadedError} if the client has reached its session limit.
   * @throws {RaftError} if the cluster is not reached in time. The session may have been opened anyway, so it is
   * closed in the background.
   */
  async open(options: CheckedSession, signal?: AbortSignal): Promise<ClientSession> {
    if (this.#delay !== undefined) await this.#delay;
    if (!this.#isOpen()) throw new ClosedError('the client');
    if (this.#sessions.size + this.#opening >= MAX_KEPT_SESSIONS)
      throw new OverloadedError(`this client has ${MAX_KEPT_SESSIONS} sessions`);
    const id = crypto.getRandomValues(new Uint8Array(SESSION_BYTES));
    this.#opening++;
    try {
      return await this.#open(id, options, signal);
    } catch (error) {
      if (this.#isOpen()) this.deps.background(this.#closeAbandoned(id));
      throw error;
    } finally {
      this.#opening--;
    }
  }

  async #open(idBytes: Uint8Array, options: CheckedSession, signal: AbortSignal | undefined): Promise<ClientSession> {
    const { clock, calls, timeout, keepAlive } = this.deps;
    const { namespace, owner, grace = Math.floor(options.ttl / 2) } = options;
    const ttl = Math.min(options.ttl + grace, MAX_TTL_MS);
    const deadline = clock.now() + timeout;
    // A request that is queued again must not coexist with that of the expired session: a barrier would count both.
    if (this.#unclosed.size > 0)
      await raceAbort(Promise.all([...this.#unclosed].map((session) => this.#closeExpired(session))), signal);
    for (;;) {
      const sentAt = clock.now();
      if (sentAt >= deadline) throw new SessionExpiredError('the session could not be opened within its time to live');
      const callOptions = { timeout: deadline - sentAt, signal };
      const response = await calls.call(OPEN_SESSION, { session: idBytes, namespace, owner, ttl }, callOptions);
      if (signal?.aborted === true) throw new AbortedError('unknown', signal.reason);
      if (!this.#isOpen()) throw new ClosedError('the client', 'unknown');
      this.hasReachedCluster = true;
      this.#failures = 0;
      const info = { idBytes, namespace, owner, ttl: response.ttl - grace, grace };
      // If the response took longer than the TTL, open the session again, which renews it.
      if (new LeaseTime(sentAt, info.ttl).isOver(clock.now())) continue;
      const session = new ClientSession(info, this.deps, sentAt);
      if (response.separateRequests) session.requests.confirmSeparate();
      this.#sessions.add(session);
      keepAlive.add(session, sentAt);
      return session;
    }
  }

  async #closeAbandoned(session: Uint8Array): Promise<void> {
    const { calls, timeout } = this.deps;
    await calls.call(CLOSE_SESSION, { session }, { timeout }).catch(() => undefined);
  }

  /** The client's own session for this namespace and time to live; opened if there is none. */
  async shared(options: CheckedSession): Promise<ClientSession> {
    const key = `${options.ttl} ${options.namespace}`;
    let session = this.#shared.get(key);
    if (session === undefined) {
      session = this.open(options);
      this.#shared.set(key, session);
      const drop = (): void => this.#drop(key, session);
      // Drop the session as soon as it ends, so that the next call opens a new one.
      session.then((opened) => {
        if (opened.check()) onAbort(opened.signal, drop);
        else drop();
      }, drop);
    }
    const opened = await session;
    // After a process pause, only this clock check reveals that the session has expired.
    return opened.check() ? opened : this.shared(options);
  }

  #drop(key: string, session: Promise<ClientSession> | undefined): void {
    if (this.#shared.get(key) === session) this.#shared.delete(key);
  }

  /** Delays `open` before a retry in a new session. New calls wait too, so they do not overtake the retried ones. */
  delayOpening(): void {
    const { clock, calls } = this.deps;
    this.#delay ??= pause(clock, ++this.#failures, calls.closed.signal).then(() => (this.#delay = undefined));
  }

  /**
   * Ends all sessions and notifies lock holders immediately. Resolves when the cluster has closed all sessions or
   * stops responding.
   */
  async close(): Promise<void> {
    this.#isClosed = true;
    const pending = [...this.#sessions].filter((session) => session.end());
    await Promise.all(this.#margins);
    const deadline = this.deps.clock.now() + CLOSE_TIMEOUT;
    const closePending = async (): Promise<void> => {
      for (let next = pending.pop(); next !== undefined; next = pending.pop())
        if (!(await next.notifyClosed(CLOSE_TIMEOUT))) pending.length = 0;
    };
    await Promise.all(Array.from({ length: Math.min(CLOSE_CONCURRENCY, pending.length) }, closePending));
    await this.#waitForBackground(deadline);
  }

  /** Waits for ended sessions that are still closing. They would keep their locks if the connection closed first. */
  async #waitForBackground(deadline: number): Promise<void> {
    const { clock } = this.deps;
    const remaining = deadline - clock.now();
    if (this.#background.size === 0 || remaining <= 0) return;
    await new Promise<void>((resolve) => {
      const timer = clock.setTimer(remaining, resolve);
      void Promise.allSettled(this.#background).then(() => {
        timer.cancel();
        resolve();
      });
    });
  }
}

function track(tasks: Set<Promise<void>>, task: Promise<void>): void {
  tasks.add(task);
  void task.then(() => tasks.delete(task));
}
