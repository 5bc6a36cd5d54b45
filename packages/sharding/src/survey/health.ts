import type { VersionRange } from '@lolraft/raft-core';
import { hostOfReplica, type Failure, groundsOf, type FailedCheck } from '@lolraft/raft-core/internal';
import { type Move, replicasWanted, type ShardMap, type ShardRange, shardsOf } from '../directory/shard-map.js';
import { ALL_KEYS, type Key } from '../keys/key-range.js';
import { KeySet } from '../keys/key-set.js';
import type { HostQuota, Reports } from './reports.js';
import { ServiceView } from './service-view.js';

/** The cluster versions of 0.3.0 and 0.4.0, whose hosts report none. */
const UNREPORTED_VERSIONS: VersionRange = { min: 1, max: 10 };

export interface HostHealth {
  readonly id: string;
  /** A readable reason why the host is down. Undefined if it is up. */
  readonly problem?: string | undefined;
  /** The error of the request for the host's report. */
  readonly error?: Failure;
  /** @internal The cluster versions that the host's build supports. Undefined if the host does not respond. */
  readonly versions?: VersionRange | undefined;
  readonly isDiskFull: boolean;
  readonly quota?: HostQuota | undefined;
  /** The failed checks of the host option `problems`. */
  readonly failedChecks?: readonly FailedCheck[] | undefined;
  /** How many working voters the host has, and how many of them lead. */
  readonly replicas: number;
  readonly leaders: number;
  /** The groups in which the host has a learner that the map does not have as a member. */
  readonly learnerOf: readonly string[];
  /** Whether the host has missed a recovery of the directory. It may have writes that the service lacks. */
  readonly isExcluded: boolean;
  /** The groups in which the host's replica differs from others, and how the first one does. */
  readonly divergence?: { readonly groups: readonly string[]; readonly message: string } | undefined;
}

export interface GroupHealth {
  readonly id: string;
  /**
   * An `under-replicated` group serves, but has fewer working voters than it has or should have, or is changing its
   * members.
   */
  readonly state: 'healthy' | 'under-replicated' | 'unavailable';
  /** The host of the group's leader. */
  readonly leader?: string | undefined;
  /** Hosts with a working voter. */
  readonly live: readonly string[];
  /** The group's other hosts, each with a readable reason. */
  readonly missing: readonly { readonly host: string; readonly problem: string }[];
  /** How many working voters the group should have. */
  readonly wanted: number;
  readonly bytes: number;
  /** True if no replica has reported a size. `bytes` is then 0. */
  readonly isUnmeasured?: boolean;
  /** Whether the group waits for the end of a recovery. */
  readonly isHalted: boolean;
}

export interface MoveProgress extends Move {
  /** The copy round, from 0, and the next key to copy. Undefined if the target is not copying. */
  readonly round?: number | undefined;
  readonly next?: Key | undefined;
  /** The target's total size, including its other keys. */
  readonly targetBytes: number;
}

/** The state of a sharded service, by what its hosts report. */
export interface ServiceHealth {
  /** The map may be stale if the directory is unavailable. */
  readonly map: ShardMap;
  readonly hosts: readonly HostHealth[];
  readonly groups: readonly GroupHealth[];
  readonly moves: readonly MoveProgress[];
  /** Shards, or parts of them, whose keys cannot be read or written now. */
  readonly unserved: readonly ShardRange[];
}

export function healthOf({ map, reports }: ServiceView): ServiceHealth {
  // A follower that is cut off acknowledges nothing, though that is no reason for the reconciler to replace it.
  const view = new ServiceView(map, reports, { needsContact: true });
  const usable = Object.values(map.hosts).filter(({ isLeaving }) => isLeaving !== true).length;
  const replicas = replicasWanted(map, usable);
  const groups = Object.keys(map.groups).map((id) => groupHealth(view, id, replicas));
  const learners = groups.flatMap(({ id }) => view.learners(id).map((host) => ({ group: id, host })));
  const hosts = Object.keys(map.hosts).map((id) => ({
    id,
    problem: view.hostProblem(id),
    ...requestError(view.reports[id]),
    versions: versionsOf(view.reports[id]),
    isDiskFull: view.host(id)?.isDiskFull ?? false,
    quota: view.host(id)?.quota,
    failedChecks: view.host(id)?.failedChecks,
    replicas: groups.filter(({ live }) => live.includes(id)).length,
    leaders: groups.filter(({ leader }) => leader === id).length,
    learnerOf: learners.filter(({ host }) => host === id).map(({ group }) => group),
    isExcluded: isExcluded(view.reports[id]),
    divergence: divergenceOf(view, id),
  }));
  const moves = map.moves.map((move) => {
    const { round, next } = view.leader(move.target)?.standing?.coming ?? {};
    return { ...move, round, next, targetBytes: view.bytes(move.target) };
  });
  const shards = map.epoch === 0 ? [] : shardsOf(map, ALL_KEYS);
  return { map, hosts, groups, moves, unserved: shards.flatMap((shard) => unservedParts(view, shard)) };
}

function divergenceOf(view: ServiceView, host: string): HostHealth['divergence'] {
  const replicas = view.host(host)?.replicas.filter(({ divergence }) => divergence !== undefined) ?? [];
  const message = replicas[0]?.divergence;
  return message === undefined ? undefined : { groups: replicas.map(({ group }) => group), message };
}

function requestError(report: Reports[string] | undefined): Pick<HostHealth, 'error'> {
  return report !== undefined && 'failure' in report
    ? { error: { message: report.failure, ...groundsOf(report) } }
    : {};
}

function versionsOf(report: Reports[string] | undefined): VersionRange | undefined {
  return report === undefined || 'failure' in report ? undefined : (report.versions ?? UNREPORTED_VERSIONS);
}

function isExcluded(report: Reports[string] | undefined): boolean {
  return report !== undefined && !('failure' in report) && report.isExcluded === true;
}

function groupHealth(view: ServiceView, id: string, replicas: number): GroupHealth {
  const hosts = [...new Set([...view.voters(id), ...(view.map.groups[id]?.hosts ?? [])])];
  const missing = hosts.flatMap((host) => {
    const problem = view.replicaProblem(id, host);
    // The map follows a change of members a moment later.
    return problem === undefined ||
      (view.map.groups[id]?.wanted?.includes(host) === false && !view.voters(id).includes(host))
      ? []
      : [{ host, problem }];
  });
  const live = view.liveVoters(id);
  const wanted = Math.max(replicas, live.length + missing.length);
  const leader = view.leader(id)?.id;
  const isComplete = live.length >= wanted && !view.isChanging(id);
  const state = view.isAvailable(id) ? (isComplete ? 'healthy' : 'under-replicated') : 'unavailable';
  const isHalted = view.leader(id)?.standing?.halted !== undefined;
  const isUnmeasured = hosts.every((host) => view.replica(id, host)?.bytes === undefined);
  return {
    id,
    state,
    isHalted,
    leader: leader && hostOfReplica(leader),
    live,
    missing,
    wanted,
    bytes: view.bytes(id),
    isUnmeasured,
  };
}

/**
 * The parts of a shard that its group does not serve, as the group's log decides. The map and the reports differ in
 * age, so keys may have moved.
 */
function unservedParts(view: ServiceView, shard: ShardRange): ShardRange[] {
  if (!view.isAvailable(shard.group)) return [shard];
  const standing = view.leader(shard.group)?.standing;
  if (standing === undefined) return [];
  if (standing.halted?.isForced === true || standing.staged !== undefined) return [shard];
  const moves = view.map.moves.filter(({ source, target }) => source === shard.group || target === shard.group);
  const moving = moves.filter(({ source, target }) => view.isAvailable(source) && view.isAvailable(target));
  const unserved = new KeySet([shard]);
  for (const range of [...standing.held, ...moving.map((move) => move.range)]) unserved.delete(range);
  return unserved.ranges.map(({ from, to }) => ({ from, to, group: shard.group }));
}
