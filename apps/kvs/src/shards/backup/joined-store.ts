import { scanState } from '../../machine/snapshot/decode-state.js';
import { encodeState } from '../../machine/snapshot/encode-state.js';
import { History } from '../../machine/history/history.js';
import { type Bounds, keyBytes } from '../../machine/tree/keys.js';
import { Store } from '../../machine/state/store.js';
import type { Version } from '../../machine/tree/version.js';
import { RecordSpool } from './record-spool.js';

/** Looks up the TTL of each lease, in milliseconds. Undefined for a lease that does not exist. */
type LeaseLookup = (ids: readonly number[]) => Promise<readonly ({ readonly ttl: number } | undefined)[]>;

/** Keys and their bytes, by the lease that they are attached to; 0 for none. */
type Totals = Map<number, { keys: number; bytes: number }>;

/**
 * Merges the states of shards into one unsharded store. An encoded state begins with its totals and leases, which are
 * known only after the last shard. Until then the keys are spooled to a temporary file, to save memory.
 */
export class JoinedStore implements Disposable {
  /** Has the leases and the guards. */
  readonly #merged = Store.empty();
  readonly #spool: RecordSpool;
  readonly #totals: Totals = new Map();
  #revision = this.#merged.revision;
  #users = this.#merged.users;

  /** @param folder for the temporary file. @throws {LocalFileError} */
  constructor(folder: string) {
    this.#spool = new RecordSpool(folder);
  }

  /**
   * Adds the next shard in key order. If this fails, nothing is added.
   * @param state The shard's state. Keys outside `bounds` are ignored.
   */
  async add(state: AsyncIterable<Uint8Array>, bounds: Bounds): Promise<void> {
    const totals: Totals = new Map();
    const shard = await this.#spoolKeys(state, bounds, totals);
    const merged = this.#merged;
    for (const [lease, { keys, bytes }] of totals) addTo(this.#totals, lease, keys, bytes);
    for (const [id, { ttl }] of shard.leasesWithin(bounds)) merged.grantLease(id, ttl, 0);
    for (const [name, token] of shard.guards.entries())
      if (token > merged.newestToken(name)) merged.setNewestToken(name, token);
    // Users can only date from before the store was sharded.
    if (shard.users.revision > this.#users.revision) this.#users = shard.users;
    this.#revision = Math.max(this.#revision, shard.revision);
  }

  async #spoolKeys(state: AsyncIterable<Uint8Array>, { from, to }: Bounds, totals: Totals): Promise<Store> {
    const start = keyBytes(from);
    const end = to === undefined ? undefined : keyBytes(to);
    const { position } = this.#spool;
    try {
      return await scanState(state, (record) => {
        if (record.compareKey(start) < 0 || (end !== undefined && record.compareKey(end) >= 0)) return;
        this.#spool.append(record);
        addTo(totals, record.lease, 1, record.size);
      });
    } catch (error) {
      this.#spool.truncate(position);
      throw error;
    }
  }

  /**
   * Each shard was read at a different time, so a key may refer to an unknown lease. Either the lease was granted
   * after its shard was read, and is added; or it has ended, and its keys are dropped.
   * @param catchUp Called for the unknown leases, with at most `batchSize` at a time.
   * @returns The state, encoded by `encodeState`.
   */
  async finish(lookUp: LeaseLookup, batchSize: number): Promise<Iterable<Uint8Array>> {
    const merged = this.#merged;
    const unknown = [...this.#totals.keys()].filter((id) => id !== 0 && !merged.leases.has(id));
    for (let at = 0; at < unknown.length; at += batchSize) {
      const ids = unknown.slice(at, at + batchSize);
      const found = await lookUp(ids);
      for (const [i, id] of ids.entries()) {
        const lease = found[i];
        if (lease === undefined) this.#totals.delete(id);
        else merged.grantLease(id, lease.ttl, 0);
      }
    }
    const { live, retention, guards, leases } = merged;
    const revision = this.#revision;
    const store = Store.of({
      live,
      history: History.of(live),
      bytes: 0,
      revision,
      retention,
      guards,
      leases,
      compactRevision: revision,
      users: this.#users,
    });
    const totals = [...this.#totals.values()];
    const records = this.#keptRecords();
    return encodeState(store, undefined, {
      size: totals.reduce((sum, { keys }) => sum + keys, 0),
      bytes: totals.reduce((sum, { bytes }) => sum + bytes, 0),
      walk: () => ({ next: () => records.next().value }),
    });
  }

  *#keptRecords(): Generator<Version, undefined, undefined> {
    for (const record of this.#spool.records()) if (this.#totals.has(record.lease)) yield record;
    return undefined;
  }

  [Symbol.dispose](): void {
    this.#spool[Symbol.dispose]();
  }
}

function addTo(totals: Totals, lease: number, keys: number, bytes: number): void {
  const total = totals.get(lease) ?? { keys: 0, bytes: 0 };
  total.keys += keys;
  total.bytes += bytes;
  totals.set(lease, total);
}
