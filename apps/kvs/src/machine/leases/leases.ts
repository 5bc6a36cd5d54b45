import { newTree, type Tree } from '@lolraft/app/parts';
import type { LeaseInfo } from '@lolraft/kvs-client';
import { encodeDeletion } from '../tree/encode-version.js';
import { type Bounds, keyBytes } from '../tree/keys.js';
import { LeaseAliases } from './lease-aliases.js';
import { Checkpoints } from './lease-checkpoints.js';
import { VersionTree } from '../tree/version-tree.js';

/** The approximate memory of a lease, including the leader's bookkeeping. All of it is on the heap. */
export const LEASE_BYTES = 256;
/** The approximate overhead of an attached key. */
export const ATTACHMENT_BYTES = 32;

const ID_BYTES = 8;
const NO_KEY = new Uint8Array(0);
const ZERO = Uint8Array.of(0);
const ALL: Bounds = { from: '', to: undefined };

/** The replicated data of a lease. Only the leader knows its remaining time. */
export interface LeaseRecord {
  /** The granted TTL in milliseconds. */
  readonly ttl: number;
  /** The log index of the grant. It distinguishes the lease from a later one with the same id. */
  readonly epoch: number;
}

/** The leases, and which keys are attached to each. */
export class Leases {
  readonly #records: Tree<number, LeaseRecord>;
  #checkpoints: Checkpoints;
  /**
   * The attached keys, each prefixed with its lease id. Like the live keys they are in byte pages, so millions of them
   * cost the garbage collector nothing.
   */
  readonly #keys: VersionTree;
  #keyBytes: number;
  readonly #aliases: LeaseAliases;

  private constructor(
    records: Tree<number, LeaseRecord>,
    keys: VersionTree,
    keyBytes: number,
    aliases: LeaseAliases,
    checkpoints: Checkpoints,
  ) {
    this.#aliases = aliases;
    this.#checkpoints = checkpoints;
    this.#records = records;
    this.#keys = keys;
    this.#keyBytes = keyBytes;
  }

  static empty(): Leases {
    return new Leases(newTree(compareIds), new VersionTree(), 0, LeaseAliases.empty(), Checkpoints.empty());
  }

  /** An independent copy, made in constant time. */
  clone(): Leases {
    return new Leases(
      this.#records.clone(),
      this.#keys.clone(),
      this.#keyBytes,
      this.#aliases.clone(),
      this.#checkpoints.clone(),
    );
  }

  /** A copy for a new log, in which the indexes of the grants mean nothing. */
  withoutEpochs(): Leases {
    const copy = this.clone();
    copy.dropCheckpoints();
    for (const [id, { ttl }] of this.#records.entries()) copy.#records.set(id, { ttl, epoch: 0 });
    copy.#aliases.dropEnded();
    return copy;
  }

  /** Call it after log entries were lost: they may have recorded that leases were renewed. */
  dropCheckpoints(): void {
    this.#checkpoints = Checkpoints.empty();
  }

  get checkpoints(): Checkpoints {
    return this.#checkpoints;
  }

  get size(): number {
    return this.#records.size;
  }

  /**
   * The ids above `after` that have keys attached, in order, including leases of other shards. The leases must not
   * change meanwhile.
   */
  *used(after = 0): Generator<number, void, undefined> {
    for (let next = this.#keys.walk(indexKeyOf(after + 1)).next(); next !== undefined; ) {
      const id = idAt(next.keyBytes);
      yield id;
      next = this.#keys.walk(indexKeyOf(id + 1)).next();
    }
  }

  /** The ids that etcd's API shows instead of native ones. */
  get aliases(): LeaseAliases {
    return this.#aliases;
  }

  /** Gives a lease an alias, which stays after its `end` until the history is compacted. `id` is `leaseIdOf(alias)`. */
  setAlias(id: number, alias: bigint): void {
    this.#aliases.set(id, { alias, wasUsed: true, endedAt: 0 });
  }

  /** The number of keys that have a lease. */
  get attached(): number {
    return this.#keys.size;
  }

  /** The approximate memory of leases and attachments. */
  get memoryBytes(): number {
    const attachments = this.#keys.size * ATTACHMENT_BYTES + this.#keyBytes;
    return this.#records.size * LEASE_BYTES + attachments + this.#aliases.memoryBytes;
  }

  has(id: number): boolean {
    return this.#records.has(id);
  }

  get(id: number): LeaseRecord | undefined {
    return this.#records.get(id);
  }

  info(id: number): LeaseInfo | undefined {
    const lease = this.#records.get(id);
    return lease === undefined ? undefined : { id, ...lease, keys: this.count(id, ALL) };
  }

  /** The leases with a larger id, in order. The leases must not change meanwhile. */
  *after(id: number): Generator<readonly [number, LeaseRecord], void, undefined> {
    for (const [next, lease] of this.#records.entries(id)) if (next !== id) yield [next, lease];
  }

  /** How many keys within bounds are attached to a lease, which may belong to another shard. */
  count(id: number, { from, to }: Bounds): number {
    const end = to === undefined ? indexKeyOf(id + 1) : indexKeyOf(id, keyBytes(to));
    return Math.max(0, this.#keys.rank(end) - this.#keys.rank(indexKeyOf(id, keyBytes(from))));
  }

  grant(id: number, lease: LeaseRecord): void {
    this.#checkpoints.delete(id);
    this.#records.set(id, lease);
    this.#aliases.granted(id);
  }

  /** Removes a lease, but not its keys. @param revision The store's revision after the lease has ended. */
  end(id: number, revision: number): void {
    this.#aliases.ended(id, revision);
    this.#records.delete(id);
    this.#checkpoints.delete(id);
  }

  /** Moves a key from one lease to another. 0 means no lease. */
  move(key: Uint8Array, from: number, to: number): void {
    if (from === to) return;
    if (from !== 0) {
      this.#keys.seek(indexKeyOf(from, key));
      this.#keys.remove();
      this.#keyBytes -= key.length;
    }
    if (to !== 0) {
      this.#aliases.used(to);
      const indexKey = indexKeyOf(to, key);
      this.#keys.seek(indexKey);
      this.#keys.put(encodeDeletion(0, indexKey));
      this.#keyBytes += key.length;
    }
  }

  /** The first key of a lease, or the first one above `after`; undefined if there is none. */
  firstKey(id: number, after?: Uint8Array): Uint8Array | undefined {
    return this.keysOf(id, after).next().value ?? undefined;
  }

  /** The keys of a lease within bounds and above `after`, in order. The store must not change meanwhile. */
  *keysOf(id: number, after: Uint8Array = NO_KEY, bounds = ALL): Generator<Uint8Array, void, undefined> {
    // No key is empty. The successor of a key is the key with a zero byte appended.
    const start = after.length === 0 ? indexKeyOf(id) : indexKeyOf(id, Buffer.concat([after, ZERO]));
    const first = indexKeyOf(id, keyBytes(bounds.from));
    const end = bounds.to === undefined ? indexKeyOf(id + 1) : indexKeyOf(id, keyBytes(bounds.to));
    const walk = this.#keys.walk(Buffer.compare(start, first) < 0 ? first : start);
    for (let found = walk.next(); found !== undefined && found.compareKey(end) < 0; found = walk.next())
      yield found.keyBytes.subarray(ID_BYTES);
  }
}

function compareIds(a: number, b: number): number {
  return a - b;
}

function idAt(indexKey: Uint8Array): number {
  const view = new DataView(indexKey.buffer, indexKey.byteOffset, ID_BYTES);
  return view.getUint32(0) * 2 ** 32 + view.getUint32(4);
}

/** The lease id followed by the key. The id is big-endian, so byte order is id order. */
function indexKeyOf(id: number, key: Uint8Array = NO_KEY): Uint8Array {
  const indexKey = Buffer.allocUnsafe(ID_BYTES + key.length);
  indexKey.writeUInt32BE(Math.floor(id / 2 ** 32), 0);
  indexKey.writeUInt32BE(id % 2 ** 32, 4);
  indexKey.set(key, ID_BYTES);
  return indexKey;
}
