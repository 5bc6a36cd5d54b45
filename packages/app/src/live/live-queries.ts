import {
  type AppHost,
  type MaybePromise,
  DeadlineExceededError,
  NotLeaderError,
  OverloadedError,
  UnavailableError,
} from '@lolraft/raft-core';
import { onAbort, waitFor } from '@lolraft/raft-core/internal';
import type { ReplicatedState } from '../machine/replicated-state.js';
import { decodeRequest, textOf } from '../machine/messages.js';
import { Dependencies } from './dependencies.js';
import { ReadSet } from '../state/read-set.js';

// Times are milliseconds.
/** The interval of the check that this node is up to date, and of queries that use `now`. */
const TICK = 1_000;
/** A node ends its watches if it cannot read for this long. */
const READ_TIMEOUT = 3_000;
const ELECTION_POLL = 50;
/** The timeout of a query that waits for a worker thread. */
const RUN_TIMEOUT = 600_000;
/** Without a change, a query runs again only after this multiple of its duration. */
const IDLE_FACTOR = 10;
/** An audit runs a query without a change, in case it reads something outside the state. */
const AUDIT_INTERVAL = 60_000;
const AUDITS_PER_TICK = 60;
/** Queries run for one slice, and then pause for a multiple of the time used. So they get a third of a core. */
const SLICE = 4;
const PAUSE_FACTOR = 2;
/** Writes within this time share their reruns. */
const MIN_INTERVAL = 5;
/** The most runs that wait for a worker thread. Its queue has 1,000 slots, which ordinary queries need too. */
const MAX_RUNNING = 256;
/**
 * @limit Bytes for the watches of one group on a node. Each counts with its request and 1 KiB, so about 110,000 fit.
 * Further ones poll.
 */
const MAX_BYTES = 128 * 1024 * 1024;
const WATCH_BYTES = 1024;

/** See `Requests.query`. */
export type RunQuery = (payload: Uint8Array, timeLeft?: () => number, reads?: ReadSet) => MaybePromise<Uint8Array>;

export interface Watcher {
  /** Gets a result, whose bytes are shared with other watchers. */
  result(value: Uint8Array, index: number): void;
  /** The watch has ended. `isNodeError` means that this node can serve no watch now. */
  failed(error: unknown, isNodeError: boolean): void;
}

/** What all equal watches share. */
interface SharedQuery {
  readonly key: string;
  readonly name: string;
  readonly request: Uint8Array;
  /**
   * The number of the first run whose result a watcher may get: infinite until a linearizable read has admitted it,
   * and 0 once it has a result.
   */
  readonly watchers: Map<Watcher, number>;
  /** The number of runs that have started. */
  runs: number;
  result?: Uint8Array;
  /** Whether the result may change with time alone. True during a run, so that a new watcher waits for the next. */
  isTimed: boolean;
  /** When the query runs again without a change. During a run: when that times out. */
  dueAt: number;
}

export function missedChange(query: string): string {
  return (
    `the result of the watched query ${query} has changed, although nothing that it had read has: ` +
    "let it use only the state, its input and its context's now"
  );
}

/** The watched queries of one replica. Each runs again if something that it has read changes. */
export class LiveQueries {
  readonly #machine: ReplicatedState;
  readonly #runQuery: RunQuery;
  readonly #log: (line: string) => void;
  readonly #dependencies: Dependencies<SharedQuery>;
  /** The queries by request, in the order of their last runs. */
  readonly #queries = new Map<string, SharedQuery>();
  readonly #due = new Map<SharedQuery, 'change' | 'audit'>();
  readonly #running = new Set<SharedQuery>();
  /** The names of queries that have failed an audit. They count as timed. */
  readonly #impure = new Set<string>();
  /** Watchers that wait for the next linearizable read to start. */
  readonly #joining = new Map<Watcher, SharedQuery>();
  #attached: AppHost | undefined;
  #bytes = 0;
  /** Counts the calls of `changed`. */
  #changes = 0;
  #isAllChanged = false;
  #isConfirming = false;
  #isScheduled = false;
  #ticker: { cancel(): void } | undefined;
  #confirmedAt = -Infinity;
  #ranAt = -Infinity;
  #pausedUntil = -Infinity;

  constructor(machine: ReplicatedState, runQuery: RunQuery, log: (line: string) => void) {
    this.#machine = machine;
    this.#runQuery = runQuery;
    this.#log = log;
    this.#dependencies = new Dependencies(machine);
  }

  /** The attached host. `watch` has checked that it can read the state. */
  get #host(): Required<AppHost> {
    return this.#attached as Required<AppHost>;
  }

  attach(host: AppHost): void {
    const { signal } = host;
    this.#attached = host;
    onAbort(signal, () => this.#failAll(signal.reason));
  }

  /**
   * Starts a watch. Its first result is linearizable, so a client never gets an older one, even if it switches nodes.
   * Returns the function that releases the watch. Call it once, also after a failure.
   * @throws {RaftError}
   */
  watch(request: Uint8Array, watcher: Watcher): () => void {
    if (this.#attached?.readState === undefined)
      throw new UnavailableError('the app has not started on this node', 'not_applied');
    const bytes = request.length + WATCH_BYTES;
    if (this.#bytes + bytes > MAX_BYTES) throw new OverloadedError('this node has too many watches');
    const { name } = decodeRequest(request, ['query']).header;
    const key = textOf(request);
    let query = this.#queries.get(key);
    // A view of the request would keep the transport's buffer alive.
    query ??= { key, name, request: new Uint8Array(request), watchers: new Map(), runs: 0, isTimed: true, dueAt: 0 };
    const { watchers } = query;
    this.#queries.set(key, query);
    this.#bytes += bytes;
    watchers.set(watcher, Infinity);
    this.#joining.set(watcher, query);
    this.#ticker ??= this.#host.clock.setTimer(TICK, () => this.#tick());
    void this.#confirm();
    // The query stays until the next tick, because a client reopens a watch to confirm its result.
    return () => {
      this.#bytes -= bytes;
      watchers.delete(watcher);
      this.#joining.delete(watcher);
    };
  }

  /** Call when the state may have changed. A database does not report its changed rows. */
  changed(isAllChanged = this.#machine.usesEngine): void {
    if (this.#queries.size === 0) return;
    this.#changes++;
    this.#isAllChanged ||= isAllChanged;
    this.#schedule();
  }

  #tick(): void {
    const { clock } = this.#host;
    const now = clock.now();
    let audits = 0;
    for (const query of this.#queries.values()) {
      if (query.watchers.size === 0) this.#remove(query);
      else if (query.dueAt > now) continue;
      else if (this.#running.has(query))
        this.#fail(query, new DeadlineExceededError('not_applied', `the query ${query.name} has not ended in time`));
      else if (query.isTimed) this.#due.set(query, 'change');
      else if (audits++ < AUDITS_PER_TICK && !this.#due.has(query)) this.#due.set(query, 'audit');
    }
    this.#ticker = this.#queries.size === 0 ? undefined : clock.setTimer(TICK, () => this.#tick());
    if (this.#ticker !== undefined) void this.#confirm();
  }

  /** Admits new watchers by a linearizable read, which fails on a node that is cut off or has diverged. */
  async #confirm(): Promise<void> {
    if (this.#isConfirming) return;
    this.#isConfirming = true;
    try {
      do {
        const joining = [...this.#joining];
        this.#joining.clear();
        await this.#readLatest((index) => this.#update(index, joining));
      } while (this.#joining.size > 0);
    } catch (error) {
      this.#failAll(error);
    } finally {
      this.#isConfirming = false;
    }
  }

  /** Waits for an election, so that it does not move the watches of all nodes. */
  async #readLatest(read: (index: number) => void): Promise<void> {
    const { clock, signal } = this.#host;
    for (;;) {
      try {
        await this.#host.readState('linearizable', READ_TIMEOUT, read);
        this.#confirmedAt = clock.now();
        return;
      } catch (error) {
        if (!(error instanceof NotLeaderError) || clock.now() > this.#confirmedAt + READ_TIMEOUT) throw error;
        await waitFor(clock, ELECTION_POLL, signal);
      }
    }
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    const { clock } = this.#host;
    const update = (index: number): void => {
      this.#isScheduled = false;
      this.#update(index, []);
    };
    const read = (): void => {
      this.#host.readState('local', READ_TIMEOUT, update).catch((error: unknown) => {
        this.#isScheduled = false;
        this.#failAll(error);
      });
    };
    const delay = Math.max(this.#pausedUntil, this.#ranAt + MIN_INTERVAL) - clock.now();
    if (delay > 0) clock.setTimer(delay, read);
    else clock.defer(read);
  }

  /** Admits new watchers, and runs the due queries. Call it while the state is that of `index`. */
  #update(index: number, joining: readonly (readonly [Watcher, SharedQuery])[]): void {
    const { clock } = this.#host;
    const startedAt = clock.now();
    for (const query of this.#dependencies.takeChanged(this.#isAllChanged)) this.#due.set(query, 'change');
    this.#isAllChanged = false;
    for (const [watcher, query] of joining) if (query.watchers.has(watcher)) this.#admit(watcher, query, index);
    if (this.#due.size === 0) return;
    if (startedAt < this.#pausedUntil) {
      this.#schedule();
      return;
    }
    const isUnfinished = this.#runSlice(index, startedAt + SLICE);
    this.#ranAt = clock.now();
    this.#pausedUntil = this.#ranAt + PAUSE_FACTOR * (this.#ranAt - startedAt);
    if (isUnfinished) this.#schedule();
  }

  #admit(watcher: Watcher, query: SharedQuery, index: number): void {
    // The client may have a later result of a timed query already, or of one that reads outside the state.
    if (query.isTimed) this.#due.set(query, 'change');
    else if (!this.#due.has(query) && query.dueAt - AUDIT_INTERVAL + TICK < this.#host.clock.now())
      this.#due.set(query, 'audit');
    const result = this.#due.has(query) ? undefined : query.result;
    query.watchers.set(watcher, result === undefined ? query.runs + 1 : 0);
    if (result !== undefined) watcher.result(result, index);
  }

  /** Runs due queries until `end`. Returns whether that time has run out. */
  #runSlice(index: number, end: number): boolean {
    for (const [query, cause] of this.#due) {
      if (this.#running.size >= MAX_RUNNING) break;
      if (query.watchers.size === 0) this.#remove(query);
      else if (!this.#running.has(query)) {
        this.#run(query, index, cause === 'audit');
        if (this.#host.clock.now() >= end) return true;
      }
    }
    return false;
  }

  #run(query: SharedQuery, index: number, isAudit: boolean): void {
    const { clock } = this.#host;
    const { key, name, request } = query;
    const startedAt = clock.now();
    const reads = new ReadSet();
    const changes = this.#changes;
    const timeLeft = (): number => (this.#queries.get(key) === query ? startedAt + RUN_TIMEOUT - clock.now() : 0);
    const finish = (result: Uint8Array): void => {
      const isChanged = query.result === undefined || Buffer.compare(query.result, result) !== 0;
      // A worker thread may have read a later state.
      if (isAudit && isChanged && changes === this.#changes) this.#markImpure(name);
      query.isTimed = reads.usesNow || this.#impure.has(name);
      const idle = IDLE_FACTOR * (clock.now() - startedAt);
      query.dueAt = startedAt + Math.max(idle, query.isTimed ? 0 : AUDIT_INTERVAL);
      publish(query, result, index, isChanged);
    };
    this.#remove(query);
    this.#queries.set(key, query);
    query.runs++;
    query.isTimed = true;
    try {
      const result = this.#runQuery(request, timeLeft, reads);
      this.#dependencies.set(query, reads);
      if (result instanceof Promise) void this.#await(query, result.then(finish));
      else finish(result);
    } catch (error) {
      this.#fail(query, error);
    }
  }

  async #await(query: SharedQuery, run: Promise<void>): Promise<void> {
    query.dueAt = this.#host.clock.now() + RUN_TIMEOUT;
    this.#running.add(query);
    await run.catch((error: unknown) => this.#fail(query, error));
    this.#running.delete(query);
    if (this.#due.size > 0) this.#schedule();
  }

  #markImpure(name: string): void {
    this.#impure.add(name);
    for (const query of this.#queries.values()) if (query.name === name) this.#due.set(query, 'change');
    this.#log(`${missedChange(name)}. From now on it runs each second`);
  }

  #remove(query: SharedQuery): void {
    if (this.#queries.get(query.key) === query) this.#queries.delete(query.key);
    this.#due.delete(query);
    this.#running.delete(query);
    this.#dependencies.delete(query);
  }

  #fail(query: SharedQuery, error: unknown, isNodeError = false): void {
    this.#remove(query);
    // The error is from a state that may be too old for a new watcher, which therefore has to try again.
    const retry = isNodeError ? error : new UnavailableError('an earlier run of the query has failed', 'not_applied');
    for (const [watcher, firstRun] of query.watchers)
      watcher.failed(firstRun > query.runs ? retry : error, isNodeError);
    query.watchers.clear();
  }

  #failAll(error: unknown): void {
    for (const query of this.#queries.values()) this.#fail(query, error, true);
    this.#joining.clear();
    this.#ticker?.cancel();
    this.#ticker = undefined;
  }
}

function publish(query: SharedQuery, result: Uint8Array, index: number, isChanged: boolean): void {
  query.result = result;
  for (const [watcher, firstRun] of query.watchers) {
    if (firstRun > query.runs || (firstRun === 0 && !isChanged)) continue;
    query.watchers.set(watcher, 0);
    watcher.result(result, index);
  }
}
