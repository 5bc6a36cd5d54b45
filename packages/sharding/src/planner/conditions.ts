import { hostsOf } from '../directory/shard-map.js';
import type { ServiceView } from '../survey/service-view.js';

/** A host gets replicas up to this fraction of its quota. The remainder is for growth of its existing replicas. */
const MAX_FILL = 0.9;

/** The observed state of hosts and groups, which the map does not have. */
export interface Conditions {
  /** Hosts that do not respond. They keep their replicas, but get no new ones. */
  readonly down: ReadonlySet<string>;
  /** Hosts whose replicas are to be rebuilt elsewhere. */
  readonly dead: ReadonlySet<string>;
  /** Hosts on which a placement has failed lately. They get a replica only if a group needs one, and no other can. */
  readonly avoided: ReadonlySet<string>;
  /** Bytes that each host can still take. A host that is not named has no limit. */
  readonly free: ReadonlyMap<string, number>;
  readonly bytes: ReadonlyMap<string, number>;
  /** For each group, its hosts without a working voter. */
  readonly failed: ReadonlyMap<string, readonly string[]>;
  /** For each group, the hosts whose replica is to be rebuilt elsewhere, though the host is up. */
  readonly lost: ReadonlyMap<string, readonly string[]>;
  /** Groups without a leader or a majority. Their members cannot change. */
  readonly unavailable: ReadonlySet<string>;
}

export const NOTHING_KNOWN: Conditions = {
  down: new Set(),
  dead: new Set(),
  avoided: new Set(),
  unavailable: new Set(),
  free: new Map(),
  bytes: new Map(),
  failed: new Map(),
  lost: new Map(),
};

export function conditionsOf(view: ServiceView): Conditions {
  const { hosts, groups, moves } = view.map;
  const ids = Object.keys(groups);
  const bytes = new Map(ids.map((id) => [id, view.bytes(id)]));
  const free = new Map<string, number>();
  for (const id of Object.keys(hosts)) {
    const { quota, isDiskFull = false } = view.host(id) ?? {};
    if (isDiskFull) free.set(id, -1);
    else if (quota !== undefined) free.set(id, quota.limit * MAX_FILL - quota.used);
  }
  // Reserve space for data in transit, which the host's report does not include yet.
  const reserve = (host: string, group: string, size: number): void => {
    const missing = Math.max(0, size - (view.replica(group, host)?.bytes ?? 0));
    if (free.has(host)) free.set(host, (free.get(host) ?? 0) - missing);
  };
  for (const [id, group] of Object.entries(groups))
    for (const host of group.wanted ?? group.hosts) reserve(host, id, bytes.get(id) ?? 0);
  for (const { source, target, phase } of moves) {
    const group = groups[target];
    if (phase !== 'copy' || group === undefined) continue;
    for (const host of hostsOf(group)) reserve(host, target, (bytes.get(source) ?? 0) / 2);
  }
  const failedOf = (id: string): string[] =>
    (groups[id]?.hosts ?? []).filter((host) => view.replicaProblem(id, host) !== undefined);
  return {
    ...NOTHING_KNOWN,
    down: new Set(Object.keys(hosts).filter((id) => view.host(id) === undefined)),
    unavailable: new Set(ids.filter((id) => !view.isAvailable(id))),
    free,
    bytes,
    failed: new Map(ids.map((id) => [id, failedOf(id)])),
  };
}
