// What the leader keeps for the method Poll. The rules:
//
// 1. From a session's first poll on, the leader records each grant of a request that had to wait, and each broken hold.
// 2. A response has all those changes after the index that the poll names. If this node lacks any, it says `skipped`.
// 3. A change is kept until a poll names its index, so a lost response loses nothing.
import type { proto } from '@lolraft/lock-client';
import { AbortedError, type Clock } from '@lolraft/raft-core';
import { onAbort } from '@lolraft/raft-core/internal';
import { type LockApp, type LockEvent, MAX_QUOTAS, type RequestId, type SessionId } from '../../machine/index.js';
import type { LockFeed } from '../feed.js';
import { rejectionError } from '../messages/errors.js';
import type { Tally } from '../metrics/tally.js';

/** The maximum number of changes that are kept for a session whose client has stopped polling. */
const MAX_CHANGES = MAX_QUOTAS.sessionRequests;

interface Change {
  readonly index: number;
  readonly request: RequestId;
  /** The token of the grant, or 0 for a broken hold. */
  readonly token: number;
}

interface Records {
  /** `changes` has all changes after this index. Undefined before the first poll, and after a change was dropped. */
  from: number | undefined;
  changes: Change[];
  /** When each queued request was first submitted to this node. */
  readonly queuedAt: Map<RequestId, number>;
  /** Wakes or fails each open poll. */
  readonly polls: Set<(error?: Error) => void>;
}

interface Deps {
  readonly clock: Clock;
  readonly app: Pick<LockApp, 'store'>;
  readonly feed: LockFeed;
  readonly tally: Tally;
}

export class SessionChanges {
  readonly #deps: Deps;
  readonly #sessions = new Map<SessionId, Records>();

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  /** The number of queued requests. */
  get waiting(): number {
    let count = 0;
    for (const { queuedAt } of this.#sessions.values()) count += queuedAt.size;
    return count;
  }

  #recordsOf(session: SessionId): Records {
    let records = this.#sessions.get(session);
    if (records === undefined)
      this.#sessions.set(session, (records = { from: undefined, changes: [], queuedAt: new Map(), polls: new Set() }));
    return records;
  }

  /** Begins to measure a wait, unless a later command has ended it already. */
  queued(session: SessionId, request: RequestId): void {
    if (this.#stakeOf(session, request)?.token !== 0) return;
    const { queuedAt } = this.#recordsOf(session);
    if (!queuedAt.has(request)) queuedAt.set(request, this.#deps.clock.now());
  }

  #stakeOf(id: SessionId, request: RequestId): ReturnType<LockApp['store']['stake']> {
    const { store } = this.#deps.app;
    const session = store.session(id);
    const claim = session && store.claim(session, request);
    return claim?.type === 'live' ? store.stake(claim.stake) : undefined;
  }

  /** Serves a poll. Call it right after checking that this node leads, and has the session. @throws {RaftError} */
  async poll(session: SessionId, after: number, signal: AbortSignal): Promise<proto.PollResponse.$Properties> {
    const records = this.#recordsOf(session);
    if (records.from !== undefined && after >= records.from) {
      records.from = after;
      records.changes = records.changes.filter(({ index }) => index > after);
      if (records.changes.length === 0) await woken(records, signal);
    }
    if (records.from !== undefined && after >= records.from)
      return { index: records.changes.at(-1)?.index ?? after, changes: [...records.changes] };
    // The next poll may name any index from this one on.
    records.from ??= Math.max(1, this.#deps.feed.index);
    return { index: records.from, skipped: true };
  }

  /** Handles the events of a command that this node has applied. */
  applied(index: number, events: readonly LockEvent[]): void {
    if (this.#sessions.size === 0) return;
    for (const event of events) {
      if (event.type === 'reset') for (const records of this.#sessions.values()) skip(records);
      const records = 'session' in event ? this.#sessions.get(event.session) : undefined;
      if (records === undefined) continue;
      if (event.type === 'sessionEnded') this.#end(event.session, () => rejectionError({ type: 'sessionGone' }));
      else if ('requests' in event) for (const request of event.requests) this.#record(records, index, event, request);
    }
  }

  #record(records: Records, index: number, event: LockEvent & { requests: unknown }, request: RequestId): void {
    const { clock, tally } = this.#deps;
    const queuedAt = records.queuedAt.get(request);
    records.queuedAt.delete(request);
    if (event.type === 'granted' && queuedAt !== undefined) tally.waits.observe((clock.now() - queuedAt) / 1_000);
    // A stake has the number of the command that has created it.
    if (event.type === 'granted' && this.#stakeOf(event.session, request)?.no !== index)
      add(records, { index, request, token: event.token });
    if (event.type === 'released' && event.cause === 'broken') add(records, { index, request, token: 0 });
  }

  #end(session: SessionId, error: () => Error): void {
    for (const fail of this.#sessions.get(session)?.polls ?? []) fail(error());
    this.#sessions.delete(session);
  }

  /** Fails all polls, on loss of leadership or on close. */
  failAll(error: () => Error): void {
    for (const session of this.#sessions.keys()) this.#end(session, error);
  }
}

function add(records: Records, change: Change): void {
  if (records.from === undefined) return;
  if (records.changes.push(change) > MAX_CHANGES) skip(records);
  else for (const wake of records.polls) wake();
}

function skip(records: Records): void {
  records.from = undefined;
  records.changes = [];
  for (const wake of records.polls) wake();
}

function woken({ polls }: Records, signal: AbortSignal): Promise<void> {
  if (signal.aborted) return Promise.reject(new AbortedError('not_applied', signal.reason));
  return new Promise((resolve, reject) => {
    const end = (error?: Error): void => {
      polls.delete(end);
      stopListening();
      if (error === undefined) resolve();
      else reject(error);
    };
    polls.add(end);
    const stopListening = onAbort(signal, () => end(new AbortedError('not_applied', signal.reason)));
  });
}
