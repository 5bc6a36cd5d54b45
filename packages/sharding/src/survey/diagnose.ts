import { sizeText, hasReason } from '@lolraft/raft-core/internal';
import {
  asStated,
  byCommand,
  byHand,
  diskFullProblem,
  errorOf,
  phaseOf,
  startingProblem,
  majorityRemedy,
  checkProblem,
  type Problem,
  type Remedy,
  renewalRemedy,
  waitingErrorProblem,
  warningOf,
  withAdvice,
  withoutNote,
  refusalRemedy,
} from '@lolraft/raft-client/internal';
import { UNKNOWN_GROUP } from '../directory/shard-map.js';
import { describeRange } from '../keys/key-range.js';
import type { GroupHealth, HostHealth, ServiceHealth } from './health.js';
import type { HostQuota } from './reports.js';
import { NO_CONTACT, NO_DATA } from './service-view.js';

/** The maximum number of groups that one line names. */
const MAX_NAMES = 3;
const RUNBOOK = 'docs/runbooks/losing-a-majority.md';
/** The fractions of a quota from which its use is a warning, and an error. */
const QUOTA = { warning: 0.8, error: 0.99 };

/** The problems of a sharded service. Their number grows with the hosts, and not with the shards. */
export function diagnoseShards(health: ServiceHealth): Problem[] {
  return [
    ...unservedProblems(health),
    ...majorityProblems(health),
    ...haltedProblems(health),
    ...directoryProblems(health),
    ...health.hosts.flatMap((host) => hostProblems(health, host).map((each) => ({ ...each, subject: host.id }))),
    ...replicationProblems(health),
    ...missingProblems(health),
    ...shortageProblems(health),
  ];
}

function unservedProblems(health: ServiceHealth): Problem[] {
  const { unserved } = health;
  const groups = [...new Set(unserved.map(({ group }) => group))];
  if (groups[0] === undefined) return [];
  const count = unserved.length === 1 ? '1 shard is' : `${unserved.length} shards are`;
  const detail = `keys cannot be read or written; ${whyUnserved(health, groups[0])}`;
  const note = unserved
    .map((shard) => `the keys from ${describeRange(shard)} are not served: ${whyUnserved(health, shard.group)}`)
    .join('\n');
  const text = `${count} unavailable: ${namesText(groups)}`;
  return [errorOf('unserved', text, byHand(outageAdvice(health, groups)), { detail, note })];
}

function replicationProblems(health: ServiceHealth): Problem[] {
  const ids = usedGroups(health).flatMap(({ id, state }) => (state === 'under-replicated' ? id : []));
  const text = `${ids.length === 1 ? '1 group is' : `${ids.length} groups are`} under-replicated: ${namesText(ids)}`;
  return ids.length === 0 ? [] : [warningOf('underReplicated', text, withPlan(health, 'stop no other host now'))];
}

function hostProblems(health: ServiceHealth, host: HostHealth): Problem[] {
  const { id, problem, error, isExcluded, isDiskFull, quota, failedChecks = [] } = host;
  const phase = phaseOf({ error });
  if (phase === 'waiting') return [waitingErrorProblem(id, renewalRemedy(id, !isDirectoryDown(health)), error)];
  if (phase === 'starting') return [startingProblem(id)];
  if (error !== undefined && hasReason(error, 'SERVER_CERTIFICATE_EXPIRED', 'HOST_NOT_IN_CERTIFICATE', 'UNKNOWN_CA'))
    return [
      errorOf('handshake', `the handshake with ${id} fails`, refusalRemedy(error, undefined, id), { detail: problem }),
    ];
  if (problem !== undefined) {
    const detail = withAdvice(problem);
    const [advice, note] = isExcluded ? [asStated(detail), detail] : [downAdvice(health, id)];
    return [errorOf('down', `${id} is down`, advice, { detail, note })];
  }
  const problems = isDiskFull ? [diskFullProblem(id)] : [];
  // The conversion and a reported quota have rules of their own.
  const checks = failedChecks.filter(({ name }) => name !== 'conversion' && (name !== 'quota' || quota === undefined));
  problems.push(...checks.map((check) => withoutNote(checkProblem(id, check))));
  if (quota === undefined) return problems;
  const { used, limit, isFull = used >= limit * QUOTA.error } = quota;
  if (isFull || used >= limit * QUOTA.warning)
    problems.push({
      kind: 'quota',
      severity: isFull ? 'error' : 'warning',
      text: isFull ? `the quota of ${id} is full` : `${id} has used ${Math.floor((100 * used) / limit)}% of its quota`,
      detail: `${quotaText(quota)}; writes that do not fit are refused`,
      ...byHand('delete keys, raise the quota, or add a host'),
    });
  return problems;
}

/** What to do about unavailable groups. */
function outageAdvice(health: ServiceHealth, ids: readonly (string | undefined)[]): string {
  const affected = new Set(ids);
  const groups = health.groups.filter(({ id }) => affected.has(id));
  if (downHosts(health).length > 0)
    return 'start the hosts that are down. A group with a majority elects a leader within seconds';
  if (majorityProblems({ ...health, groups }).length > 0)
    return 'all hosts are up, but too few have the data: see "no majority"';
  return health.map.isRestoring === true
    ? 'wait for the end of the restore'
    : 'all hosts are up. If that lasts, read their logs, and check the network between them';
}

/** A plan needs the directory. */
function withPlan(health: ServiceHealth, advice: string): Remedy {
  return isDirectoryDown(health)
    ? byHand(advice)
    : byCommand('raftctl shards apply', `${advice}. To make the repairs that are possible, run`);
}

export function isDirectoryDown({ map, groups }: ServiceHealth): boolean {
  return groups.some(({ id, state }) => id === map.directory && state === 'unavailable');
}

function directoryProblems(health: ServiceHealth): Problem[] {
  if (!isDirectoryDown(health)) return [];
  const note = 'the directory is unavailable: the map may be old, and cannot change';
  return [errorOf('directoryDown', note, byHand(outageAdvice(health, [health.map.directory])), { note })];
}

/** What to do about a host that is down. */
function downAdvice(health: ServiceHealth, id: string): Remedy {
  const start = health.map.hosts[id]?.isLost === true ? 'start it with an empty directory' : 'start it';
  if (isDirectoryDown(health)) return byHand(start);
  return byCommand(`raftctl remove ${id}`, `${start}, or${needsNewHost(health, id) ? ' add a host and then run' : ''}`);
}

/** Whether the host has a replica that its group needs, and that no other running host could take. */
function needsNewHost({ map, hosts }: ServiceHealth, id: string): boolean {
  const usable = hosts.filter((host) => host.problem === undefined && map.hosts[host.id]?.isLeaving !== true);
  return Object.values(map.groups).some(
    ({ hosts: on }) => on.includes(id) && on.length <= map.replicas && usable.every((host) => on.includes(host.id)),
  );
}

/** For replicas that do not work, though their hosts are up. */
function missingProblems(health: ServiceHealth): Problem[] {
  const down = downHosts(health);
  const missing = new Map<string, { subject: string; ids: string[] }>();
  for (const { id, missing: replicas } of usedGroups(health))
    for (const { host, problem } of replicas) {
      if (down.includes(host)) continue;
      const line = `on ${host}: ${problem}`;
      missing.set(line, { subject: host, ids: [...(missing.get(line)?.ids ?? []), id] });
    }
  const advice = withPlan(health, 'if that lasts, read the log of that host, and check its network and certificate');
  return [...missing].map(([line, { subject, ids }]) => {
    const note = `no working replica of ${namesText(ids)} ${withAdvice(line)}`;
    return errorOf('replicaMissing', note, advice, { subject });
  });
}

function whyUnserved({ map, groups, moves }: ServiceHealth, id: string): string {
  if (id === UNKNOWN_GROUP) return 'no group with a leader has them';
  const group = groups.find((each) => each.id === id);
  if (group === undefined || group.state === 'unavailable') return `${id} is unavailable`;
  if (group.isHalted) return `${id} waits for a recovery`;
  if (id === map.first && map.isRestoring === true) return 'they wait for their turn in the restore of a backup';
  const move = moves.find(({ source, target }) => source === id || target === id);
  if (move !== undefined) return `${id} waits for move ${move.id}`;
  return `${id} does not have them. If that lasts, "raftctl recover" looks for them (read ${RUNBOOK})`;
}

function haltedProblems({ groups }: ServiceHealth): Problem[] {
  const halted = groups.filter(({ isHalted }) => isHalted).map(({ id }) => id);
  if (halted.length === 0) return [];
  const text = `a recovery has halted ${namesText(halted)}, and has not ended`;
  return [errorOf('halted', text, byCommand('raftctl recover', 'run', ` again (read ${RUNBOOK})`))];
}

/** A group without keys is new, or about to be removed. */
export function usedGroups({ map, groups }: ServiceHealth): GroupHealth[] {
  const used = new Set([map.directory, ...map.shards.map(({ group }) => group)]);
  return groups.filter(({ id }) => used.has(id));
}

/** For groups that have too few members, even if all of those work. */
function shortageProblems(health: ServiceHealth): Problem[] {
  const { map } = health;
  const short = usedGroups(health).filter(({ live, missing, wanted }) => live.length + missing.length < wanted);
  if (short.length === 0 || map.isInferred === true) return [];
  const usable = Object.values(map.hosts).filter(({ isLeaving }) => isLeaving !== true).length;
  const advice =
    usable < map.replicas
      ? byCommand(`raftctl shards policy replicas=${usable}`, `only ${usable} hosts can have one. Add a host, or run`)
      : byCommand('raftctl shards apply', '', ' adds the others');
  const text = `fewer than ${map.replicas} replicas of ${namesText(short.map(({ id }) => id))}`;
  return [errorOf('tooFewReplicas', text, advice)];
}

/** For groups whose majority is down, or has lost its data. */
function majorityProblems(health: ServiceHealth): Problem[] {
  const lost = usedGroups(health).filter(({ state, live, missing }) => {
    const gone = missing.filter(({ problem }) => problem !== NO_CONTACT).length;
    return state === 'unavailable' && gone > 0 && 2 * gone >= live.length + missing.length;
  });
  const missing = lost.flatMap((group) => group.missing);
  const down = downHosts(health).filter((id) => missing.some(({ host }) => host === id));
  const withoutData = missing.filter(({ problem }) => Object.values(NO_DATA).includes(problem));
  const wiped = [...new Set(withoutData.map(({ host }) => host))];
  if (down.length + wiped.length === 0) return [];
  const advice = majorityRemedy(down, wiped);
  return [errorOf('noMajority', `no majority of ${namesText(lost.map(({ id }) => id))}`, advice)];
}

export function downHosts({ hosts }: ServiceHealth): string[] {
  return hosts.filter(({ problem }) => problem !== undefined).map(({ id }) => id);
}

export function namesText(ids: readonly string[]): string {
  return ids.length > MAX_NAMES
    ? `${ids.slice(0, MAX_NAMES).join(', ')} and ${ids.length - MAX_NAMES} more`
    : ids.join(', ');
}

export function quotaText({ used, limit }: HostQuota): string {
  return `${sizeText(used)} of ${sizeText(limit)}`;
}
