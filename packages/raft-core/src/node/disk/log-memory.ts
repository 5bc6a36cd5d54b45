/**
 * A larger cache keeps only entries that the app or a follower still needs. Each entry retains the buffer that it was
 * received in, so a full cache would add about 20 MiB to a busy node.
 */
const SMALL_CACHE_BYTES = 1024 * 1024;

/** A group whose log has entries in memory. */
export interface LogOwner {
  readonly cachedLogBytes: number;
  /** Evicts the entries that the group does not need in memory. */
  uncacheLog(): void;
}

/**
 * Bounds the total log cache of a host, because per-group limits add up to too much with thousands of groups. The cost
 * per write does not depend on the number of groups.
 */
export class LogMemory {
  readonly #limit: () => number;
  /** The last known cache size of each group, least recently updated first. */
  readonly #owners = new Map<LogOwner, number>();
  #bytes = 0;

  /** @param limit Returns the current limit on the total, in bytes. */
  constructor(limit: () => number) {
    this.#limit = limit;
  }

  /** Call this when a group's cache size has changed. */
  changed(owner: LogOwner): void {
    this.#recount(owner);
    // Evict at most two groups per call: the total still falls, and no write pays for all groups.
    for (let n = 0; n < 2 && this.#bytes > this.#limit(); n++) {
      const [oldest] = this.#owners.keys();
      if (oldest === undefined || oldest === owner) return;
      oldest.uncacheLog();
      this.#recount(oldest);
    }
  }

  /** Call this when entries of a group have become durable. */
  written(owner: LogOwner): void {
    if (owner.cachedLogBytes > SMALL_CACHE_BYTES) owner.uncacheLog();
    this.changed(owner);
  }

  /** Evicts the cache of a resting group. Later reads go to the storage. */
  rests(owner: LogOwner): void {
    if (owner.cachedLogBytes === 0) return;
    owner.uncacheLog();
    this.#recount(owner);
  }

  /** The group has ended. */
  delete(owner: LogOwner): void {
    this.#bytes -= this.#owners.get(owner) ?? 0;
    this.#owners.delete(owner);
  }

  #recount(owner: LogOwner): void {
    this.delete(owner);
    const bytes = owner.cachedLogBytes;
    if (bytes === 0) return;
    this.#owners.set(owner, bytes);
    this.#bytes += bytes;
  }
}
