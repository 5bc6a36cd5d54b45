import { newTree, type Tree } from '@lolraft/app-kit';
import type { LeaseInfo } from '@lolraft/kvs-client';
import { encodeDeletion } from './encode-version.js';
import { type Bounds, keyBytes } from './keys.js';
import { LeaseAliases } from './lease-aliases.js';
import { Checkpoints } from './lease-checkpoints.js';
import { VersionTree } from './version-tree.js';

/** What a lease takes, with what its leader keeps of it, about. All of that is for the garbage collector. */
export const LEASE_BYTES = 256;
/** What an attached key takes beside its name, about. */
export const ATTACHMENT_BYTES = 32;

const ID_BYTES = 8;
const NO_KEY = new Uint8Array(0);
const ZERO = Uint8Array.of(0);
const ALL: Bounds = { from: '', to: undefined };

/** What every member knows of a lease. How long it still lives is known to the leader alone. */
export interface LeaseTerms {
  /** Milliseconds that it was granted. */
  readonly ttl: number;
  /** Log index of its grant: another lease may get its id after it. */
  readonly epoch: number;
}

/** The leases, and which keys are attached to each. */
export class Leases {
  readonly #terms: Tree<number, LeaseTerms>;
  #checkpoints: Checkpoints;
  /**
   * The attached keys, each behind the id of its lease: in pages of bytes, as the keys themselves, so that millions of
   * them cost the garbage collector nothing.
   */
  readonly #keys: VersionTree;
  #keyBytes: number;
  readonly #aliases: LeaseAliases;

  private constructor(
    terms: Tree<number, LeaseTerms>,
    keys: VersionTree,
    keyBytes: number,
    aliases: LeaseAliases,
    checkpoints: Checkpoints,
  ) {
    this.#aliases = aliases;
    this.#checkpoints = checkpoints;
    this.#terms = terms;
    this.#keys = keys;
    this.#keyBytes = keyBytes;
  }

  static empty(): Leases {
    return new Leases(newTree(compareIds), new VersionTree(), 0, LeaseAliases.empty(), Checkpoints.empty());
  }

  /** Takes the same short time for every size; neither of the two sees the other change. */
  clone(): Leases {
    return new Leases(
      this.#terms.clone(),
      this.#keys.clone(),
      this.#keyBytes,
      this.#aliases.clone(),
      this.#checkpoints.clone(),
    );
  }

  /** The same leases in another log, whose indexes say nothing of their grants. */
  withoutEpochs(): Leases {
    const copy = this.clone();
    copy.dropCheckpoints();
    for (const [id, { ttl }] of this.#terms.entries()) copy.#terms.set(id, { ttl, epoch: 0 });
    copy.#aliases.dropEnded();
    return copy;
  }

  /** After entries were lost, since the owners may have renewed their leases in them. */
  dropCheckpoints(): void {
    this.#checkpoints = Checkpoints.empty();
  }

  get checkpoints(): Checkpoints {
    return this.#checkpoints;
  }

  get size(): number {
    return this.#terms.size;
  }

  /**
   * Leases with a larger id that keys are attached to, in the order of ids, whether they are here or not. The leases must not change meanwhile.
   */
  *used(after = 0): Generator<number, void, undefined> {
    for (let next = this.#keys.walk(placeOf(after + 1)).next(); next !== undefined; ) {
      const id = idAt(next.keyBytes);
      yield id;
      next = this.#keys.walk(placeOf(id + 1)).next();
    }
  }

  /** The ids that etcd's API shows in the place of native ones. */
  get aliases(): LeaseAliases {
    return this.#aliases;
  }

  /** Gives a lease an alias, which stays after its `end` until the history is compacted. `id` is `leaseIdOf(alias)`. */
  setAlias(id: number, alias: bigint): void {
    this.#aliases.set(id, { alias, wasUsed: true, endedAt: 0 });
  }

  /** Keys that are attached to any lease. */
  get attached(): number {
    return this.#keys.size;
  }

  /** Memory that leases and attachments take, about, in bytes. */
  get memoryBytes(): number {
    const attachments = this.#keys.size * ATTACHMENT_BYTES + this.#keyBytes;
    return this.#terms.size * LEASE_BYTES + attachments + this.#aliases.memoryBytes;
  }

  has(id: number): boolean {
    return this.#terms.has(id);
  }

  get(id: number): LeaseTerms | undefined {
    return this.#terms.get(id);
  }

  info(id: number): LeaseInfo | undefined {
    const terms = this.#terms.get(id);
    return terms === undefined ? undefined : { id, ...terms, keys: this.count(id, ALL) };
  }

  /** Those with a larger id, in the order of ids. The leases must not change meanwhile. */
  *after(id: number): Generator<readonly [number, LeaseTerms], void, undefined> {
    for (const [next, terms] of this.#terms.entries(id)) if (next !== id) yield [next, terms];
  }

  /** How many keys within bounds are attached to a lease, whether it is here or not. */
  count(id: number, { from, to }: Bounds): number {
    const end = to === undefined ? placeOf(id + 1) : placeOf(id, keyBytes(to));
    return Math.max(0, this.#keys.rank(end) - this.#keys.rank(placeOf(id, keyBytes(from))));
  }

  grant(id: number, terms: LeaseTerms): void {
    this.#checkpoints.delete(id);
    this.#terms.set(id, terms);
    this.#aliases.granted(id);
  }

  /** A lease ends to which no key is attached any more. @param revision of the store after that. */
  end(id: number, revision: number): void {
    this.#aliases.ended(id, revision);
    this.#terms.delete(id);
    this.#checkpoints.delete(id);
  }

  /** A key has changed hands. 0: it had no lease, or has none from now on. */
  move(key: Uint8Array, from: number, to: number): void {
    if (from === to) return;
    if (from !== 0) {
      this.#keys.seek(placeOf(from, key));
      this.#keys.remove();
      this.#keyBytes -= key.length;
    }
    if (to !== 0) {
      this.#aliases.used(to);
      const place = placeOf(to, key);
      this.#keys.seek(place);
      this.#keys.put(encodeDeletion(0, place));
      this.#keyBytes += key.length;
    }
  }

  /** The first key of a lease, or the first one behind `after`; undefined if there is none. */
  firstKey(id: number, after?: Uint8Array): Uint8Array | undefined {
    return this.keysOf(id, after).next().value ?? undefined;
  }

  /** The keys of a lease in their order, or those behind `after`, within bounds. The store must not change meanwhile. */
  *keysOf(id: number, after: Uint8Array = NO_KEY, bounds = ALL): Generator<Uint8Array, void, undefined> {
    // No key is empty. The first one behind a key is that with a zero byte more.
    const behind = after.length === 0 ? placeOf(id) : placeOf(id, Buffer.concat([after, ZERO]));
    const first = placeOf(id, keyBytes(bounds.from));
    const end = bounds.to === undefined ? placeOf(id + 1) : placeOf(id, keyBytes(bounds.to));
    const walk = this.#keys.walk(Buffer.compare(behind, first) < 0 ? first : behind);
    for (let found = walk.next(); found !== undefined && found.compareKey(end) < 0; found = walk.next())
      yield found.keyBytes.subarray(ID_BYTES);
  }
}

function compareIds(a: number, b: number): number {
  return a - b;
}

function idAt(place: Uint8Array): number {
  const view = new DataView(place.buffer, place.byteOffset, ID_BYTES);
  return view.getUint32(0) * 2 ** 32 + view.getUint32(4);
}

/** Ids with the highest byte first, so that the order of bytes is that of ids. */
function placeOf(id: number, key: Uint8Array = NO_KEY): Uint8Array {
  const place = Buffer.allocUnsafe(ID_BYTES + key.length);
  place.writeUInt32BE(Math.floor(id / 2 ** 32), 0);
  place.writeUInt32BE(id % 2 ** 32, 4);
  place.set(key, ID_BYTES);
  return place;
}
