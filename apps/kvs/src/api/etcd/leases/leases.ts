import { KvsError } from '@lolraft/kvs-client';
import { CHUNK_BYTES, sizeOf } from '../../response-size.js';
import type { LocalStore } from '../../../service/local-store.js';
import type { View } from '../../views.js';
import { isAlias } from '../../../machine/leases/lease-aliases.js';
import type { MethodResult } from '../contract.js';
import { etcdError } from '../errors.js';
import { type LeaseIds, nativeId } from './lease-ids.js';
import { type MaybePaged, Pages, VIEW } from '../paging/pages.js';
import { STATS } from '../methods/requests.js';
import type { Int64, proto } from '../wire.js';

/** etcd's minimum TTL, which is long enough to elect a new leader (seconds). */
const MIN_TTL = 2;
const MAX_TTL = 9_000_000_000;
const SECOND = 1_000;
/** A longer list is sent in pages. */
const FIRST_ITEMS = 1_000;

/** @throws {EtcdError | KvsError | RaftError} as all functions here. */
export async function grant(
  store: LocalStore,
  { TTL = 0, ID = 0 }: proto.LeaseGrantRequest.$Properties,
): Promise<MethodResult<proto.LeaseGrantResponse.$Properties>> {
  if ((TTL ?? 0) > MAX_TTL) throw etcdError('leaseTooLong');
  const seconds = Math.max(MIN_TTL, TTL ?? 0);
  if (ID && isAlias(BigInt(ID))) {
    const command = { type: 'leaseGrant', id: nativeId(ID), ttl: seconds * SECOND, alias: String(ID) } as const;
    return { revision: (await store.write(command)).revision, body: { ID, TTL: seconds } };
  }
  const chosen = ID ? nativeId(ID) : undefined;
  for (;;) {
    try {
      const { id, revision } = await store.grantLease(seconds * SECOND, chosen);
      return { revision, body: { ID: id, TTL: seconds } };
    } catch (error) {
      if (chosen !== undefined || !(error instanceof KvsError) || error.code !== 'LEASE_EXISTS') throw error;
    }
  }
}

export async function revoke(
  store: LocalStore,
  { ID }: proto.LeaseRevokeRequest.$Properties,
): Promise<MethodResult<proto.LeaseRevokeResponse.$Properties>> {
  const { revision } = await store.write({ type: 'leaseRevoke', id: leaseOf(ID) });
  return { revision, body: {} };
}

/** No lease has the id 0. @throws {EtcdError} */
function leaseOf(id: Int64 | null | undefined): number {
  if (!id) throw etcdError('leaseNotFound');
  return nativeId(id);
}

/** A list that is longer than a page is read from a view while it is sent. */
export interface LeaseListDeps {
  readonly store: LocalStore;
  readonly pin: () => Promise<View>;
}

type TimeToLiveBody = Omit<proto.LeaseTimeToLiveResponse.$Properties, 'keys'> & {
  readonly keys?: Uint8Array[] | Pages<Uint8Array>;
};

/** @param checkRead Throws if the caller may not read the key. */
export async function timeToLive(
  { store, pin }: LeaseListDeps,
  { ID, keys }: proto.LeaseTimeToLiveRequest.$Properties,
  checkRead: (key: Uint8Array) => void,
): Promise<MethodResult<TimeToLiveBody & MaybePaged>> {
  const etcdId = ID ?? 0;
  const id = nativeId(etcdId);
  // No lease has the id 0, and etcd responds to it as to any other unknown id.
  if (id === 0) return { revision: (await store.read(STATS)).revision, body: { ID: etcdId, TTL: -1 } };
  const time = await store.leaseTime(id);
  const limit = keys === true ? FIRST_ITEMS : 0;
  const { revision, result } = await store.read({ type: 'lease', id, limit, after: new Uint8Array(0) });
  if (time === undefined || result.lease === undefined) return { revision, body: { ID: etcdId, TTL: -1 } };
  const body = { ID: etcdId, TTL: Math.floor(time.left / SECOND), grantedTTL: Math.floor(time.ttl / SECOND) };
  if (!result.more) return { revision, body: { ...body, keys: [...result.keys] } };
  const view = await pin();
  function* attached(): Generator<Uint8Array> {
    const { leases, live, revision: now } = view.store;
    for (const key of leases.keysOf(id)) {
      // The read has checked the caller's rights to all keys that the lease had then.
      if (now > revision && (live.get(key)?.modRevision ?? 0) > revision) checkRead(key);
      yield key;
    }
  }
  return { revision: view.store.revision, body: { ...body, keys: pagesOf(view, attached), [VIEW]: view } };
}

type LeaseStatus = proto.LeaseStatus.$Properties;

export async function list(
  { store, pin }: LeaseListDeps,
  ids: LeaseIds,
): Promise<MethodResult<{ readonly leases: LeaseStatus[] | Pages<LeaseStatus> } & MaybePaged>> {
  const { revision, result } = await store.read({ type: 'leases', after: 0, limit: FIRST_ITEMS });
  if (!result.more) {
    const listed = result.leases.map(({ id }) => ids.listed(id));
    return { revision, body: { leases: listed.flatMap((ID) => (ID === undefined ? [] : [{ ID }])) } };
  }
  const view = await pin();
  function* all(): Generator<LeaseStatus> {
    const { leases } = view.store;
    for (const [id] of leases.after(0)) yield { ID: leases.aliases.get(id) ?? id };
  }
  return { revision: view.store.revision, body: { leases: pagesOf(view, all), [VIEW]: view } };
}

function pagesOf<T>(view: View, items: () => Iterable<T>): Pages<T> {
  return new Pages(async function* () {
    let page: T[] = [];
    let bytes = 0;
    for (const item of items()) {
      page.push(item);
      bytes += sizeOf(item);
      if (bytes < CHUNK_BYTES) continue;
      yield page;
      [page, bytes] = [[], 0];
      await view.pause();
    }
    if (page.length > 0) yield page;
  });
}
