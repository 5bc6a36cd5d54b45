import type { MapChange } from '../directory/changes.js';
import { DEFAULT_POLICY, type ShardPolicy } from '../directory/policy.js';
import { groupOf, type Move, type ShardMap, shardsOf } from '../directory/shard-map.js';
import { ALL_KEYS } from '../keys/key-range.js';
import { type Conditions, conditionsOf } from '../planner/conditions.js';
import { planAhead, type PlannedChange } from '../planner/plan.js';
import type { ServiceView } from '../survey/service-view.js';
import { differenceOf } from '../survey/shard-shapes.js';
import type { SplitBy } from '../survey/split-key.js';
import { CallRates } from './call-rates.js';
import { Durations } from './durations.js';
import { FailedTargets } from './failed-targets.js';

/** Milliseconds after which a move or a placement is cancelled, if it cannot reach its target. */
export const GIVE_UP_AFTER = 30_000;
/** Shards are merged below this fraction of the split limits, so that the merged shard is far from a new split. */
const MERGE_BELOW = 1 / 4;

/** A shard that is to be split. Its leader has to be asked for the key. */
export interface WantedSplit {
  readonly group: string;
  readonly by: SplitBy;
}

export interface Schedule {
  /** Changes to different groups. Apply them in this order, and only to the map that they were planned for. */
  readonly changes: readonly MapChange[];
  readonly splits: readonly WantedSplit[];
  readonly conditions: Conditions;
}

export function policyOf({ policy }: ShardMap): ShardPolicy {
  return { ...DEFAULT_POLICY, ...policy };
}

/**
 * Decides a service's automatic changes. It remembers only how long conditions have held. A new leader of the
 * directory starts without that, so it acts later, never earlier.
 */
export class Scheduler {
  readonly #durations = new Durations();
  readonly #failedTargets = new FailedTargets();
  readonly #rates = new CallRates();
  /** Whether the plan is being carried out. Its own steps change the map, and must not make it wait again. */
  #isBalancing = false;

  /** Decides the next changes. Call it once for each survey. @param now Monotonic milliseconds. */
  schedule(view: ServiceView, now: number): Schedule {
    const { map } = view;
    const policy = policyOf(map);
    this.#durations.advance(now);
    this.#rates.update(view, now);
    const conditions = this.#conditions(view, policy, now);
    if (map.id === undefined) return { changes: [], splits: [], conditions };
    const cancellations = this.#cancellations(view, policy);
    if (!policy.automatic) this.#isBalancing = false;
    if (!policy.automatic || cancellations.length > 0) return { changes: cancellations, splits: [], conditions };
    const busy = new BusyGroups(map, policy.maxChanges, conditions);
    const placements = this.#plan(view, conditions, policy).filter(({ group }) => busy.take(group));
    const changes: MapChange[] = placements.map(({ group, hosts }) => ({ type: 'place', group, hosts }));
    // A merge has few bytes to move, and frees a group, so it comes before splits.
    const areInitialSplitsDone = (map.cuts ?? []).length === 0;
    if (areInitialSplitsDone) changes.push(...this.#merges(view, conditions, policy, busy));
    const splits = areInitialSplitsDone ? this.#splits(view, conditions, policy, busy) : [];
    return { changes, splits, conditions };
  }

  #conditions(view: ServiceView, { replaceAfter }: ShardPolicy, now: number): Conditions {
    const conditions = conditionsOf(view);
    const dead = [...conditions.down].filter((id) => this.#durations.hasHeld(`down ${id}`, true, replaceAfter));
    const lost = [...conditions.failed].map(([group, hosts]) => {
      const hasStopped = (host: string): boolean => view.replica(group, host)?.failure !== undefined;
      const isLost = (host: string): boolean =>
        this.#durations.hasHeld(`stopped ${group} ${host}`, hasStopped(host), replaceAfter);
      return [group, hosts.filter(isLost)] as const;
    });
    return {
      ...conditions,
      dead: new Set(dead),
      avoided: this.#failedTargets.update(view.map, now, replaceAfter),
      lost: new Map(lost),
    };
  }

  /** Cancels stuck changes even if automation is off, because a change that cannot finish blocks all others. */
  #cancellations(view: ServiceView, { automatic, replaceAfter }: ShardPolicy): MapChange[] {
    const { hosts, groups, moves } = view.map;
    const timeout = automatic ? Math.min(GIVE_UP_AFTER, replaceAfter) : GIVE_UP_AFTER;
    const changes: MapChange[] = [];
    for (const [id, group] of Object.entries(groups)) {
      const arriving = (group.wanted ?? []).filter((host) => !group.hosts.includes(host));
      const isUnreachable = (host: string): boolean =>
        view.host(host)?.isDiskFull !== false || view.replica(id, host)?.failure !== undefined;
      const isStuck = this.#durations.hasHeld(`placement ${id}`, arriving.some(isUnreachable), timeout);
      if (isStuck || arriving.some((host) => hosts[host]?.isLeaving === true))
        changes.push({ type: 'place', group: id, hosts: group.hosts });
    }
    for (const { id, target, phase } of moves)
      if (this.#durations.hasHeld(`move ${id}`, phase === 'copy' && !view.isAvailable(target), GIVE_UP_AFTER))
        changes.push({ type: 'step', move: id, phase: 'cancel' });
    return changes;
  }

  /**
   * The placements that are due. Dead replicas are replaced at once. Other changes wait until the hosts and the map
   * have been stable for a while.
   */
  #plan(view: ServiceView, conditions: Conditions, { balanceAfter, maxChanges }: ShardPolicy): PlannedChange[] {
    const { map } = view;
    const { down, dead, lost } = conditions;
    const hosts = JSON.stringify([Object.keys(map.hosts), [...down], Object.values(map.hosts), map.replicas]);
    const areHostsSteady = this.#durations.hasHeld(`hosts ${hosts}`, true, balanceAfter);
    const active = activeChanges(map, conditions);
    const isMapSteady = this.#durations.hasHeld(`epoch ${map.epoch}`, active.moves === 0, balanceAfter);
    const planned = planAhead(map, conditions, maxChanges);
    const isPlacing = active.placements > 0;
    this.#isBalancing = areHostsSteady && (this.#isBalancing || isMapSteady) && (planned.length > 0 || isPlacing);
    // A host that restarts would get its share back a moment later.
    const isAnyHostAway = [...down].some((id) => !dead.has(id) && map.hosts[id]?.isLeaving !== true);
    const firstOfGroup = new Map<string, PlannedChange>();
    for (const change of planned) if (!firstOfGroup.has(change.group)) firstOfGroup.set(change.group, change);
    const isRepair = ({ group, from = '' }: PlannedChange): boolean =>
      dead.has(from) || lost.get(group)?.includes(from) === true;
    const isDue = ({ reason }: PlannedChange): boolean =>
      this.#isBalancing && !(isAnyHostAway && (reason === 'load' || reason === 'zones'));
    const first = [...firstOfGroup.values()];
    return [...first.filter(isRepair), ...first.filter((change) => !isRepair(change) && isDue(change))];
  }

  #splits(view: ServiceView, conditions: Conditions, policy: ShardPolicy, busy: BusyGroups): WantedSplit[] {
    const { splitBytes, splitRate, balanceAfter } = policy;
    const upHosts = Object.keys(view.map.hosts).length - conditions.down.size;
    const splits: WantedSplit[] = [];
    for (const group of new Set(view.map.shards.map((shard) => shard.group))) {
      const rate = this.#rates.of(group) ?? 0;
      // A split helps only if another host can take some of the calls.
      const isHot = splitRate > 0 && rate > splitRate && rate > this.#rates.total / upHosts;
      const isBusy = this.#durations.hasHeld(`busy ${group}`, isHot && !busy.has(group), balanceAfter);
      const isLarge = splitBytes > 0 && (view.leader(group)?.bytes ?? 0) > splitBytes;
      if ((isLarge || isBusy) && isHealthy(conditions, group) && !busy.has(group) && busy.hasCapacity)
        splits.push({ group, by: isLarge ? 'size' : 'calls' });
    }
    return splits;
  }

  #merges(view: ServiceView, conditions: Conditions, policy: ShardPolicy, busy: BusyGroups): MapChange[] {
    const { map } = view;
    const shards = shardsOf(map, ALL_KEYS);
    const automatic = new Set(map.automaticSplits);
    const changes: MapChange[] = [];
    for (const [i, { group, ...range }] of shards.entries()) {
      const to = shards[i - 1]?.group;
      if (to === undefined || !automatic.has(range.from)) continue;
      const isSmall =
        isBelow(
          (view.leader(group)?.bytes ?? Infinity) + (view.leader(to)?.bytes ?? Infinity),
          policy.splitBytes || DEFAULT_POLICY.splitBytes,
        ) &&
        isBelow(
          (this.#rates.of(group) ?? Infinity) + (this.#rates.of(to) ?? Infinity),
          policy.splitRate || DEFAULT_POLICY.splitRate,
        );
      if (!this.#durations.hasHeld(`small ${to} ${group}`, isSmall, policy.mergeAfter)) continue;
      // The move would be cancelled again and again, and keep both groups from migrating.
      if (differenceOf(view, group, to) !== undefined) continue;
      const fits = groupOf(map, to)?.hosts.every((id) => (conditions.free.get(id) ?? Infinity) >= view.bytes(group));
      if (fits === true && isHealthy(conditions, group) && isHealthy(conditions, to) && busy.take(group, to))
        changes.push({ type: 'move', range, to });
    }
    return changes;
  }
}

function isBelow(value: number, limit: number): boolean {
  return value < limit * MERGE_BELOW;
}

function isHealthy({ unavailable, failed }: Conditions, group: string): boolean {
  return !unavailable.has(group) && failed.get(group)?.length === 0;
}

/** Counts the changes that do work. One that waits for a group without a majority must not hold up other groups. */
function activeChanges(
  { groups, moves }: ShardMap,
  { unavailable }: Conditions,
): { placements: number; moves: number } {
  // The new group of a split has no majority until it has begun, and the move is cancelled if that takes long.
  const canMove = ({ source, target, phase }: Move): boolean =>
    !unavailable.has(source) && (phase === 'copy' || !unavailable.has(target));
  return {
    placements: Object.entries(groups).filter(([id, { wanted }]) => wanted !== undefined && !unavailable.has(id))
      .length,
    moves: moves.filter(canMove).length,
  };
}

/** The groups that take part in a change, and how many more changes may begin. */
class BusyGroups {
  readonly #groups: Set<string>;
  #capacity: number;

  constructor(map: ShardMap, maxChanges: number, conditions: Conditions) {
    const { groups, moves } = map;
    const active = activeChanges(map, conditions);
    const placed = Object.keys(groups).filter((id) => groups[id]?.wanted !== undefined);
    this.#groups = new Set([...placed, ...moves.flatMap(({ source, target }) => [source, target])]);
    this.#capacity = maxChanges - active.placements - active.moves;
  }

  get hasCapacity(): boolean {
    return this.#capacity > 0;
  }

  has(group: string): boolean {
    return this.#groups.has(group);
  }

  /** Counts one more change, if it may begin. */
  take(...groups: readonly string[]): boolean {
    if (!this.hasCapacity || groups.some((group) => this.has(group))) return false;
    for (const group of groups) this.#groups.add(group);
    this.#capacity--;
    return true;
  }
}
