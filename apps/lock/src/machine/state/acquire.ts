import type { Acquire, AcquireSeparately, Want } from '../model/commands.js';
import { sizeOf } from '../model/check.js';
import type { RequestId, Token } from '../model/ids.js';
import { MAX_STAKE_REQUESTS } from '../model/quotas.js';
import type { AcquireResult, Granted, Queued, Refusal } from '../model/results.js';
import { addHold, isFree, newStake, settleObject } from './grants.js';
import { type Claim, type LockObject, type Session, sizeOfObject, type Stake } from './records.js';
import { exceeded, Step } from './step.js';
import type { Store } from './store.js';

export type AnyAcquire = Acquire | AcquireSeparately;

export function acquire(step: Step, command: AnyAcquire): AcquireResult {
  const session = step.touchSession(command.session, command.floor);
  if (session === undefined) return { type: 'sessionGone' };
  const claim = step.store.claim(session, command.request);
  if (claim !== undefined) return retryResult(step, session, command, claim);
  if (command.request < session.floor) return { type: 'ended', how: 'forgotten', token: 0 };
  const quotaError = step.checkRequestQuota(session);
  if (quotaError !== undefined) return quotaError;
  const result = decide(step, session, command);
  if (result.type !== 'granted' && result.type !== 'queued') step.settle(session.id, command.request, result);
  return result;
}

/** The result that `acquire` would return for a retry, or undefined if the request is unknown. Read-only. */
export function decided(store: Store, command: AnyAcquire): AcquireResult | undefined {
  const session = store.session(command.session);
  const claim = session === undefined ? undefined : store.claim(session, command.request);
  if (session === undefined || claim === undefined) return undefined;
  return retryResult(new Step(store, 0, 0), session, command, claim);
}

/** The current outcome of a retried request. */
function retryResult(step: Step, session: Session, command: AnyAcquire, claim: Claim): AcquireResult {
  // A stored result of another command type means that the request id was reused.
  if (claim.type === 'settled') return isAcquireResult(claim.result) ? claim.result : { type: 'reused' };
  const stake = step.stakeOf(claim);
  const isSame =
    stake.object === step.objectOf(session, command.name).key &&
    stake.requests.includes(command.request) &&
    covers(stake.want, command.want);
  return isSame ? stateOf(step, stake) : { type: 'reused' };
}

function isAcquireResult(result: { readonly type: string }): result is AcquireResult {
  return result.type !== 'notHeld';
}

/**
 * Whether a stake with `existing` satisfies a request for `wanted` on the same object. Candidate values are not
 * compared, because a later request with another value may have joined the stake.
 */
function covers(existing: Want, wanted: Want): boolean {
  switch (wanted.kind) {
    case 'rwlock':
      return existing.kind === 'rwlock' && (existing.mode === 'write' || wanted.mode === 'read');
    case 'semaphore':
      return existing.kind === 'semaphore' && existing.weight === wanted.weight && existing.permits === wanted.permits;
    case 'barrier':
      return existing.kind === 'barrier' && existing.parties === wanted.parties;
    case 'mutex':
    case 'election':
      return existing.kind === wanted.kind;
  }
}

/** The current result of a stake's requests. */
export function stateOf(step: Step, stake: Stake): Granted | Queued {
  if (stake.token > 0) return { type: 'granted', token: stake.token as Token };
  return { type: 'queued', position: step.store.position(stake) };
}

function decide(step: Step, session: Session, command: AnyAcquire): Granted | Queued | Refusal {
  const { name, want, request, wait } = command;
  const { key, object } = step.objectOf(session, name);
  const quotas = step.store.quotasOf(step.store.namespace(session.namespace));
  if (want.kind === 'election' && want.value.length > quotas.valueBytes)
    return exceeded('valueBytes', quotas.valueBytes);
  if (object === undefined) return createAndAcquire(step, session, key, { name, want, request, wait });
  if (object.kind !== want.kind) return { type: 'kindMismatch', kind: object.kind };
  const mayResize = step.store.isUpgraded && want.kind === 'semaphore';
  if (object.size !== sizeOfObject(want) && !mayResize) return { type: 'sizeMismatch', size: object.size };
  const stake = command.type === 'acquire' ? existingStake(step, session, object) : undefined;
  return stake === undefined
    ? enter(step, session, key, object, { want, request, wait })
    : join(step, stake, { want, request, wait });
}

/** The session's existing stake in the object, which a new request shares. */
function existingStake({ store }: Step, session: Session, object: LockObject): Stake | undefined {
  if (object.kind === 'semaphore') return undefined;
  // A session that re-enters a barrier while leaving it joins the next round.
  return store.ofSession(session.no, object.no).find(({ leaves }) => leaves.length === 0);
}

type AcquireArgs = Pick<Acquire, 'want' | 'request' | 'wait'>;

function createAndAcquire(
  step: Step,
  session: Session,
  key: string,
  { name, ...args }: AcquireArgs & { readonly name: string },
): Granted | Queued | Refusal {
  const { store, index } = step;
  const { want, wait } = args;
  const namespace = store.namespace(session.namespace);
  const { nameBytes, objects, waiters } = store.quotasOf(namespace);
  if (sizeOf(name) > nameBytes) return exceeded('nameBytes', nameBytes);
  if (namespace.objects >= objects) return exceeded('objects', objects);
  const object: LockObject = {
    no: index,
    namespace: session.namespace,
    name,
    kind: want.kind,
    size: sizeOfObject(want),
    holds: 0,
    used: 0,
    waiters: 0,
    leaving: 0,
  };
  const isGranted = isFree(object, want);
  if (!isGranted && !wait) return { type: 'busy' };
  if (!isGranted && namespace.waiters >= waiters) return exceeded('waiters', waiters);
  store.addObject(key, object);
  return enter(step, session, key, object, args);
}

function enter(
  step: Step,
  session: Session,
  key: string,
  object: LockObject,
  { want, request, wait }: AcquireArgs,
): Granted | Queued | Refusal {
  const { store, index } = step;
  if (!isFree(object, want)) {
    if (!wait) return { type: 'busy' };
    const namespace = store.namespace(session.namespace);
    const { waiters } = store.quotasOf(namespace);
    if (namespace.waiters >= waiters) return exceeded('waiters', waiters);
  }
  const { id, no: sessionNo } = session;
  const stake = newStake({
    no: index,
    object: key,
    objectNo: object.no,
    session: id,
    sessionNo,
    want,
    requests: [request],
  });
  store.putClaim(id, request, { type: 'live', stake: stake.no });
  if (want.kind !== 'barrier' && isFree(object, want)) addHold(step, stake);
  else {
    store.addStake(stake);
    settleObject(step, key);
  }
  return stateOf(step, store.stake(stake.no) ?? stake);
}

/** Adds the request to the session's existing hold or queue position. */
function join(step: Step, stake: Stake, { want, request, wait }: AcquireArgs): Granted | Queued | Refusal {
  if (!covers(stake.want, want)) return { type: 'upgradeRefused' };
  if (stake.token === 0 && !wait) return { type: 'busy' };
  if (stake.requests.length >= MAX_STAKE_REQUESTS) return exceeded('stakeRequests', MAX_STAKE_REQUESTS);
  addRequest(step, stake, request);
  if (stake.token > 0)
    step.events.push({ type: 'granted', token: stake.token as Token, ...step.describe(stake, [request]) });
  return stateOf(step, stake);
}

function addRequest(step: Step, stake: Stake, request: RequestId): void {
  step.store.putStake({ ...stake, requests: [...stake.requests, request] });
  step.store.putClaim(stake.session, request, { type: 'live', stake: stake.no });
}
