import { diskFullProblem, divergenceProblem, type Problem } from '@lolraft/raft-core/internal';
import {
  directoryLines,
  downAdvice,
  downHosts,
  haltedLines,
  isDirectoryDown,
  missingLines,
  namesText,
  recoveryAdvice,
  shortageLines,
  sizeText,
  usedGroups,
  whyUnserved,
} from '../admin/health-text.js';
import { unconvertedProblem } from '../host/conversion.js';
import { conditionsOf } from '../planner/conditions.js';
import { planAhead } from '../planner/plan.js';
import type { HostHealth, ServiceHealth } from '../survey/health.js';
import type { HostQuota } from '../survey/reports.js';
import type { ServiceView } from '../survey/service-view.js';
import { MAX_LOAD_STALL, MAX_MOVE_STALL, type Stalled } from './stalled-transfers.js';

/** The fractions of a quota from which its use is a warning, and an error. */
const QUOTA = { warning: 0.8, error: 0.99 };
const MAYBE_PARTITIONED = 'this host may be the one that is cut off: check the others before you recover anything';

export function quotaText({ used, limit }: HostQuota): string {
  return `${sizeText(used)} of ${sizeText(limit)}`;
}

/** The problems of `raftctl shards ls`, without keys. Their number grows with the hosts, and not with the shards. */
export function statusProblems(view: ServiceView, health: ServiceHealth, stalled: Stalled): Problem[] {
  const advice = withPlan(health, 'if that lasts, read the log of that host, and check its network and certificate');
  const detail = downHosts(health).length > 0 ? MAYBE_PARTITIONED : undefined;
  const unconverted = unconvertedProblem(view.map, view.leader(view.map.first)?.leadership?.membership);
  return [
    ...unservedProblems(health),
    ...recoveryAdvice(health).map((line) => ({ ...splitAdvice('error', line), detail })),
    ...haltedLines(health).map((line) => splitAdvice('error', line)),
    ...directoryLines(health).map(
      (text): Problem => ({ severity: 'error', text, advice: outageAdvice(health, [view.map.directory]) }),
    ),
    ...health.hosts.flatMap((host) => hostProblems(view, health, host)),
    ...replicationProblems(health),
    ...missingLines(health).map((text): Problem => ({ severity: 'warning', text, advice })),
    ...shortageLines(health).map((line) => splitAdvice('warning', line)),
    ...drainProblems(view, health),
    ...stallProblems(stalled.moves),
    ...stalled.loads.map(loadProblem),
    ...(unconverted === undefined ? [] : [splitAdvice('warning', unconverted)]),
  ];
}

/** What to do about unavailable groups. */
function outageAdvice(health: ServiceHealth, ids: readonly (string | undefined)[]): string {
  const affected = new Set(ids);
  const groups = health.groups.filter(({ id }) => affected.has(id));
  if (downHosts(health).length > 0)
    return 'start the hosts that are down. A group with a majority elects a leader within seconds';
  return recoveryAdvice({ ...health, groups }).length > 0
    ? 'all hosts are up, but too few have the data: see "no majority"'
    : 'all hosts are up. If that lasts, read their logs, and check the network between them';
}

/** For the host that serves the page: it runs, whatever a call to its address says. */
export function ownAddressProblem(id: string, failure: string): Problem {
  const advice = 'check its address, its certificate and its CA';
  return { severity: 'error', text: `${id} runs, but cannot reach its own address`, detail: failure, advice };
}

/** A plan needs the directory. */
function withPlan(health: ServiceHealth, advice: string): string {
  return isDirectoryDown(health) ? advice : `${advice}. "raftctl shards plan" shows the repairs that are possible`;
}

/** For drained hosts that run, and have replicas for which the planner finds no other host. */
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
    return [{ severity: 'warning', text, advice: `add a host, or keep this one: "raftctl shards undrain ${id}"` }];
  });
}

function stallProblems(moves: readonly string[]): Problem[] {
  if (moves.length === 0) return [];
  const text = `no progress in ${namesText(moves)} for over ${MAX_MOVE_STALL / 1_000} seconds`;
  return [{ severity: 'warning', text, advice: 'read the log of the directory leader' }];
}

function loadProblem({ host, groups }: Stalled['loads'][number]): Problem {
  return {
    severity: 'warning',
    text: `${host} does not finish loading a snapshot`,
    detail: `no progress in ${namesText(groups)} for over ${MAX_LOAD_STALL / 1_000} seconds`,
    advice: 'read its log. Check whether its app or its disk hangs',
  };
}

/** @param line has the form `problem: advice`. */
function splitAdvice(severity: Problem['severity'], line: string): Problem {
  const [text = '', ...advice] = line.split(': ');
  return { severity, text, advice: advice.join(': ') };
}

function unservedProblems(health: ServiceHealth): Problem[] {
  const { unserved } = health;
  const [first] = unserved;
  if (first === undefined) return [];
  const groups = namesText([...new Set(unserved.map(({ group }) => group))]);
  return [
    {
      severity: 'error',
      text: `${unserved.length === 1 ? '1 shard is' : `${unserved.length} shards are`} unavailable: ${groups}`,
      detail: `keys cannot be read or written; ${whyUnserved(health, first.group)}`,
      advice: outageAdvice(
        health,
        unserved.map(({ group }) => group),
      ),
    },
  ];
}

function replicationProblems(health: ServiceHealth): Problem[] {
  const ids = usedGroups(health).flatMap(({ id, state }) => (state === 'under-replicated' ? id : []));
  if (ids.length === 0) return [];
  return [
    {
      severity: 'warning',
      text: `${ids.length === 1 ? '1 group is' : `${ids.length} groups are`} under-replicated: ${namesText(ids)}`,
      advice: withPlan(health, 'stop no other host now'),
    },
  ];
}

function hostProblems(view: ServiceView, health: ServiceHealth, host: HostHealth): Problem[] {
  const { id, problem, isExcluded, isDiskFull, quota } = host;
  if (problem !== undefined) {
    const advice = isExcluded ? undefined : downAdvice(health, id);
    return [{ severity: 'error', text: `${id} is down`, detail: problem, advice }];
  }
  const problems = isDiskFull ? [diskFullProblem(id)] : [];
  const diverged = view.host(id)?.replicas.filter(({ divergence }) => divergence !== undefined) ?? [];
  if (diverged[0]?.divergence !== undefined)
    problems.push(
      divergenceProblem(`${id}, in ${namesText(diverged.map(({ group }) => group))}`, diverged[0].divergence),
    );
  if (quota === undefined) return problems;
  const { used, limit, isFull = used >= limit * QUOTA.error } = quota;
  if (isFull || used >= limit * QUOTA.warning)
    problems.push({
      severity: isFull ? 'error' : 'warning',
      text: isFull ? `the quota of ${id} is full` : `${id} has used ${Math.floor((100 * used) / limit)}% of its quota`,
      detail: `${quotaText(quota)}; writes that do not fit are refused`,
      advice: 'delete keys, raise the quota, or add a host',
    });
  return problems;
}
