import type { LockEvent } from '../model/events.js';
import type { RequestId, SessionId } from '../model/ids.js';
import type { QuotaExceeded, Result } from '../model/results.js';
import { objectKey } from './keys.js';
import type { Claim, LockObject, Session, Stake } from './records.js';
import type { Store } from './store.js';

/** The context for applying one command. */
export class Step {
  readonly store: Store;
  /** The number of the command (see `takeToken`): the token of every grant that it makes. */
  readonly index: number;
  /** The term of the command's log entry. */
  readonly term: number;
  readonly events: LockEvent[] = [];

  constructor(store: Store, index: number, term: number) {
    this.store = store;
    this.index = index;
    this.term = term;
  }

  /** Renews and returns the session that sent this command, and raises its floor. Undefined if the session is gone. */
  touchSession(id: SessionId, floor: number): Session | undefined {
    const session = this.store.session(id);
    if (session === undefined) return undefined;
    this.store.putSession({ ...session, epoch: this.index, floor: Math.max(session.floor, floor) });
    this.store.clearCheckpoint(id);
    if (floor > session.floor) this.store.forgetSettled(id, session.floor, floor);
    return this.store.session(id);
  }

  objectOf(session: Session, name: string): { key: string; object: LockObject | undefined } {
    const key = objectKey(session.namespace, name);
    return { key, object: this.store.object(key) };
  }

  /** Stores a request's final result for as long as it may be retried. */
  settle(id: SessionId, request: RequestId, result: Result): void {
    const session = this.store.session(id);
    if (session === undefined) return;
    if (request < session.floor) this.store.removeClaim(id, request);
    else this.store.putClaim(id, request, { type: 'settled', result });
  }

  settleAll(stake: Stake, result: Result): void {
    for (const request of [...stake.requests, ...stake.leaves]) this.settle(stake.session, request, result);
  }

  /** The stake that a live claim refers to. */
  stakeOf(claim: Claim & { readonly type: 'live' }): Stake {
    const stake = this.store.stake(claim.stake);
    if (stake === undefined) throw new Error(`stake ${claim.stake} of a claim is not there`);
    return stake;
  }

  /** The fields that identify a stake in an event. */
  describe(stake: Stake, requests: readonly RequestId[] = stake.requests) {
    const [namespace, name] = splitKey(stake.object);
    return { namespace, name, kind: stake.want.kind, session: stake.session, requests };
  }

  /** Returns the quota that one more request record would exceed, if any. */
  checkRequestQuota(session: Session): QuotaExceeded | undefined {
    const namespace = this.store.namespace(session.namespace);
    const { sessionRequests, requests } = this.store.quotasOf(namespace);
    if (session.requests >= sessionRequests) return exceeded('sessionRequests', sessionRequests);
    return namespace.requests >= requests ? exceeded('requests', requests) : undefined;
  }
}

export function splitKey(key: string): [namespace: string, name: string] {
  const slash = key.indexOf('/');
  return [key.slice(0, slash), key.slice(slash + 1)];
}

export function exceeded(which: QuotaExceeded['which'], limit: number): QuotaExceeded {
  return { type: 'quotaExceeded', which, limit };
}
