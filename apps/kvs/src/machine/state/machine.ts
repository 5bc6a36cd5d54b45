import { complete, WorkBudget, type Stepwise } from '@lolraft/app/parts';
import {
  type Command,
  type GuardedRequest,
  type LeaseExpireRequest,
  type LeaseGrantRequest,
  MAX_GUARDS,
  type PutRequest,
  type Query,
  type Result,
} from '@lolraft/kvs-client';
import type { Failure, Response } from '@lolraft/kvs-client/internal';
import { ResponseKeys } from './response-keys.js';
import { applyCheckpoints } from '../leases/apply-checkpoints.js';
import { findFault, writes } from './check.js';
import { boundsOf } from '../tree/keys.js';
import { readKey, readRange } from './read-range.js';
import { Refusal } from './refusal.js';
import type { Store } from './store.js';
import { noLease, putKey, Transaction } from './transaction.js';
import { readLease, readLeases } from '../leases/read-leases.js';
import { ResponseLostError } from '../values/salvage.js';

/** The position of a command in the log. */
export interface EntryPosition {
  readonly index: number;
  readonly term: number;
}

/**
 * Applies a command atomically and deterministically. A rejected command changes nothing, and its result is a failure.
 * @throws {ResponseLostError} after the command was applied.
 * @throws as `Segment.read`; nothing has changed then.
 */
export function execute(store: Store, command: Command, position: EntryPosition = { index: 1, term: 1 }): Response {
  const budget = new WorkBudget();
  const response = complete(executeInSteps(store, command, position, budget));
  complete(store.tidy(budget));
  return response;
}

/** Like `execute`, but in steps. The store must not be read until the last step and `Store.tidy` are done. */
export function* executeInSteps(
  store: Store,
  command: Command,
  position: EntryPosition,
  budget: WorkBudget,
): Stepwise<Response> {
  if (command.type === 'put') return executePut(store, command);
  const fault = findFault(command);
  const keys = new ResponseKeys();
  const result = fault === undefined ? yield* attempt(perform(store, command, position, keys, budget)) : invalid(fault);
  return commandResponse(store, result, keys);
}

function commandResponse({ revision }: Store, result: Result | Failure, keys: ResponseKeys): Response {
  if (keys.damage !== undefined && result.type !== 'failure') throw new ResponseLostError();
  return { revision, result };
}

/** Applies a put without steps. Most commands are puts, and they are quick however large the store is. */
export function executePut(store: Store, request: PutRequest): Response {
  const fault = findFault(request);
  const keys = new ResponseKeys();
  return commandResponse(store, fault === undefined ? tryPut(store, request, keys) : invalid(fault), keys);
}

function tryPut(store: Store, request: PutRequest, keys: ResponseKeys): Result | Failure {
  try {
    return put(store, request, keys);
  } catch (error) {
    return failureOf(error);
  }
}

/** @throws {Refusal} before it changes anything. */
function put(store: Store, request: PutRequest, keys: ResponseKeys): Result {
  const result = putKey(store, request, keys);
  store.commit();
  return result;
}

/** Runs a query. @throws only as `Segment.read`. */
export function runQuery(store: Store, query: Query): Response {
  return complete(runQueryInSteps(store, query, new WorkBudget()));
}

/**
 * The fast path for a read of one key at the current revision; undefined for other queries. The response is valid
 * until the store changes.
 */
export function runKeyQuery(store: Store, query: Query): Response | undefined {
  if (query.type !== 'range' || findFault(query) !== undefined) return undefined;
  const result = readKey(store, query);
  return result && { revision: store.revision, result };
}

/** Runs a query in steps, between which the store must not change. */
export function* runQueryInSteps(store: Store, query: Query, budget: WorkBudget): Stepwise<Response> {
  const fault = findFault(query) ?? (query.type === 'txn' && writes(query) ? 'a query changes nothing' : undefined);
  const keys = new ResponseKeys();
  const result = fault === undefined ? yield* attempt(read(store, query, keys, budget)) : invalid(fault);
  if (keys.damage !== undefined) throw keys.damage;
  return { revision: store.revision, result };
}

function* perform(
  store: Store,
  command: Command,
  position: EntryPosition,
  keys: ResponseKeys,
  budget: WorkBudget,
): Stepwise<Result> {
  switch (command.type) {
    case 'put':
      return put(store, command, keys);
    case 'deleteRange':
      return yield* transaction(store, (txn) => txn.deleteRange(command), keys, budget);
    case 'txn':
      // The transaction may read the history.
      yield* store.tidy(budget);
      return yield* transaction(store, (txn) => txn.txn(command), keys, budget);
    case 'guarded':
      return yield* guarded(store, command, position, keys, budget);
    case 'compact':
      yield* store.tidy(budget);
      checkCompaction(store, command.revision);
      yield* store.compact(command.revision, budget);
      return { type: 'compact' };
    case 'setRetention':
      yield* store.tidy(budget);
      yield* store.setRetention({ revisions: command.revisions, bytes: command.bytes }, budget);
      return { type: 'setRetention' };
    case 'leaseGrant':
      yield* grant(store, command, position, budget);
      return { type: 'leaseGrant' };
    case 'leaseRevoke':
      if (!store.leases.has(command.id)) throw noLease(command.id);
      return { type: 'leaseRevoke', deleted: yield* store.endLease(command.id, budget) };
    case 'leaseExpire':
      return { type: 'leaseExpire', expired: yield* expire(store, command, position, budget) };
    case 'leaseCheckpoint':
      applyCheckpoints(store.leases, command, position.term);
      return { type: 'leaseCheckpoint' };
  }
}

/** Grants a lease. A native id names one lease for as long as the history can show an alias of it. @throws {Refusal} */
function* grant(store: Store, request: LeaseGrantRequest, position: EntryPosition, budget: WorkBudget): Stepwise<void> {
  const { id, ttl } = request;
  const { leases } = store;
  const alias = request.alias === undefined ? undefined : BigInt(request.alias);
  // Whether the alias of an ended lease is still there must not depend on how the commands were batched.
  if (leases.aliases.get(id) !== undefined) yield* store.tidy(budget);
  const known = leases.aliases.get(id);
  if (known !== alias && (known !== undefined || leases.has(id)))
    throw new Refusal(
      'INVALID',
      `the lease id ${alias ?? id} collides with the id of another lease: use a different id`,
    );
  if (leases.has(id)) throw new Refusal('LEASE_EXISTS', `there is a lease ${id} already`);
  store.grantLease(id, ttl, position.index);
  if (alias !== undefined) leases.aliases.add(id, alias);
}

/**
 * Ends expired leases. An expiry from another leader term does nothing: the leases may have been renewed since. The
 * epoch protects a new lease that has reused the id of an ended one.
 */
function* expire(
  store: Store,
  { term, leases }: LeaseExpireRequest,
  position: EntryPosition,
  budget: WorkBudget,
): Stepwise<number> {
  if (term !== position.term) return 0;
  let expired = 0;
  for (const { id, epoch } of leases) {
    if (store.leases.get(id)?.epoch !== epoch) continue;
    yield* store.endLease(id, budget);
    expired++;
  }
  return expired;
}

function* read(store: Store, query: Query, keys: ResponseKeys, budget: WorkBudget): Stepwise<Result> {
  switch (query.type) {
    case 'range':
      return yield* readRange(store, query, keys, budget);
    case 'txn':
      return yield* new Transaction(store, keys, budget).txn(query);
    case 'stats':
      return {
        type: 'stats',
        compactRevision: store.compactRevision,
        keys: query.part === undefined ? store.size : store.count(boundsOf(query.part)),
        bytes: store.bytes,
        historyChanges: store.history.size,
        historyBytes: store.history.bytes,
        retention: store.retention,
        leases: store.leases.size,
      };
    case 'lease':
      return readLease(store, query);
    case 'leases':
      return readLeases(store, query);
  }
}

function* transaction(
  store: Store,
  change: (txn: Transaction) => Stepwise<Result>,
  keys: ResponseKeys,
  budget: WorkBudget,
): Stepwise<Result> {
  try {
    const result = yield* change(new Transaction(store, keys, budget));
    store.commit();
    return result;
  } catch (error) {
    yield* store.undo(budget);
    throw error;
  }
}

/** Applies a change unless its guard's token is stale. The token is recorded only if the change succeeds. */
function* guarded(
  store: Store,
  { guard, change }: GuardedRequest,
  position: EntryPosition,
  keys: ResponseKeys,
  budget: WorkBudget,
): Stepwise<Result> {
  const { name, token } = guard;
  const newest = store.newestToken(name);
  if (token < newest) {
    throw new Refusal('STALE_TOKEN', `token ${token} is stale: ${newest} was seen under the name ${name}`, {
      token,
      newest,
    });
  }
  if (newest === 0 && store.guards.size >= MAX_GUARDS)
    throw new Refusal('TOO_MANY_GUARDS', `there are ${MAX_GUARDS} names of guards, which is the limit`);
  const result = yield* perform(store, change, position, keys, budget);
  store.setNewestToken(name, token);
  return result;
}

/** @throws {Refusal} */
function checkCompaction(store: Store, revision: number): void {
  if (revision <= store.compactRevision) {
    throw new Refusal(
      'COMPACTED',
      `revision ${revision} is compacted already: the oldest one kept is ${store.compactRevision}`,
    );
  }
  if (revision > store.revision) {
    throw new Refusal('FUTURE_REVISION', `revision ${revision} is in the future: the store is at ${store.revision}`);
  }
}

function* attempt(work: Stepwise<Result>): Stepwise<Result | Failure> {
  try {
    return yield* work;
  } catch (error) {
    return failureOf(error);
  }
}

function failureOf(error: unknown): Failure {
  if (error instanceof Refusal) return error.failure;
  throw error;
}

function invalid(message: string): Failure {
  return { type: 'failure', code: 'INVALID', message };
}
