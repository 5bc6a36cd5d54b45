import { ClosedError, InvalidArgumentError, systemClock } from '@lolraft/raft-core';
import { type CallerOptions, RaftClient } from '@lolraft/raft-client';
import { CALLER_OPTIONS, warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import type { proto } from '../codec/generated.js';
import { BREAK, CHECK, DESCRIBE, LIST_OBJECTS, LIST_SESSIONS, NAMESPACE, SET_QUOTAS } from '../codec/methods.js';
import {
  type Leader,
  type NamespaceView,
  namespaceView,
  type ObjectDetails,
  type ObjectView,
  objectView,
  type Quotas,
  type SessionView,
  sessionView,
  stakeView,
} from '../model/views.js';
import { sessionBytes } from '../protocol/session-id.js';
import { type Acquired, acquire } from './acquire.js';
import { type Barrier, type BarrierWait, ClientBarrier } from './barrier.js';
import { ClientSession, type Session } from './sessions/client-session.js';
import { EndSignal } from './end-signal.js';
import type { Lock } from './hold.js';
import { HeldLeadership, type Leadership, valueBytes } from './leadership.js';
import { LockCalls } from './lock-calls.js';
import { NotAcquiredError } from './lock-error.js';
import { observeElection } from './observe.js';
import {
  type AcquireOptions,
  type BarrierOptions,
  type CampaignOptions,
  type CheckedSession,
  checkedSession,
  DEFAULT_SESSION,
  type InSession,
  type LeadOptions,
  type LockClientOptions,
  type SemaphoreOptions,
  type SessionOptions,
} from './options.js';
import { SessionPool } from './sessions/session-pool.js';
import { barrierWant, electionWant, MUTEX, permitsWant, READ, type Want, WRITE } from './wants.js';
import { type Held, leadUntilDone, workUnder } from './work.js';

/** Options of calls that look something up or administer the service. */
export interface NamespaceOptions extends CallerOptions {
  readonly namespace?: string;
}

const SESSION_OPTIONS = { ttl: true, grace: true, owner: true, namespace: true, signal: true };
const BARRIER_OPTIONS = { parties: true, session: true, ttl: true, namespace: true };
const TRY_ACQUIRE_OPTIONS = { session: true, signal: true, ttl: true, namespace: true, atLeastFor: true };
const NAMESPACE_OPTIONS = { namespace: true, ...CALLER_OPTIONS };
const ACQUIRE_OPTIONS = { ...TRY_ACQUIRE_OPTIONS, wait: true };
const DESCRIBE_OPTIONS = { ...NAMESPACE_OPTIONS, limit: true };
const CAMPAIGN_OPTIONS = { ...ACQUIRE_OPTIONS, value: true };
const LEAD_OPTIONS = { value: true, signal: true, ttl: true, namespace: true };
const QUOTA_NAMES = [
  'sessions',
  'objects',
  'waiters',
  'requests',
  'sessionRequests',
  'nameBytes',
  'valueBytes',
  'ownerBytes',
] as const;
const SEMAPHORE_OPTIONS = { ...ACQUIRE_OPTIONS, permits: true, weight: true };

/**
 * A client of the lock service. Everything you acquire belongs to a session, which the client keeps alive. If you pass
 * no session, the client opens its own, and closes it when the client closes.
 *
 * Locks are not reentrant: two handles of one client, or of one session, also wait for each other. Every call settles.
 * It fails with a `LockError` if the service rejects it, and otherwise with a `RaftError`.
 *
 * A request that ends without a lock is withdrawn in the background. A client has at most 1,024 sessions. Each one with
 * requests takes one of its `maxWaiting` slots. Below cluster version 11, so does each waiting call.
 */
export class LockClient implements AsyncDisposable {
  /** The underlying Raft client, for status and addresses. */
  readonly raft: RaftClient;
  readonly #calls: LockCalls;
  readonly #pool: SessionPool;
  readonly #defaults: CheckedSession;
  readonly #clock;
  readonly #closed = new EndSignal();
  #closing: Promise<void> | undefined;

  /**
   * Creates a client, which connects when it is first used.
   * @throws {InvalidArgumentError} that says which option is wrong.
   */
  constructor(options: LockClientOptions) {
    const { ttl, grace, owner, namespace, clock = systemClock(), timeout = 10_000, ...raftOptions } = options;
    this.#defaults = checkedSession(defined({ ttl, grace, owner, namespace }), DEFAULT_SESSION);
    this.#clock = clock;
    // No Raft client session is needed: the lock service deduplicates by its own request ids.
    this.raft = new RaftClient({ ...raftOptions, clock, timeout, session: false });
    this.#calls = new LockCalls(this.raft, this.#closed);
    this.#pool = new SessionPool(clock, this.#calls, timeout);
  }

  /**
   * Opens a session. The client keeps it alive until you close it.
   * @throws {QuotaExceededError} if the namespace has reached its session quota.
   */
  async session(options: SessionOptions & { readonly signal?: AbortSignal } = {}): Promise<Session> {
    warnOfUnknownOptions('LockClient.session', options, SESSION_OPTIONS);
    return this.#pool.open(checkedSession(options, this.#defaults), options.signal);
  }

  async #sessionFor({ session, ttl, namespace }: InSession): Promise<ClientSession> {
    if (session === undefined) return this.#pool.shared(checkedSession(defined({ ttl, namespace }), this.#defaults));
    if (session instanceof ClientSession && this.#pool.has(session)) return session;
    throw new InvalidArgumentError('the session belongs to another client');
  }

  #acquire(name: string, want: Want, options: AcquireOptions): Promise<Acquired> {
    return acquire(this.#pool, () => this.#sessionFor(options), name, want, options);
  }

  /**
   * Acquires a mutex.
   * @throws {NotAcquiredError} if it is not granted within `wait`.
   */
  async acquire(name: string, options: AcquireOptions = {}): Promise<Lock> {
    warnOfUnknownOptions('LockClient.acquire', options, ACQUIRE_OPTIONS);
    return (await this.#acquire(name, MUTEX, options)).hold;
  }

  /**
   * Runs `work` while holding a mutex, and releases the mutex when the work has ended.
   * @returns the result of `work`.
   * @throws as `acquire` and `work`, and {LockLostError} if the lock was lost before the work had ended.
   */
  async using<T>(name: string, work: (held: Held) => T, options: AcquireOptions = {}): Promise<Awaited<T>> {
    warnOfUnknownOptions('LockClient.using', options, ACQUIRE_OPTIONS);
    checkWork(work);
    return await workUnder((await this.#acquire(name, MUTEX, options)).hold, work, options.signal);
  }

  /**
   * Campaigns, and runs `work` while this client leads. After a loss, it waits for the work to end, and campaigns
   * again. It resigns and resolves if the work returns while it leads, the signal fires, or the client closes.
   * @throws as `campaign`, and what `work` throws before its signal has fired.
   */
  async lead(name: string, work: (held: Held) => unknown, options: LeadOptions = {}): Promise<void> {
    warnOfUnknownOptions('LockClient.lead', options, LEAD_OPTIONS);
    checkWork(work);
    const { value = '', signal, ttl, namespace } = options;
    const want = electionWant(valueBytes(value));
    const request = defined({ signal, ttl, namespace });
    const term = async (): Promise<unknown> => workUnder((await this.#acquire(name, want, request)).hold, work, signal);
    await leadUntilDone(term, name, () => this.#closed.isOver || signal?.aborted === true);
  }

  /** Acquires a mutex if it is free. Resolves with undefined if it is not. */
  async tryAcquire(name: string, options: Omit<AcquireOptions, 'wait'> = {}): Promise<Lock | undefined> {
    warnOfUnknownOptions('LockClient.tryAcquire', options, TRY_ACQUIRE_OPTIONS);
    try {
      return await this.acquire(name, { ...options, wait: 0 });
    } catch (error) {
      if (error instanceof NotAcquiredError) return undefined;
      throw error;
    }
  }

  /**
   * Acquires a read-write lock for reading, shared with other readers. Readers do not overtake a waiting writer.
   * @throws as `acquire`.
   */
  async readLock(name: string, options: AcquireOptions = {}): Promise<Lock> {
    warnOfUnknownOptions('LockClient.readLock', options, ACQUIRE_OPTIONS);
    return (await this.#acquire(name, READ, options)).hold;
  }

  /** Acquires a read-write lock for writing. @throws as `acquire`. */
  async writeLock(name: string, options: AcquireOptions = {}): Promise<Lock> {
    warnOfUnknownOptions('LockClient.writeLock', options, ACQUIRE_OPTIONS);
    return (await this.#acquire(name, WRITE, options)).hold;
  }

  /**
   * Acquires permits of a semaphore, in the order of the requests.
   * @throws as `acquire`.
   */
  async semaphore(name: string, options: SemaphoreOptions): Promise<Lock> {
    warnOfUnknownOptions('LockClient.semaphore', options, SEMAPHORE_OPTIONS);
    const { permits, weight = 1 } = options;
    return (await this.#acquire(name, permitsWant(permits, weight), options)).hold;
  }

  /** Campaigns in an election, and resolves once it is won. @throws as `acquire`. */
  async campaign(name: string, options: CampaignOptions = {}): Promise<Leadership> {
    warnOfUnknownOptions('LockClient.campaign', options, CAMPAIGN_OPTIONS);
    const want = electionWant(valueBytes(options.value ?? ''));
    const { hold, session } = await this.#acquire(name, want, options);
    return new HeldLeadership(hold, session, this.#calls);
  }

  /**
   * The leader of an election and its value, now and after each change; undefined while there is no leader. The stream
   * continues if a node fails. It may skip a state that lasted only briefly.
   * @throws {AbortedError} when the signal fires; {RaftError} if a retry would not help.
   */
  observe(
    name: string,
    options: Pick<NamespaceOptions, 'namespace' | 'signal'> = {},
  ): AsyncGenerator<Leader | undefined, void, undefined> {
    warnOfUnknownOptions('LockClient.observe', options, { signal: true, namespace: true });
    const { namespace, signal } = { ...this.#namespace(options), signal: options.signal };
    return observeElection({ calls: this.#calls, clock: this.#clock }, { namespace, name }, signal);
  }

  /** A party of a double barrier, in a session of its own if none is named. */
  barrier(name: string, options: BarrierOptions): Barrier {
    warnOfUnknownOptions('LockClient.barrier', options, BARRIER_OPTIONS);
    let own: Promise<ClientSession> | undefined;
    const session = async (): Promise<ClientSession> => {
      if (options.session !== undefined) return this.#sessionFor(options);
      const known = await own?.catch(() => undefined);
      if (known?.check() === true) return known;
      const { ttl, namespace } = options;
      own = this.#pool.open(checkedSession(defined({ ttl, namespace }), this.#defaults));
      return own;
    };
    const dispose = async (): Promise<void> => {
      const opened = await own?.catch(() => undefined);
      await opened?.[Symbol.asyncDispose]();
    };
    const enter = (wait: BarrierWait): Promise<Acquired> =>
      acquire(this.#pool, session, name, barrierWant(options.parties), { ...options, ...wait });
    return new ClientBarrier(name, this.#clock, enter, dispose);
  }

  #namespace({ namespace = this.#defaults.namespace }: NamespaceOptions): { namespace: string } {
    return { namespace };
  }

  /** Whether this token still holds this name, and the newest token of the name (0: none). */
  async check(
    name: string,
    token: number,
    options: NamespaceOptions = {},
  ): Promise<{ readonly isCurrent: boolean; readonly newest: number }> {
    warnOfUnknownOptions('LockClient.check', options, NAMESPACE_OPTIONS);
    const { current, newest } = await this.#calls.call(
      CHECK,
      { ...this.#namespace(options), name, token },
      callerOptions(options),
    );
    return { isCurrent: current, newest };
  }

  /** An object with its first `limit` holders and waiters, by default 100 of each. Undefined if it is free. */
  async describe(
    name: string,
    options: NamespaceOptions & { readonly limit?: number } = {},
  ): Promise<ObjectDetails | undefined> {
    warnOfUnknownOptions('LockClient.describe', options, DESCRIBE_OPTIONS);
    const request = { ...this.#namespace(options), name, limit: options.limit ?? 0 };
    const { object, holders, waiting } = await this.#calls.call(DESCRIBE, request, callerOptions(options));
    if (!object) return undefined;
    return { object: objectView(object), holders: holders.map(stakeView), waiting: waiting.map(stakeView) };
  }

  /** Everything in a namespace that is held or waited for, in the order of names, page by page. */
  async *list(options: NamespaceOptions = {}): AsyncGenerator<ObjectView, void, undefined> {
    warnOfUnknownOptions('LockClient.list', options, NAMESPACE_OPTIONS);
    for (let after = ''; ; ) {
      const request = { ...this.#namespace(options), after };
      const { objects, more } = await this.#calls.call(LIST_OBJECTS, request, callerOptions(options));
      const page = objects.map(objectView);
      yield* page;
      const last = page.at(-1);
      if (!more || last === undefined) return;
      after = last.name;
    }
  }

  /** The sessions of a namespace, in the order of their ids, page by page. */
  async *sessions(options: NamespaceOptions = {}): AsyncGenerator<SessionView, void, undefined> {
    warnOfUnknownOptions('LockClient.sessions', options, NAMESPACE_OPTIONS);
    for (let after = new Uint8Array(); ; ) {
      const request: proto.ListSessionsRequest.$Properties = { ...this.#namespace(options), after };
      const { sessions, more } = await this.#calls.call(LIST_SESSIONS, request, callerOptions(options));
      const page = sessions.map(sessionView);
      yield* page;
      const last = page.at(-1);
      if (!more || last === undefined) return;
      after = new Uint8Array(sessionBytes(last.session));
    }
  }

  /** The quotas of a namespace, and its current usage. */
  async quotas(options: NamespaceOptions = {}): Promise<NamespaceView> {
    warnOfUnknownOptions('LockClient.quotas', options, NAMESPACE_OPTIONS);
    return namespaceView(await this.#calls.call(NAMESPACE, this.#namespace(options), callerOptions(options)));
  }

  /** Sets all quotas of a namespace; undefined restores the defaults. For administrators. */
  async setQuotas(quotas: Quotas | undefined, options: NamespaceOptions = {}): Promise<void> {
    warnOfUnknownOptions('LockClient.setQuotas', options, NAMESPACE_OPTIONS);
    // The service would take a missing quota for 0, and refuse all requests.
    const missing = quotas && QUOTA_NAMES.find((name) => typeof quotas[name] !== 'number');
    if (missing) throw new InvalidArgumentError(`the quota ${missing} is missing: begin with those of quotas()`);
    const request = { ...this.#namespace(options), quotas: quotas ?? null };
    await this.#calls.call(SET_QUOTAS, request, { ...callerOptions(options), idempotent: false });
  }

  /**
   * Forcibly releases the holds with this token, and returns their number. For administrators. The holder keeps
   * running until it notices, so the systems that it writes to must check tokens. It is notified through a
   * stream, and considers the lock held while that is interrupted.
   * @throws {NotHeldError} if this token holds nothing.
   */
  async break(name: string, token: number, options: NamespaceOptions = {}): Promise<number> {
    warnOfUnknownOptions('LockClient.break', options, NAMESPACE_OPTIONS);
    const request = { ...this.#namespace(options), name, token };
    const { holds } = await this.#calls.call(BREAK, request, { ...callerOptions(options), idempotent: false });
    return holds;
  }

  /**
   * Closes the client. All its holds are lost immediately, and work that has their signals gets the `grace` to release
   * them. Resolves when the cluster has then ended the sessions, or has not responded for two seconds.
   * Sessions that could not be closed end after their `ttl`. Idempotent.
   */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#closed.end(new ClosedError('the client'));
    await this.#pool.close();
    await this.raft.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

function checkWork(work: unknown): void {
  if (typeof work !== 'function') throw new InvalidArgumentError('the work must be a function: pass options after it');
}

function callerOptions({ signal, timeout, traceparent, tracestate }: CallerOptions): CallerOptions {
  return defined({ signal, timeout, traceparent, tracestate });
}

/** Returns a copy without undefined fields. */
function defined<T extends object>(fields: T): { [K in keyof T]?: Exclude<T[K], undefined> } {
  const entries = Object.entries(fields).filter(([, value]) => value !== undefined);
  return Object.fromEntries(entries) as { [K in keyof T]?: Exclude<T[K], undefined> };
}
