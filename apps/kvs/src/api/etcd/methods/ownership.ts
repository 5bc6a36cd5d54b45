import type { MethodResult } from '../contract.js';
import { etcdError } from '../errors.js';
import * as kv from './kv.js';
import type { ResponseWriter } from '../server-stream.js';
import { type QueueEntry, OwnerQueue, type QueueDeps } from './owner-queue.js';
import type { proto } from '../wire.js';

const NO_VALUE = new Uint8Array(0);

/**
 * Waits for a lock. The holder must keep its lease alive.
 * @throws {EtcdError | KvsError | RaftError} as all functions here.
 */
export async function lock(
  deps: QueueDeps,
  { name, lease }: proto.LockRequest.$Properties,
): Promise<MethodResult<proto.LockResponse.$Properties>> {
  const queue = new OwnerQueue(deps, name);
  const entry = await queue.enter(lease ?? 0, NO_VALUE);
  await queue.wait(entry);
  const { revision, exists } = await queue.check(entry);
  if (!exists) throw etcdError('sessionExpired');
  return { revision, body: { key: entry.key } };
}

export async function unlock(
  { store }: QueueDeps,
  { key }: proto.UnlockRequest.$Properties,
): Promise<MethodResult<proto.UnlockResponse.$Properties>> {
  const { revision } = await kv.deleteRange(store, { key: key ?? NO_VALUE, range_end: NO_VALUE, prev_kv: false });
  return { revision, body: {} };
}

export async function campaign(
  deps: QueueDeps,
  { name, lease, value }: proto.CampaignRequest.$Properties,
): Promise<MethodResult<proto.CampaignResponse.$Properties>> {
  const queue = new OwnerQueue(deps, name);
  const entry = await queue.enter(lease ?? 0, value ?? NO_VALUE);
  await queue.wait(entry);
  const { revision, exists } = await queue.check(entry);
  // etcd reports success here, although another candidate may lead.
  if (!exists) throw etcdError('notElected');
  return {
    revision,
    body: { leader: { name: name ?? NO_VALUE, key: entry.key, rev: entry.since, lease: entry.lease } },
  };
}

export async function proclaim(
  deps: QueueDeps,
  { leader, value }: proto.ProclaimRequest.$Properties,
): Promise<MethodResult<proto.ProclaimResponse.$Properties>> {
  const revision = await new OwnerQueue(deps, leader?.name).change(entryOf(leader), value ?? NO_VALUE);
  return { revision, body: {} };
}

export async function resign(
  deps: QueueDeps,
  { leader }: proto.ResignRequest.$Properties,
): Promise<MethodResult<proto.ResignResponse.$Properties>> {
  return { revision: await new OwnerQueue(deps, leader?.name).leave(entryOf(leader)), body: {} };
}

export async function leader(
  deps: QueueDeps,
  { name }: proto.LeaderRequest.$Properties,
): Promise<MethodResult<proto.LeaderResponse.$Properties>> {
  const { revision, first } = await new OwnerQueue(deps, name).first();
  if (first === undefined) throw etcdError('noneElected');
  return { revision, body: { kv: first } };
}

/** @throws {EtcdError} */
function entryOf(leaderKey: proto.LeaderKey.$Properties | null | undefined): QueueEntry {
  if (!leaderKey) throw etcdError('noLeaderKey');
  const rev = leaderKey.rev ?? 0;
  // Native revisions are unsigned. Like a negative revision, the maximum matches no key.
  return {
    key: leaderKey.key ?? NO_VALUE,
    since: rev < 0 ? Number.MAX_SAFE_INTEGER : rev,
    lease: leaderKey.lease ?? 0,
  };
}

/** Streams the election's leader and its value until the client leaves. A slow client skips intermediate values. */
export async function observe(
  deps: Omit<QueueDeps, 'gone'>,
  header: (revision: number) => proto.ResponseHeader.$Properties,
  { name }: proto.LeaderRequest.$Properties,
  writer: ResponseWriter,
): Promise<never> {
  const queue = new OwnerQueue({ ...deps, gone: writer.gone }, name ?? NO_VALUE);
  for (let lastSent = 0; ; ) {
    const { revision, first } = await queue.first();
    const changed = first?.mod_revision ?? 0;
    if (first !== undefined && changed !== lastSent) {
      lastSent = changed;
      await writer.send({ header: header(revision), kv: first });
    }
    await queue.changed(revision);
  }
}
