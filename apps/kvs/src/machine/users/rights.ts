import type { WorkBudget, Stepwise } from '@lolraft/app/parts';
import type { Command, Compare, KeyRange, Operation, Query } from '@lolraft/kvs-client';
import { boundsOf, successor, toKey } from '../tree/keys.js';
import type { Store } from '../state/store.js';
import type { Access } from './permissions.js';
import { NODE, type Users } from './users.js';

const ONE_KEY = new Uint8Array(0);

/**
 * Whether a user may make this request. All keys that it could touch are checked, in both branches of a transaction.
 */
export function* isPermitted(
  store: Store,
  user: string,
  request: Command | Query,
  budget: WorkBudget,
): Stepwise<boolean> {
  const { users } = store;
  if (users.isRoot(user)) return true;
  switch (request.type) {
    case 'txn':
      return yield* areStepsPermitted(
        store,
        user,
        [...request.compare, ...request.success, ...request.failure],
        budget,
      );
    case 'put':
    case 'range':
    case 'deleteRange':
      return yield* areStepsPermitted(store, user, [request], budget);
    case 'leaseRevoke':
      return yield* mayTouchKeysOf(store, user, request.id, 'write', budget);
    case 'lease':
      return request.limit === 0 || (yield* mayTouchKeysOf(store, user, request.id, 'read', budget));
    // The node that serves the user checks the rights to list leases and to compact.
    case 'leaseGrant':
    case 'leases':
    case 'compact':
    case 'stats':
      return true;
    // etcd's API does not use these, so only nodes may send them.
    case 'guarded':
    case 'setRetention':
    case 'leaseExpire':
    case 'leaseCheckpoint':
      return user === NODE;
  }
}

function* areStepsPermitted(
  store: Store,
  user: string,
  steps: readonly (Compare | Operation)[],
  budget: WorkBudget,
): Stepwise<boolean> {
  const { users } = store;
  for (const step of steps) {
    if (budget.spend()) yield;
    if (!('type' in step)) {
      if (!mayTouch(users, user, 'read', step)) return false;
    } else if (step.type === 'txn') {
      if (!(yield* isPermitted(store, user, step, budget))) return false;
    } else if (step.type === 'range') {
      if (!mayTouch(users, user, 'read', step)) return false;
    } else {
      const range = step.type === 'put' ? { key: step.key, rangeEnd: ONE_KEY } : step;
      if (!mayTouch(users, user, 'write', range)) return false;
      if (step.prevKv && !mayTouch(users, user, 'read', range)) return false;
      const lease = step.type === 'put' ? (step.lease ?? 0) : 0;
      // Revoking a lease deletes all its keys. So a user may attach a key only if it may write the others.
      if (lease > 0 && !(yield* mayTouchKeysOf(store, user, lease, 'write', budget))) return false;
    }
  }
  return true;
}

function mayTouch(users: Users, user: string, access: Access, range: KeyRange): boolean {
  return users.permits(user, access, boundsOf(range));
}

/** Whether a user may do this with every key that is attached to a lease. */
export function* mayTouchKeysOf(
  { users, leases }: Store,
  user: string,
  lease: number,
  access: Access,
  budget: WorkBudget,
): Stepwise<boolean> {
  if (users.isRoot(user)) return true;
  for (const bytes of leases.keysOf(lease)) {
    const key = toKey(bytes);
    if (!users.permits(user, access, { from: key, to: successor(key) })) return false;
    if (budget.spend(bytes.length)) yield;
  }
  return true;
}

/** Whether a user may read every key that is attached to any lease. */
export function* mayReadLeasedKeys(store: Store, user: string, budget: WorkBudget): Stepwise<boolean> {
  if (store.users.isRoot(user)) return true;
  for (const [id] of store.leases.after(0)) {
    if (!(yield* mayTouchKeysOf(store, user, id, 'read', budget))) return false;
    if (budget.spend()) yield;
  }
  return true;
}
