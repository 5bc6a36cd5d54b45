import { hostsOf, type ShardMap } from '../directory/shard-map.js';
import type { Conditions } from './conditions.js';

/** The weight of each group, such as its size. Default: 1. */
export type GroupWeights = ReadonlyMap<string, number>;

interface Host {
  readonly id: string;
  readonly zone: string;
  /** Whether it keeps its replicas: it is neither drained nor dead. */
  readonly isUsable: boolean;
  readonly isUp: boolean;
  readonly isAvoided: boolean;
  load: number;
  /** Free bytes. Departing replicas free nothing, because they may leave after others arrive. */
  free: number;
}

interface Group {
  readonly id: string;
  readonly weight: number;
  /** In the order of their ids. */
  hosts: string[];
  /** Hosts that the group cannot move to: those it is leaving and, if the map has no id, all that it has left. */
  readonly left: Set<string>;
  readonly bytes: number;
  /** See `Conditions`. */
  readonly failed: readonly string[];
  readonly lost: readonly string[];
  readonly isAvailable: boolean;
}

type Candidate = Pick<Group, 'hosts' | 'left' | 'bytes'>;

/**
 * A working model of where all replicas are, which a plan modifies. It is deterministic: everything is sorted by id.
 */
export class Placement {
  readonly hosts: readonly Host[];
  readonly groups: readonly Group[];
  readonly #byId: ReadonlyMap<string, Host>;

  constructor(map: ShardMap, weights: GroupWeights, conditions: Conditions) {
    const ids = Object.keys(map.hosts).sort();
    this.hosts = ids.map((id) => {
      const { zone, isLeaving } = map.hosts[id] ?? { zone: undefined };
      // A host without a zone is one of its own; no zone has an empty name.
      return {
        id,
        zone: zone ?? `\0${id}`,
        load: 0,
        free: conditions.free.get(id) ?? Infinity,
        isUsable: isLeaving !== true && !conditions.dead.has(id),
        isUp: !conditions.down.has(id),
        isAvoided: conditions.avoided.has(id),
      };
    });
    this.#byId = new Map(this.hosts.map((host) => [host.id, host]));
    this.groups = Object.entries(map.groups)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([id, group]) => ({
        id,
        weight: weights.get(id) ?? 1,
        hosts: [...(group.wanted ?? group.hosts)].sort(),
        left: new Set([
          ...(map.id === undefined ? group.left : []),
          ...hostsOf(group).filter((host) => group.wanted?.includes(host) === false),
        ]),
        bytes: conditions.bytes.get(id) ?? 0,
        failed: conditions.failed.get(id) ?? [],
        lost: conditions.lost.get(id) ?? [],
        isAvailable: !conditions.unavailable.has(id),
      }));
    for (const { hosts, weight } of this.groups) for (const id of hosts) this.#add(id, weight);
  }

  #add(id: string, weight: number): void {
    const host = this.#byId.get(id);
    if (host !== undefined) host.load += weight;
  }

  host(id: string): Host | undefined {
    return this.#byId.get(id);
  }

  /** How many failure domains the group would be in on these hosts. */
  zonesOf(hosts: readonly string[]): number {
    return new Set(hosts.map((id) => this.#byId.get(id)?.zone)).size;
  }

  canTake({ id, isUsable, isUp, free }: Host, { hosts, left, bytes }: Candidate): boolean {
    return isUsable && !hosts.includes(id) && !left.has(id) && isUp && free >= bytes;
  }

  /** Hosts that could take a replica, the least loaded first. */
  candidates(group: Candidate): Host[] {
    const able = this.hosts.filter((host) => this.canTake(host, group));
    const preferred = able.filter(({ isAvoided }) => !isAvoided);
    return (preferred.length > 0 ? preferred : able).sort((a, b) => a.load - b.load);
  }

  /** The best candidate for a group on `hosts`: preferably in a new zone, and then the least loaded. */
  best(hosts: readonly string[], candidates: readonly Host[]): Host | undefined {
    const zones = new Set(hosts.map((id) => this.#byId.get(id)?.zone));
    return candidates.find(({ zone }) => !zones.has(zone)) ?? candidates[0];
  }

  /** Moves a replica. Without `from` it adds one, and without `to` it removes one. */
  change(group: Group, from: string | undefined, to: string | undefined): void {
    group.hosts = [...group.hosts.filter((id) => id !== from), ...(to === undefined ? [] : [to])].sort();
    if (from !== undefined) {
      group.left.add(from);
      this.#add(from, -group.weight);
    }
    const target = to === undefined ? undefined : this.#byId.get(to);
    if (target === undefined) return;
    target.load += group.weight;
    target.free -= group.bytes;
  }
}
