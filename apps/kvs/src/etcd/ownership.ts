import type { Answered } from './contract.js';
import { refusal } from './errors.js';
import * as kv from './kv.js';
import type { Listener } from './long-answer.js';
import { type Place, Queue, type QueueSite } from './queue.js';
import type { proto } from './wire.js';

const NO_VALUE = new Uint8Array(0);

/**
 * Waits for a lock. The holder must keep its lease alive.
 * @throws {EtcdError | KvsError | RaftError} as all functions here.
 */
export async function lock(
  site: QueueSite,
  { name, lease }: proto.LockRequest.$Properties,
): Promise<Answered<proto.LockResponse.$Properties>> {
  const queue = new Queue(site, name);
  const place = await queue.enter(lease ?? 0, NO_VALUE);
  await queue.wait(place);
  const { revision, isThere } = await queue.look(place);
  if (!isThere) throw refusal('sessionExpired');
  return { revision, answer: { key: place.key } };
}

export async function unlock(
  { store }: QueueSite,
  { key }: proto.UnlockRequest.$Properties,
): Promise<Answered<proto.UnlockResponse.$Properties>> {
  const { revision } = await kv.deleteRange(store, { key: key ?? NO_VALUE, range_end: NO_VALUE, prev_kv: false });
  return { revision, answer: {} };
}

export async function campaign(
  site: QueueSite,
  { name, lease, value }: proto.CampaignRequest.$Properties,
): Promise<Answered<proto.CampaignResponse.$Properties>> {
  const queue = new Queue(site, name);
  const place = await queue.enter(lease ?? 0, value ?? NO_VALUE);
  await queue.wait(place);
  const { revision } = await queue.look(place);
  return {
    revision,
    answer: { leader: { name: name ?? NO_VALUE, key: place.key, rev: place.since, lease: place.lease } },
  };
}

export async function proclaim(
  site: QueueSite,
  { leader, value }: proto.ProclaimRequest.$Properties,
): Promise<Answered<proto.ProclaimResponse.$Properties>> {
  const revision = await new Queue(site, leader?.name).change(placeOf(leader), value ?? NO_VALUE);
  return { revision, answer: {} };
}

export async function resign(
  site: QueueSite,
  { leader }: proto.ResignRequest.$Properties,
): Promise<Answered<proto.ResignResponse.$Properties>> {
  return { revision: await new Queue(site, leader?.name).leave(placeOf(leader)), answer: {} };
}

export async function leader(
  site: QueueSite,
  { name }: proto.LeaderRequest.$Properties,
): Promise<Answered<proto.LeaderResponse.$Properties>> {
  const { revision, first } = await new Queue(site, name).first();
  if (first === undefined) throw refusal('noneElected');
  return { revision, answer: { kv: first } };
}

/** @throws {EtcdError} */
function placeOf(given: proto.LeaderKey.$Properties | null | undefined): Place {
  if (!given) throw refusal('noLeaderKey');
  const rev = given.rev ?? 0;
  // Native revisions are unsigned. Like a negative revision, the maximum matches no key.
  return { key: given.key ?? NO_VALUE, since: rev < 0 ? Number.MAX_SAFE_INTEGER : rev, lease: given.lease ?? 0 };
}

/** Streams the election's leader and its value until the client leaves. A slow client skips intermediate values. */
export async function observe(
  site: Omit<QueueSite, 'gone'>,
  header: (revision: number) => proto.ResponseHeader.$Properties,
  { name }: proto.LeaderRequest.$Properties,
  listener: Listener,
): Promise<never> {
  const queue = new Queue({ ...site, gone: listener.gone }, name ?? NO_VALUE);
  for (let told = 0; ; ) {
    const { revision, first } = await queue.first();
    const changed = first?.mod_revision ?? 0;
    if (first !== undefined && changed !== told) {
      told = changed;
      await listener.tell({ header: header(revision), kv: first });
    }
    await queue.changed(revision);
  }
}
