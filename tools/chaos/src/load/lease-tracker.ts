/** A lease as the clients see it. */
interface TrackedLease {
  readonly name: string;
  readonly isOver: () => boolean;
  /** The revision at which its keys were deleted. */
  endedAt: number | undefined;
}

/** Tracks which key is attached to which lease, to check key deletions. Each key is used once. */
export class LeaseTracker {
  readonly #leases = new Map<string, TrackedLease>();
  /** Whether a lease's keys are deleted at one revision, before the revoke returns. False if they may span shards. */
  readonly isAtomic: boolean;

  constructor(isAtomic: boolean) {
    this.isAtomic = isAtomic;
  }

  /**
   * Call before the keys are put.
   * @param isOver Whether the lease may have ended, by its client's clock.
   */
  attach(name: string, keys: readonly string[], isOver: () => boolean): void {
    const lease: TrackedLease = { name, isOver, endedAt: undefined };
    for (const key of keys) this.#leases.set(key, lease);
  }

  /**
   * Records that a watch reported the deletion of a key.
   * @throws if its lease was still alive, or has lost another key at another revision.
   */
  deleted(key: string, revision: number): void {
    const lease = this.#leases.get(key);
    if (lease === undefined) return;
    if (!lease.isOver())
      throw new Error(`${key} was deleted at revision ${String(revision)}, and ${lease.name} is alive`);
    lease.endedAt ??= revision;
    if (this.isAtomic && lease.endedAt !== revision)
      throw new Error(
        `keys of ${lease.name} were deleted at revision ${String(lease.endedAt)}, and ${key} at ${String(revision)}`,
      );
  }
}
