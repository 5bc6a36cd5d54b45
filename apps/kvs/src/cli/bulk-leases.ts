// The leases of a dump.
//
// 1. A key that had a lease is never loaded without one.
// 2. Keys that shared a lease share one again. The first line with a lease decides its time.
// 3. The keys of a lease that has ended, during the dump or during the load, are not loaded.
// 4. A store that still has the lease, with the same id and TTL, keeps it: its owner may be renewing it.
import { type KeyValue, type KvsClient, type LeaseTime, MAX_KEPT_LEASES, MIN_LEASE_TTL } from '@lolraft/kvs-client';
import type { NumberedPair, Pair } from './bulk-lines.js';

/** Bytes of keys and values that a dump holds back until it has requested their leases. */
const CHUNK_BYTES = 1024 * 1024;

/** The leases among `ids` that exist. It takes at most `MAX_KEPT_LEASES` different ones. */
async function existing(client: KvsClient, ids: readonly number[]): Promise<Map<number, LeaseTime>> {
  const times = ids.length === 0 ? [] : await client.leases.timesToLive([...new Set(ids)]);
  return new Map(times.flatMap((time) => (time === undefined ? [] : [[time.id, time]])));
}

/** Gives each key the remaining time of its lease, which is 0 if that has ended since the key was read. */
export async function* withLeaseTimes(client: KvsClient, keys: AsyncIterable<KeyValue>): AsyncGenerator<Pair, void> {
  for await (const chunk of chunksOf(keys)) {
    const times = await existing(
      client,
      chunk.map(({ lease }) => lease).filter((id) => id !== 0),
    );
    for (const { key, value, lease: id } of chunk)
      yield { key, value, lease: id === 0 ? undefined : (times.get(id) ?? { id, ttl: 0, left: 0 }) };
  }
}

async function* chunksOf(keys: AsyncIterable<KeyValue>): AsyncGenerator<KeyValue[], void> {
  let chunk: KeyValue[] = [];
  let bytes = 0;
  for await (const kv of keys) {
    chunk.push(kv);
    bytes += kv.key.length + kv.value.length;
    if (chunk.length < MAX_KEPT_LEASES && bytes < CHUNK_BYTES) continue;
    yield chunk;
    chunk = [];
    bytes = 0;
  }
  yield chunk;
}

/** A pair with the id of its lease in the store that is loaded, or 0. */
export interface LeasedPair extends NumberedPair {
  readonly leaseId: number;
}

/** Maps the leases of a dump to those of the store that it is loaded into. */
export class LoadedLeases {
  /** The number of keys that rule 3 has left out. */
  expiredKeys = 0;
  readonly #client: KvsClient;
  /** The id of each lease in the store, by its id in the dump. Undefined once the lease has ended. */
  readonly #ids = new Map<number, number | undefined>();

  constructor(client: KvsClient) {
    this.#client = client;
  }

  /** Grants the leases that are new in this batch, and returns the pairs to write. */
  async attach(batch: readonly NumberedPair[]): Promise<LeasedPair[]> {
    const added = new Map<number, LeaseTime>();
    for (const { lease } of batch)
      if (lease !== undefined && !this.#ids.has(lease.id) && !added.has(lease.id)) added.set(lease.id, lease);
    const present = await existing(this.#client, [...added.keys()]);
    await Promise.all(
      added.values().map(async ({ id, ttl, left }) => {
        this.#ids.set(id, present.get(id)?.ttl === ttl ? id : await this.#grant(left));
      }),
    );
    return this.#withoutExpired(batch);
  }

  async #grant(left: number): Promise<number | undefined> {
    return left === 0 ? undefined : (await this.#client.leases.grant(Math.max(left, MIN_LEASE_TTL))).id;
  }

  /** Finds the ended leases after the store has refused one, and returns the pairs that can still be written. */
  async dropEnded(batch: readonly LeasedPair[]): Promise<LeasedPair[]> {
    const present = await existing(
      this.#client,
      batch.map(({ leaseId }) => leaseId).filter((id) => id !== 0),
    );
    for (const { lease, leaseId } of batch)
      if (lease !== undefined && !present.has(leaseId)) this.#ids.set(lease.id, undefined);
    return this.#withoutExpired(batch);
  }

  #withoutExpired(batch: readonly NumberedPair[]): LeasedPair[] {
    const alive = batch.flatMap((pair) => {
      const leaseId = pair.lease === undefined ? 0 : this.#ids.get(pair.lease.id);
      return leaseId === undefined ? [] : [{ ...pair, leaseId }];
    });
    this.expiredKeys += batch.length - alive.length;
    return alive;
  }
}
