import { type WorkBudget, newTree, type Stepwise, type Tree } from '@lolraft/app/parts';

/** The approximate memory of an alias. */
export const ALIAS_BYTES = 192;

/** No lease with a smaller id has an alias. The ids that a node chooses are smaller, so they never collide. */
export const FIRST_ALIASED_ID = 2 ** 52;

const MAX_ID = BigInt(Number.MAX_SAFE_INTEGER);

/** Whether a lease id of etcd's API is an int64 that cannot be a native id. 0 names no lease. */
export function isAlias(id: bigint): boolean {
  return (id < 0n || id > MAX_ID) && BigInt.asIntN(64, id) === id;
}

/**
 * The native id for a lease id of etcd's API: the same number, or for an alias a hash from 2^52 to 2^53 - 1. Logs and
 * snapshots depend on the hash (the finalizer of SplitMix64), so it must never change.
 */
export function leaseIdOf(id: bigint): number {
  if (id >= 0n && id <= MAX_ID) return Number(id);
  let bits = BigInt.asUintN(64, id);
  bits = BigInt.asUintN(64, (bits ^ (bits >> 30n)) * 0xbf58476d1ce4e5b9n);
  bits = BigInt.asUintN(64, (bits ^ (bits >> 27n)) * 0x94d049bb133111ebn);
  return FIRST_ALIASED_ID + Number(BigInt.asUintN(52, bits ^ (bits >> 31n)));
}

export interface AliasEntry {
  readonly alias: bigint;
  /** Whether a key was ever attached to the lease. If not, the history cannot show it. */
  readonly wasUsed: boolean;
  /** The store's revision after the lease ended; 0 while it lives. */
  readonly endedAt: number;
}

type Ending = readonly [revision: number, id: number];

/** The aliases of leases, by native id. An alias outlives its lease for as long as the history can show the lease. */
export class LeaseAliases {
  readonly #entries: Tree<number, AliasEntry>;
  /** The entries of ended leases, in the order in which they are dropped. */
  readonly #endings: Tree<Ending, true>;
  /** Native ids by alias. */
  readonly #ids: Tree<bigint, number>;

  private constructor(entries: Tree<number, AliasEntry>, endings: Tree<Ending, true>, ids: Tree<bigint, number>) {
    this.#entries = entries;
    this.#endings = endings;
    this.#ids = ids;
  }

  static empty(): LeaseAliases {
    return new LeaseAliases(
      newTree((a, b) => a - b),
      newTree((a, b) => a[0] - b[0] || a[1] - b[1]),
      newTree((a, b) => (a < b ? -1 : Number(a > b))),
    );
  }

  /** An independent copy, made in constant time. */
  clone(): LeaseAliases {
    return new LeaseAliases(this.#entries.clone(), this.#endings.clone(), this.#ids.clone());
  }

  get size(): number {
    return this.#entries.size;
  }

  get memoryBytes(): number {
    return this.#entries.size * ALIAS_BYTES;
  }

  /** The largest id that has an alias; 0 if there is none. */
  get lastId(): number {
    return this.#entries.maxKey() ?? 0;
  }

  get hasNegative(): boolean {
    return (this.#ids.minKey() ?? 0n) < 0n;
  }

  get(id: number): bigint | undefined {
    return this.#entry(id)?.alias;
  }

  /** In the order of native ids. The aliases must not change meanwhile. */
  entries(): Iterable<readonly [number, AliasEntry]> {
    return this.#entries.entries();
  }

  /** Each alias with its native id, in the order of unsigned numbers. The aliases must not change meanwhile. */
  *unsigned(): Generator<readonly [bigint, number], void, undefined> {
    yield* this.#ids.entries(0n);
    for (const pair of this.#ids.entries()) {
      if (pair[0] > 0n) return;
      yield pair;
    }
  }

  set(id: number, entry: AliasEntry): void {
    this.#delete(id);
    this.#entries.set(id, entry);
    this.#ids.set(entry.alias, id);
    if (entry.endedAt > 0) this.#endings.set([entry.endedAt, id], true);
  }

  /** Gives a new lease its alias. The history may still show an earlier lease that had the same one. */
  add(id: number, alias: bigint): void {
    this.set(id, { alias, wasUsed: this.#entry(id) !== undefined, endedAt: 0 });
  }

  /** The lease is granted, perhaps for a second time. */
  granted(id: number): void {
    const entry = this.#entry(id);
    if (entry !== undefined) this.set(id, { ...entry, endedAt: 0 });
  }

  /** A key is attached to the lease. */
  used(id: number): void {
    const entry = this.#entry(id);
    if (entry?.wasUsed === false) this.#entries.set(id, { ...entry, wasUsed: true });
  }

  ended(id: number, revision: number): void {
    const entry = this.#entry(id);
    if (entry === undefined) return;
    if (entry.wasUsed) this.set(id, { ...entry, endedAt: revision });
    else this.#delete(id);
  }

  /** Drops the aliases of leases that ended before a revision. */
  *dropBefore(revision: number, budget: WorkBudget): Stepwise<void> {
    while (this.#dropOldest(revision)) if (budget.spend(ALIAS_BYTES)) yield;
  }

  /** Drops the aliases of all ended leases, for a state without history. */
  dropEnded(): void {
    while (this.#dropOldest(Infinity));
  }

  #dropOldest(before: number): boolean {
    const oldest = this.#endings.minKey();
    if (oldest === undefined || oldest[0] >= before) return false;
    this.#delete(oldest[1]);
    return true;
  }

  #entry(id: number): AliasEntry | undefined {
    return id < FIRST_ALIASED_ID ? undefined : this.#entries.get(id);
  }

  #delete(id: number): void {
    const entry = this.#entry(id);
    if (entry === undefined) return;
    this.#endings.delete([entry.endedAt, id]);
    this.#ids.delete(entry.alias);
    this.#entries.delete(id);
  }
}
