import { diskFullProblem, divergenceProblem, type Problem } from '@lolraft/raft-core/internal';
import {
  directoryLines,
  downAdvice,
  haltedLines,
  missingLines,
  namesText,
  recoveryAdvice,
  shortageLines,
  sizeText,
  usedGroups,
  whyUnserved,
} from '../admin/health-text.js';
import type { HostHealth, ServiceHealth } from '../survey/health.js';
import type { HostQuota } from '../survey/reports.js';
import type { ServiceView } from '../survey/service-view.js';

/** The fractions of a quota from which its use is a warning, and an error. */
const QUOTA = { warning: 0.8, error: 0.99 };
const MAYBE_PARTITIONED = 'this host may be the one that is cut off: check the others before you recover anything';

export function quotaText({ used, limit }: HostQuota): string {
  return `${sizeText(used)} of ${sizeText(limit)}`;
}

/** The problems of `raftctl shards ls`, without keys. Their number grows with the hosts, and not with the shards. */
export function statusProblems(view: ServiceView, health: ServiceHealth): Problem[] {
  const advice = 'if that lasts, read the log of that host, and run "raftctl shards plan"';
  return [
    ...unservedProblems(health),
    ...recoveryAdvice(health).map((line) => ({ ...splitAdvice('error', line), detail: MAYBE_PARTITIONED })),
    ...haltedLines(health).map((line) => splitAdvice('error', line)),
    ...directoryLines(health).map((text): Problem => ({ severity: 'error', text, advice: 'start its hosts' })),
    ...health.hosts.flatMap((host) => hostProblems(view, health, host)),
    ...replicationProblems(health),
    ...missingLines(health).map((text): Problem => ({ severity: 'warning', text, advice })),
    ...shortageLines(health).map((line) => splitAdvice('warning', line)),
  ];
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
      advice: 'start the hosts that are down. A shard with a majority elects a leader within seconds',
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
      advice: 'stop no other host now. "raftctl shards plan" shows the repairs that are possible',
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
  if (quota !== undefined && quota.used >= quota.limit * QUOTA.warning)
    problems.push({
      severity: quota.used >= quota.limit * QUOTA.error ? 'error' : 'warning',
      text: `${id} has used ${Math.floor((100 * quota.used) / quota.limit)}% of its quota`,
      detail: `${quotaText(quota)}; writes that do not fit are refused`,
      advice: 'delete keys, raise the quota, or add a host',
    });
  return problems;
}
