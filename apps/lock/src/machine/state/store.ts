import { newTree, rank, type Tree } from '@lolraft/app/parts';
import { invariant } from '@lolraft/raft-core/internal';
import type { RequestId, SessionId } from '../model/ids.js';
import { DEFAULT_QUOTAS, FORMER_QUOTAS, type Quotas } from '../model/quotas.js';
import { compareCompositeKeys, compareStrings, LAST, type CompositeKey, objectKey } from './keys.js';
import type { TokenSkip } from '@lolraft/raft-core/internal';
import {
  type Claim,
  type LockObject,
  type Namespace,
  type Session,
  sizeOfObject,
  type Stake,
  weightOf,
} from './records.js';

/** The trees of a state: primary records, then indexes derived from them. */
export interface Trees {
  readonly namespaces: Tree<string, Namespace>;
  readonly sessions: Tree<string, Session>;
  /** Objects by `objectKey`. */
  readonly objects: Tree<string, LockObject>;
  readonly stakes: Tree<number, Stake>;
  /** Claims by session and request. */
  readonly claims: Tree<CompositeKey, Claim>;
  /** The deadlines of idle sessions on the lease clock, in milliseconds. */
  readonly checkpoints: Tree<string, number>;
  // ---- indexes ----
  /** Sessions by namespace and id: `objectKey` of the two. */
  readonly members: Tree<string, SessionId>;
  /** Waiting stakes, by object and stake number. */
  readonly waiting: Tree<CompositeKey, true>;
  /** Granted stakes, by object, token and stake number. */
  readonly held: Tree<CompositeKey, true>;
  /** Stakes by session, object, token and number. */
  readonly ofSession: Tree<CompositeKey, true>;
}

function emptyTrees(): Trees {
  return {
    namespaces: newTree(compareStrings),
    sessions: newTree(compareStrings),
    objects: newTree(compareStrings),
    stakes: newTree((a: number, b: number) => a - b),
    claims: newTree(compareCompositeKeys),
    checkpoints: newTree(compareStrings),
    members: newTree(compareStrings),
    waiting: newTree(compareCompositeKeys),
    held: newTree(compareCompositeKeys),
    ofSession: newTree(compareCompositeKeys),
  };
}

/**
 * The replicated records of sessions and locks, with their indexes. Keeps trees and counts consistent, and contains no
 * locking rules. Each change costs a bounded number of tree operations.
 */
export class Store {
  /** Callers only read the trees. Changes go through the methods. */
  readonly trees: Trees;
  /** Whether tokens are above log indexes, as they are after a forced recovery. */
  isRecovered = false;
  /** The token skip and the last token. Undefined until a restore or recovery has taken the tokens from the clock. */
  tokens: TokenSkip | undefined;
  /**
   * Whether the rules of cluster version 11 are in force: a session may have more requests by default, and a request
   * with another size of a semaphore waits.
   */
  isUpgraded = false;
  #clock: number;

  private constructor(trees: Trees, clock: number) {
    this.trees = trees;
    this.#clock = clock;
  }

  static empty(): Store {
    return new Store(emptyTrees(), 0);
  }

  /** Returns an independent copy in constant time. */
  clone(): Store {
    const { trees } = this;
    const clones = {
      namespaces: trees.namespaces.clone(),
      sessions: trees.sessions.clone(),
      objects: trees.objects.clone(),
      stakes: trees.stakes.clone(),
      claims: trees.claims.clone(),
      checkpoints: trees.checkpoints.clone(),
      members: trees.members.clone(),
      waiting: trees.waiting.clone(),
      held: trees.held.clone(),
      ofSession: trees.ofSession.clone(),
    };
    const copy = new Store(clones, this.#clock);
    copy.isRecovered = this.isRecovered;
    copy.tokens = this.tokens;
    copy.isUpgraded = this.isUpgraded;
    return copy;
  }

  // ---- namespaces ----

  namespace(name: string): Namespace {
    return (
      this.trees.namespaces.get(name) ?? { name, quotas: undefined, sessions: 0, objects: 0, waiters: 0, requests: 0 }
    );
  }

  quotasOf({ quotas }: Namespace): Quotas {
    return quotas ?? (this.isUpgraded ? DEFAULT_QUOTAS : FORMER_QUOTAS);
  }

  putNamespace(namespace: Namespace): void {
    if (namespace.sessions === 0 && namespace.quotas === undefined) this.trees.namespaces.delete(namespace.name);
    else this.trees.namespaces.set(namespace.name, namespace);
  }

  #count(name: string, what: 'sessions' | 'objects' | 'waiters' | 'requests', change: 1 | -1): void {
    const namespace = this.namespace(name);
    this.putNamespace({ ...namespace, [what]: namespace[what] + change });
  }

  // ---- sessions ----

  session(id: SessionId): Session | undefined {
    return this.trees.sessions.get(id);
  }

  addSession(session: Session): void {
    this.trees.sessions.set(session.id, session);
    this.trees.members.set(objectKey(session.namespace, session.id), session.id);
    this.#count(session.namespace, 'sessions', 1);
  }

  /** Replaces the record of an existing session. */
  putSession(session: Session): void {
    this.trees.sessions.set(session.id, session);
  }

  /** Removes a session with its claims and its checkpoint. The caller must remove the session's stakes first. */
  removeSession(session: Session): void {
    const claims = this.trees.claims.getRange([session.no, 0], [session.no, LAST], true);
    for (const [key] of claims) {
      this.trees.claims.delete(key);
      this.#count(session.namespace, 'requests', -1);
    }
    this.trees.sessions.delete(session.id);
    this.clearCheckpoint(session.id);
    this.trees.members.delete(objectKey(session.namespace, session.id));
    this.#count(session.namespace, 'sessions', -1);
  }

  // ---- checkpoints ----

  /** The lease clock, in milliseconds. It is 0 without checkpoints, so that such a state has nothing to store. */
  get clock(): number {
    return this.trees.checkpoints.size === 0 ? 0 : this.#clock;
  }

  set clock(value: number) {
    this.#clock = value;
  }

  setCheckpoint(id: SessionId, deadline: number): void {
    this.trees.checkpoints.set(id, deadline);
  }

  clearCheckpoint(id: SessionId): void {
    if (this.trees.checkpoints.size > 0) this.trees.checkpoints.delete(id);
  }

  // ---- claims ----

  claim(session: Session, request: RequestId): Claim | undefined {
    return this.trees.claims.get([session.no, request]);
  }

  putClaim(id: SessionId, request: RequestId, claim: Claim): void {
    const session = this.#requireSession(id);
    const key = [session.no, request];
    if (!this.trees.claims.has(key)) {
      this.putSession({ ...session, requests: session.requests + 1 });
      this.#count(session.namespace, 'requests', 1);
    }
    this.trees.claims.set(key, claim);
  }

  removeClaim(id: SessionId, request: RequestId): void {
    const session = this.#requireSession(id);
    if (!this.trees.claims.delete([session.no, request])) return;
    this.putSession({ ...session, requests: session.requests - 1 });
    this.#count(session.namespace, 'requests', -1);
  }

  /** Removes the settled claims from `from` (inclusive) to `to` (exclusive). */
  forgetSettled(id: SessionId, from: number, to: number): void {
    const { no } = this.#requireSession(id);
    for (const [[, request], claim] of this.trees.claims.getRange([no, from], [no, to], false))
      if (claim.type === 'settled') this.removeClaim(id, request as RequestId);
  }

  #requireSession(id: SessionId): Session {
    const session = this.session(id);
    invariant(session !== undefined, () => `session ${id} is there`);
    return session;
  }

  // ---- objects ----

  object(key: string): LockObject | undefined {
    return this.trees.objects.get(key);
  }

  addObject(key: string, object: LockObject): void {
    this.trees.objects.set(key, object);
    this.#count(object.namespace, 'objects', 1);
  }

  /** Removes an object, which must have no holders or waiters. */
  removeObject(key: string, object: LockObject): void {
    this.trees.objects.delete(key);
    this.#count(object.namespace, 'objects', -1);
  }

  #change(key: string, change: (object: LockObject) => Partial<LockObject>): void {
    const object = this.object(key);
    invariant(object !== undefined, () => `object ${key} is there`);
    this.trees.objects.set(key, { ...object, ...change(object) });
  }

  // ---- stakes ----

  stake(no: number): Stake | undefined {
    return this.trees.stakes.get(no);
  }

  /** Adds a stake to the queue, or to the holders if it has a token. */
  addStake(stake: Stake): void {
    const { no, object, objectNo, sessionNo, token, want } = stake;
    this.trees.stakes.set(no, stake);
    this.trees.ofSession.set([sessionNo, objectNo, token, no], true);
    if (token === 0) {
      this.trees.waiting.set([objectNo, no], true);
      this.#change(object, ({ waiters }) => ({ waiters: waiters + 1 }));
      this.#countWaiter(object, 1);
    } else {
      this.trees.held.set([objectNo, token, no], true);
      this.#change(object, ({ holds, used, leaving }) => ({
        size: sizeOfObject(want),
        holds: holds + 1,
        used: used + weightOf(want),
        leaving: leaving + (stake.leaves.length > 0 ? 1 : 0),
      }));
    }
  }

  /** Removes a stake, but keeps the claims of its requests. */
  removeStake(stake: Stake): void {
    const { no, object, objectNo, sessionNo, token, want } = stake;
    this.trees.stakes.delete(no);
    this.trees.ofSession.delete([sessionNo, objectNo, token, no]);
    if (token === 0) {
      this.trees.waiting.delete([objectNo, no]);
      this.#change(object, ({ waiters }) => ({ waiters: waiters - 1 }));
      this.#countWaiter(object, -1);
    } else {
      this.trees.held.delete([objectNo, token, no]);
      this.#change(object, ({ holds, used, leaving }) => ({
        holds: holds - 1,
        used: used - weightOf(want),
        leaving: leaving - (stake.leaves.length > 0 ? 1 : 0),
      }));
    }
  }

  /** Replaces the stake with the same number. Only its requests, leaves and value may differ. */
  putStake(stake: Stake): void {
    const before = this.stake(stake.no);
    invariant(before?.token === stake.token, () => `stake ${stake.no} stays where it is`);
    this.trees.stakes.set(stake.no, stake);
    const leaving = Number(stake.leaves.length > 0) - Number(before.leaves.length > 0);
    if (leaving !== 0) this.#change(stake.object, (object) => ({ leaving: object.leaving + leaving }));
  }

  #countWaiter(key: string, change: 1 | -1): void {
    const object = this.object(key);
    if (object !== undefined) this.#count(object.namespace, 'waiters', change);
  }

  /** The stake that is granted next. */
  firstWaiting(objectNo: number): Stake | undefined {
    const key = this.trees.waiting.nextHigherKey([objectNo, 0]);
    return key?.[0] === objectNo ? this.stake(key[1] as number) : undefined;
  }

  /** The stake's 1-based position in its queue. */
  position({ objectNo, no }: Stake): number {
    const { waiting } = this.trees;
    return rank(waiting, [objectNo, no], compareCompositeKeys) - rank(waiting, [objectNo, 0], compareCompositeKeys) + 1;
  }

  /** Up to `limit` holders with `token`, or with any token if it is undefined. */
  holders(objectNo: number, token: number | undefined, limit = LAST): Stake[] {
    const from = [objectNo, token ?? 0, 0];
    const to = [objectNo, token ?? LAST, LAST];
    return this.#stakes(this.trees.held.getRange(from, to, true, limit), limit);
  }

  waiters(objectNo: number, limit = LAST): Stake[] {
    return this.#stakes(this.trees.waiting.getRange([objectNo, 0], [objectNo, LAST], true, limit), limit);
  }

  /** A session's stakes in an object, waiters first. Filtered by `token`, if defined. */
  ofSession(sessionNo: number, objectNo: number, token?: number): Stake[] {
    const from = [sessionNo, objectNo, token ?? 0, 0];
    const to = [sessionNo, objectNo, token ?? LAST, LAST];
    return this.#stakes(this.trees.ofSession.getRange(from, to, true));
  }

  /** All stakes of a session. */
  allOfSession(sessionNo: number): Stake[] {
    const range = this.trees.ofSession.getRange([sessionNo, 0, 0, 0], [sessionNo, LAST, LAST, LAST], true);
    return this.#stakes(range);
  }

  #stakes(entries: readonly [CompositeKey, true][], limit = LAST): Stake[] {
    // `getRange` may return one more entry than its limit.
    return entries.slice(0, limit).map(([key]) => {
      const stake = this.stake(key.at(-1) as number);
      invariant(stake !== undefined, () => `stake ${key.join('/')} is there`);
      return stake;
    });
  }
}
