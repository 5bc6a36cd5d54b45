import { KvsError, type LeaseResult, PAGE_KEYS } from '@lolraft/kvs-client';
import type { StoreCalls } from '../http/store-calls.js';
import { isAlias } from '../state/lease-aliases.js';
import type { Answered } from './contract.js';
import { refusal } from './errors.js';
import { type LeaseIds, nativeId } from './lease-ids.js';
import { STATS } from './requests.js';
import type { Int64, proto } from './wire.js';

/** etcd lets no lease live shorter than it takes to find a new leader (seconds). */
const MIN_TTL = 2;
const MAX_TTL = 9_000_000_000;
const SECOND = 1_000;

/** @throws {EtcdError | KvsError | RaftError} as all functions here. */
export async function grant(
  store: StoreCalls,
  { TTL = 0, ID = 0 }: proto.LeaseGrantRequest.$Properties,
): Promise<Answered<proto.LeaseGrantResponse.$Properties>> {
  if ((TTL ?? 0) > MAX_TTL) throw refusal('leaseTooLong');
  const seconds = Math.max(MIN_TTL, TTL ?? 0);
  if (ID && isAlias(BigInt(ID))) {
    const command = { type: 'leaseGrant', id: nativeId(ID), ttl: seconds * SECOND, alias: String(ID) } as const;
    return { revision: (await store.write(command)).revision, answer: { ID, TTL: seconds } };
  }
  const chosen = ID ? nativeId(ID) : undefined;
  for (;;) {
    try {
      const { id, revision } = await store.grantLease(seconds * SECOND, chosen);
      return { revision, answer: { ID: id, TTL: seconds } };
    } catch (error) {
      if (chosen !== undefined || !(error instanceof KvsError) || error.code !== 'LEASE_EXISTS') throw error;
    }
  }
}

export async function revoke(
  store: StoreCalls,
  { ID }: proto.LeaseRevokeRequest.$Properties,
): Promise<Answered<proto.LeaseRevokeResponse.$Properties>> {
  const { revision } = await store.write({ type: 'leaseRevoke', id: leaseOf(ID) });
  return { revision, answer: {} };
}

/** No lease has the id 0. @throws {EtcdError} */
function leaseOf(id: Int64 | null | undefined): number {
  if (!id) throw refusal('leaseNotFound');
  return nativeId(id);
}

export async function timeToLive(
  store: StoreCalls,
  { ID, keys }: proto.LeaseTimeToLiveRequest.$Properties,
): Promise<Answered<proto.LeaseTimeToLiveResponse.$Properties>> {
  const given = ID ?? 0;
  const id = nativeId(given);
  // No lease has the id 0, and etcd responds to it as to any other unknown id.
  if (id === 0) return { revision: (await store.read(STATS)).revision, answer: { ID: given, TTL: -1 } };
  const time = await store.leaseTime(id);
  const attached: Uint8Array[] = [];
  for (let after: Uint8Array | undefined = new Uint8Array(0); ; ) {
    const limit = keys === true ? PAGE_KEYS : 0;
    const read: { revision: number; result: LeaseResult } = await store.read({ type: 'lease', id, limit, after });
    const { revision, result } = read;
    if (time === undefined || result.lease === undefined) return { revision, answer: { ID: given, TTL: -1 } };
    if (keys === true) for (const key of result.keys) attached.push(key);
    after = keys === true && result.more ? result.keys.at(-1) : undefined;
    if (after !== undefined) continue;
    const answer = { ID: given, TTL: Math.floor(time.left / SECOND), grantedTTL: Math.floor(time.ttl / SECOND) };
    return { revision, answer: { ...answer, keys: attached } };
  }
}

export async function list(store: StoreCalls, ids: LeaseIds): Promise<Answered<proto.LeaseLeasesResponse.$Properties>> {
  const leases: proto.LeaseStatus.$Properties[] = [];
  for (let after = 0; ; ) {
    const { revision, result } = await store.read({ type: 'leases', after, limit: 0 });
    for (const { id } of result.leases) {
      const ID = ids.listed(id);
      if (ID !== undefined) leases.push({ ID });
    }
    const last = result.leases.at(-1);
    if (!result.more || last === undefined) return { revision, answer: { leases } };
    after = last.id;
  }
}
