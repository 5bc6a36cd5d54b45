import {
  type LeaseInfo,
  type LeaseRequest,
  type LeaseResult,
  type LeasesRequest,
  type LeasesResult,
  PAGE_BYTES,
  PAGE_KEYS,
  leaseRoutingKey,
} from '@lolraft/kvs-client';
import { type Bounds, boundsOf, within } from '../tree/keys.js';
import type { Store } from '../state/store.js';

/** A lease, with as many of its keys as the limit and the page size allow. */
export function readLease(store: Store, { id, limit, after, part }: LeaseRequest): LeaseResult {
  const bounds = part && boundsOf(part);
  const lease = bounds === undefined ? store.leases.info(id) : infoWithin(store, id, bounds);
  const keys: Uint8Array[] = [];
  let bytes = 0;
  if (lease !== undefined && limit > 0) {
    for (const key of store.leases.keysOf(id, after, bounds)) {
      if (keys.length >= Math.min(limit, PAGE_KEYS) || bytes >= PAGE_BYTES)
        return { type: 'lease', lease, keys, more: true };
      keys.push(key);
      bytes += key.length;
    }
  }
  return { type: 'lease', lease, keys, more: false };
}

export function readLeases(store: Store, { after, limit, part }: LeasesRequest): LeasesResult {
  const bounds = part && boundsOf(part);
  const leases: LeaseInfo[] = [];
  for (const id of bounds === undefined ? idsAfter(store, after) : knownAfter(store, after)) {
    if (leases.length >= (limit === 0 ? PAGE_KEYS : Math.min(limit, PAGE_KEYS)))
      return { type: 'leases', leases, more: true };
    const info = bounds === undefined ? store.leases.info(id) : infoWithin(store, id, bounds);
    if (info !== undefined) leases.push(info);
  }
  return { type: 'leases', leases, more: false };
}

function* idsAfter(store: Store, after: number): Generator<number, void, undefined> {
  for (const [id] of store.leases.after(after)) yield id;
}

/** The ids of this store's leases, and of the leases that its keys are attached to, in order. */
function* knownAfter({ leases }: Store, after: number): Generator<number, void, undefined> {
  const here = leases.after(after);
  const used = leases.used(after);
  let one = here.next().value?.[0] ?? Infinity;
  let other = used.next().value ?? Infinity;
  while (one < Infinity || other < Infinity) {
    const id = Math.min(one, other);
    yield id;
    if (one === id) one = here.next().value?.[0] ?? Infinity;
    if (other === id) other = used.next().value ?? Infinity;
  }
}

/** A lease as seen from one key range. The TTL is 0 if the lease belongs to another range, or has ended. */
function infoWithin(store: Store, id: number, bounds: Bounds): LeaseInfo {
  const lease = within(leaseRoutingKey(id), bounds) ? store.leases.get(id) : undefined;
  return { id, ttl: 0, epoch: 0, ...lease, keys: store.leases.count(id, bounds) };
}
