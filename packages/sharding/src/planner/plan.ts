import { replicasWanted, type ShardMap } from '../directory/shard-map.js';
import { type Conditions, NOTHING_KNOWN } from './conditions.js';
import { type GroupWeights, Placement } from './placement.js';

/** The addition, removal or move of one replica. */
export interface PlannedChange {
  readonly group: string;
  readonly from?: string | undefined;
  readonly to?: string | undefined;
  /** The group's hosts after the change. */
  readonly hosts: readonly string[];
  readonly reason: 'host leaves' | 'replica is missing' | 'replica is too many' | 'zones' | 'load';
}

type Group = Placement['groups'][number];

/**
 * Plans replica changes with these goals, by priority: each group has the configured number of replicas, on hosts that
 * are not drained, in as many zones as possible; and the hosts have equal load. Nothing moves needlessly.
 *
 * This is a pure function. Apply the changes in order: none reduces a group's replicas, unless it has too many.
 * Planning terminates, since each change for load lowers the sum of the squared loads.
 */
export function plan(map: ShardMap, weights: GroupWeights = new Map()): PlannedChange[] {
  return planWith(map, NOTHING_KNOWN, weights);
}

/** Like `plan`, but nothing moves to a host that is down or full, and groups without a majority stay unchanged. */
export function planWith(map: ShardMap, conditions: Conditions, weights: GroupWeights = new Map()): PlannedChange[] {
  return planChanges(new Placement(map, weights, conditions), map.replicas);
}

/** Like `planWith`, but limits the changes for load, since finding each one scans all groups. */
export function planAhead(map: ShardMap, conditions: Conditions, maxForLoad: number): PlannedChange[] {
  return planChanges(new Placement(map, new Map(), conditions), map.replicas, maxForLoad);
}

/** Describes what is still wrong after the plan. Empty if the plan reaches its goal. */
export function obstaclesOf(map: ShardMap, conditions: Conditions, weights: GroupWeights = new Map()): string[] {
  const placement = new Placement(map, weights, conditions);
  planChanges(placement, map.replicas, 0);
  const wanted = replicasWanted(map, placement.hosts.filter(({ isUsable }) => isUsable).length);
  return placement.groups.flatMap((group) => {
    const { id, hosts, failed } = group;
    // A group without keys is new, or about to be removed.
    if (!group.isAvailable && id !== map.directory && map.shards.every((shard) => shard.group !== id)) return [];
    if (!group.isAvailable) return [`${id} has no leader or no majority, so its members cannot change`];
    const stuck = hosts.filter((host) => placement.host(host)?.isUsable !== true);
    if (stuck.length > 0) return [`${id} cannot leave ${stuck.join(' and ')}: ${whyNoHost(placement, group)}`];
    if (hosts.length < wanted)
      return [`${id} has ${hosts.length} of ${wanted} replicas: ${whyNoHost(placement, group)}`];
    return hosts
      .filter((host) => failed.includes(host))
      .map((host) =>
        placement.host(host)?.isUp === true
          ? `${id} has no working replica on ${host}`
          : `${id} has a replica on ${host}, which is down: start that host, or drain it`,
      );
  });
}

function whyNoHost(placement: Placement, group: Group): string {
  const others = placement.hosts.filter(({ id, isUsable }) => isUsable && !group.hosts.includes(id));
  const reasons = others.map(({ id, isUp }) => {
    if (!isUp) return `${id} is down`;
    if (group.left.has(id)) return `it can return to ${id} only with cluster version 5 of the directory`;
    return `${id} has no capacity for ${group.bytes} bytes within its quota or on its disk`;
  });
  return reasons.length === 0 ? 'there is no other host: add one, or lower the number of replicas' : reasons.join(', ');
}

function planChanges(placement: Placement, replicas: number, maxForLoad = Infinity): PlannedChange[] {
  const changes: PlannedChange[] = [];
  const addChange = (
    group: Group,
    from: string | undefined,
    to: string | undefined,
    reason: PlannedChange['reason'],
  ): void => {
    placement.change(group, from, to);
    changes.push({ group: group.id, from, to, hosts: group.hosts, reason });
  };
  for (const group of placement.groups) if (group.isAvailable) repair(placement, group, replicas, addChange);
  for (let count = 0; count < maxForLoad; count++) {
    const next = nextLoadMove(placement);
    if (next === undefined) break;
    addChange(next.group, next.from, next.to, 'load');
  }
  return changes;
}

/** The hosts for a new group. @throws nothing if hosts are lacking: it returns fewer, or none. */
export function placeNew(map: ShardMap, weights: GroupWeights = new Map()): string[] {
  return placeNewWith(map, NOTHING_KNOWN, 0, weights);
}

/**
 * Like `placeNew`, on hosts that are up and have capacity. If there are too few, hosts that are down but not dead get
 * a minority of the replicas, so that a restart costs no replica. Empty if there are too few hosts even then.
 */
export function placeNewWith(
  map: ShardMap,
  conditions: Conditions,
  bytes: number,
  weights: GroupWeights = new Map(),
): string[] {
  const placement = new Placement(map, weights, conditions);
  const group = { hosts: [] as string[], left: new Set<string>(), bytes };
  const usable = placement.hosts.filter(({ isUsable }) => isUsable);
  const fill = (count: number, candidates: () => Placement['hosts']): void => {
    while (group.hosts.length < count) {
      const host = placement.best(group.hosts, candidates());
      if (host === undefined) return;
      group.hosts.push(host.id);
    }
  };
  const wanted = Math.min(map.replicas, usable.length);
  fill(wanted, () => placement.candidates(group));
  if (2 * group.hosts.length > wanted)
    fill(wanted, () => usable.filter(({ id, isUp }) => !isUp && !group.hosts.includes(id)));
  return group.hosts.length < wanted ? [] : group.hosts.sort();
}

type AddChange = (
  group: Group,
  from: string | undefined,
  to: string | undefined,
  reason: PlannedChange['reason'],
) => void;

function repair(placement: Placement, group: Group, replicas: number, addChange: AddChange): void {
  const isLeaving = (id: string): boolean => placement.host(id)?.isUsable !== true || group.lost.includes(id);
  const bestOf = (hosts: readonly string[]) => placement.best(hosts, placement.candidates(group));
  const hasFailed = (id: string): number => Number(group.failed.includes(id));
  for (const from of group.hosts.filter(isLeaving).sort((a, b) => hasFailed(b) - hasFailed(a))) {
    const to = bestOf(group.hosts.filter((id) => id !== from));
    // A replica without a possible target stays, unless the group has enough others.
    if (group.hosts.length > replicas) addChange(group, from, undefined, 'host leaves');
    else if (to !== undefined) addChange(group, from, to.id, 'host leaves');
  }
  for (let to = bestOf(group.hosts); group.hosts.length < replicas && to !== undefined; to = bestOf(group.hosts))
    addChange(group, undefined, to.id, 'replica is missing');
  while (group.hosts.length > replicas)
    addChange(group, leastNeeded(placement, group), undefined, 'replica is too many');
  while (isComplete(group)) {
    const from = leastNeeded(placement, group);
    const rest = group.hosts.filter((id) => id !== from);
    const to = bestOf(rest);
    if (to === undefined || to.isAvoided || placement.zonesOf([...rest, to.id]) <= placement.zonesOf(group.hosts))
      return;
    addChange(group, from, to.id, 'zones');
  }
}

/** Whether all its replicas work. Other groups do not move for zones or load. */
function isComplete({ hosts, failed, isAvailable }: Group): boolean {
  return isAvailable && !hosts.some((id) => failed.includes(id));
}

/** The replica that a group needs least: one that has failed, then one that shares its zone, then by load. */
function leastNeeded(placement: Placement, { hosts, failed }: Group): string | undefined {
  const zones = placement.zonesOf(hosts);
  const sharesZone = (id: string): boolean => placement.zonesOf(hosts.filter((other) => other !== id)) === zones;
  const loadOf = (id: string): number => placement.host(id)?.load ?? 0;
  const hasFailed = (id: string): number => Number(failed.includes(id));
  return [...hosts].sort(
    (a, b) => hasFailed(b) - hasFailed(a) || Number(sharesZone(b)) - Number(sharesZone(a)) || loadOf(b) - loadOf(a),
  )[0];
}

/** The move that best evens out the load: from the most loaded possible source to the least loaded possible target. */
function nextLoadMove(
  placement: Placement,
): { readonly group: Group; readonly from: string; readonly to: string } | undefined {
  const byLoad = placement.hosts.filter(({ isUsable }) => isUsable).sort((a, b) => b.load - a.load);
  const lightest = placement.groups.reduce(
    (least, { weight }) => (weight > 0 ? Math.min(least, weight) : least),
    Infinity,
  );
  for (const from of byLoad)
    for (const to of [...byLoad].reverse()) {
      const gap = from.load - to.load;
      if (gap <= lightest) break;
      if (to.isAvoided || !to.isUp) continue;
      // Choose the group whose weight is closest to half the difference.
      const [group] = placement.groups

        .filter((each) => {
          const { weight, hosts } = each;
          if (weight <= 0 || weight >= gap || !hosts.includes(from.id)) return false;
          if (!placement.canTake(to, each) || !isComplete(each)) return false;
          const moved = [...hosts.filter((id) => id !== from.id), to.id];
          return placement.zonesOf(moved) >= placement.zonesOf(hosts);
        })
        .sort((a, b) => Math.abs(a.weight - gap / 2) - Math.abs(b.weight - gap / 2));
      if (group !== undefined) return { group, from: from.id, to: to.id };
    }
  return undefined;
}

/** A group gets another leader. */
export interface PlannedLeader {
  readonly group: string;
  readonly from: string;
  readonly to: string;
}

/**
 * Spreads leaders over hosts, since a leader does most of its group's work.
 * @param leaders The leader's host for each group, if known.
 */
export function planLeaders(map: ShardMap, leaders: ReadonlyMap<string, string>): PlannedLeader[] {
  const current = new Map([...leaders].sort(([a], [b]) => (a < b ? -1 : 1)));
  const counts = new Map(Object.keys(map.hosts).map((id) => [id, 0]));
  for (const host of current.values()) counts.set(host, (counts.get(host) ?? 0) + 1);
  const countOf = (host: string): number => (map.hosts[host]?.isLeaving === true ? Infinity : (counts.get(host) ?? 0));
  const changes: PlannedLeader[] = [];
  for (;;) {
    let best: (PlannedLeader & { readonly gain: number }) | undefined;
    for (const [group, from] of current)
      for (const to of [...(map.groups[group]?.hosts ?? [])].sort()) {
        const gain = countOf(from) - countOf(to);
        if (gain >= 2 && gain > (best?.gain ?? 0)) best = { group, from, to, gain };
      }
    if (best === undefined) return changes;
    const { group, from, to } = best;
    current.set(group, to);
    counts.set(from, (counts.get(from) ?? 0) - 1);
    counts.set(to, (counts.get(to) ?? 0) + 1);
    changes.push({ group, from, to });
  }
}
