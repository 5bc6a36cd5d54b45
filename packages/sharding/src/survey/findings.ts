// All that a survey shows of a sharded service, for the command lines and the page.
import {
  type Backlog,
  byCommand,
  byHand,
  connectionProblems,
  type Findings,
  lagProblem,
  MAX_LAG,
  type Problem,
  type Quorum,
  warningOf,
  backupSummary,
  clockProblems,
  type GatedFix,
  hasBegun,
  versionProblems,
} from '@lolraft/raft-client/internal';
import type { MembershipStatus } from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import type { ShardMap } from '../directory/shard-map.js';
import { conditionsOf } from '../planner/conditions.js';
import { planAhead } from '../planner/plan.js';
import { diagnoseShards, isDirectoryDown, namesText, usedGroups } from './diagnose.js';
import type { GroupHealth, ServiceHealth } from './health.js';
import { ServiceView } from './service-view.js';
import { MAX_MOVE_STALL, type Stalled } from './stalled-transfers.js';
import { reportedProblems } from './replica-problems.js';

/**
 * @param stalled The stalled transfers, from the earlier surveys of a host.
 * @param fixes For tests: see `versionProblems`.
 */
export function findingsOf(
  view: ServiceView,
  health: ServiceHealth,
  stalled: Stalled = { moves: [], loads: [] },
  fixes?: readonly GatedFix[],
): Findings {
  const { map, reports } = view;
  const unconverted = unconvertedProblem(map, view.leader(map.first)?.leadership?.membership);
  // The target of a move may get its keys at any moment.
  const targets = health.groups.filter(
    ({ id }) => map.moves.some(({ target }) => target === id) && view.isAvailable(id),
  );
  const inContact = new ServiceView(map, reports, { needsContact: true });
  const quorums = [...new Set([...usedGroups(health), ...targets])].map((group) => quorumOf(inContact, group));
  const versions = health.groups
    .flatMap(({ id }) => view.leader(id) ?? [])
    .filter(hasBegun)
    .flatMap(({ leadership }) => leadership?.clusterVersion ?? []);
  const problems = [
    ...diagnoseShards(health),
    ...stalled.loads,
    ...health.hosts.flatMap(({ id }) => replicaProblems(view, id)),
    ...connectionProblems(quorums),
    ...drainProblems(view, health),
    ...stallProblems(stalled.moves),
    ...(unconverted === undefined ? [] : [unconverted]),
    ...versionProblems(versions, fixes),
  ];
  const hosts = health.hosts.flatMap(({ id }) => view.host(id) ?? []);
  problems.push(...clockProblems(new Map(hosts.map(({ id, clock }) => [id, clock])), problems));
  return { problems, quorums, backlogs: backlogsOf(view, health), backup: backupSummary(hosts, problems) };
}

function quorumOf(view: ServiceView, { id: group, state }: GroupHealth): Quorum {
  const leader = view.leader(group);
  const membership = leader?.leadership?.membership;
  const members = membership?.members ?? view.voters(group).map((id) => ({ id, role: 'voter' as const }));
  const follows = (host: string): boolean =>
    state !== 'unavailable' &&
    view.replicaProblem(group, host) === undefined &&
    view.replica(group, host)?.term === leader?.term;
  return {
    group,
    members: members.map(({ id, role }) => {
      const host = hostOfReplica(id);
      return { id: host, role, follows: follows(host), unreached: view.replica(group, host)?.unreached };
    }),
    isConfirmed: membership?.committed ?? false,
  };
}

function replicaProblems(view: ServiceView, host: string): Problem[] {
  const reported = reportedProblems(view, host).map((problem) => ({ ...problem, subject: host }));
  if (reported.some(({ impairs }) => impairs === host)) return reported;
  // A replica that moves to the host is behind too, but it does not vote yet.
  const voters = (view.host(host)?.replicas ?? []).filter(
    ({ group, failure }) => failure === undefined && view.voters(group).includes(host),
  );
  const lags = voters.some(
    ({ group, appliedIndex }) => (view.leader(group)?.appliedIndex ?? 0) - appliedIndex > MAX_LAG,
  );
  return lags ? [...reported, lagProblem(host)] : reported;
}

/**
 * The replicas that are behind their leader's last index. Reports have no commit index, but an available group soon
 * commits all entries of its leader. A replica that loads a snapshot has a longer limit, in `StalledTransfers`.
 */
function backlogsOf(view: ServiceView, { groups }: ServiceHealth): Backlog[] {
  return groups.flatMap(({ id: group, state, live }) => {
    const leader = view.leader(group);
    if (leader === undefined || state === 'unavailable') return [];
    return live.flatMap((node) => {
      const replica = view.replica(group, node);
      if (replica === undefined || replica.isLoading === true || replica.appliedIndex >= leader.lastIndex) return [];
      return { node, group, applied: replica.appliedIndex, target: leader.lastIndex };
    });
  });
}

/** Names the learners of the first group that have never run with shards. The map does not wait for them. */
export function unconvertedProblem(map: ShardMap, first: MembershipStatus | undefined): Problem | undefined {
  if (map.epoch === 0 || map.isInferred === true) return undefined;
  const learners = first?.members.filter(({ role }) => role === 'learner') ?? [];
  const ids = learners.map(({ id }) => hostOfReplica(id)).filter((id) => !Object.hasOwn(map.hosts, id));
  if (ids.length === 0) return undefined;
  return warningOf(
    'conversion',
    `the conversion to shards waits for ${ids.join(', ')}`,
    byHand('restart each with shards, or remove it'),
  );
}

/** Warnings for drained hosts that run, and have replicas for which the planner finds no other host. */
function drainProblems(view: ServiceView, health: ServiceHealth): Problem[] {
  const { map } = view;
  const drained = health.hosts.filter(({ id, problem }) => problem === undefined && map.hosts[id]?.isLeaving === true);
  if (drained.length === 0 || isDirectoryDown(health)) return [];
  const planned = new Map(planAhead(map, conditionsOf(view), 0).map(({ group, hosts }) => [group, hosts]));
  return drained.flatMap(({ id }): Problem[] => {
    const staying = Object.entries(map.groups).flatMap(([group, { hosts, wanted }]) =>
      (planned.get(group) ?? wanted ?? hosts).includes(id) && view.isAvailable(group) ? group : [],
    );
    if (staying.length === 0) return [];
    const text = `${id} is drained, but no other host can take ${namesText(staying)}`;
    return [
      warningOf('drainBlocked', text, byCommand(`raftctl shards undrain ${id}`, 'add a host, or keep this one:'), {
        subject: id,
      }),
    ];
  });
}

function stallProblems(moves: readonly string[]): Problem[] {
  if (moves.length === 0) return [];
  const text = `no progress in ${namesText(moves)} for over ${MAX_MOVE_STALL / 1_000} seconds`;
  return [warningOf('moveStalled', text, byHand('read the log of the directory leader'))];
}
