import { groupOf, type ShardMap } from '../directory/shard-map.js';

/** Tracks hosts whose placements were cancelled. Such a host stays the least loaded, and would be chosen again. */
export class FailedTargets {
  #arriving: readonly (readonly [group: string, host: string])[] = [];
  readonly #failedAt = new Map<string, number>();

  /** @returns The hosts that have failed in the last `duration` milliseconds. */
  update(map: ShardMap, now: number, duration: number): Set<string> {
    for (const [group, host] of this.#arriving)
      if (groupOf(map, group)?.left.includes(host) === true && map.hosts[host]?.isLeaving !== true)
        this.#failedAt.set(host, now);
    this.#arriving = Object.entries(map.groups).flatMap(([id, { hosts, wanted = [] }]) =>
      wanted.filter((host) => !hosts.includes(host)).map((host) => [id, host] as const),
    );
    for (const [host, at] of this.#failedAt) if (now - at > duration) this.#failedAt.delete(host);
    return new Set(this.#failedAt.keys());
  }
}
