import { type ShardMap, shardsWith, UNKNOWN_GROUP } from '../directory/shard-map.js';
import { describeRange } from '../keys/key-range.js';
import { policyOf } from '../reconcile/scheduler.js';
import type { GroupHealth, HostHealth, MoveProgress, ServiceHealth } from '../survey/health.js';
import { NO_CONTACT, NO_DATA } from '../survey/service-view.js';

/** The maximum number of groups that one line names. */
const MAX_NAMES = 3;
const RUNBOOK = 'docs/runbooks/losing-a-majority.md';

/** Lays rows out as columns. */
type Table = (rows: string[][]) => string;

export function sizeText(bytes: number): string {
  const power = Math.min(3, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return power === 0 ? `${Math.round(bytes)} B` : `${(bytes / 1024 ** power).toFixed(1)} ${'KMG'[power - 1] ?? ''}iB`;
}

/** @internal Formats the shards, hosts and moves of a service. Without `health`, it shows only the map. */
export function serviceLines(map: ShardMap, health: ServiceHealth | undefined, table: Table): string[] {
  const groups = new Map(health?.groups.map((group) => [group.id, group]));
  const hosts = new Map(health?.hosts.map((host) => [host.id, host]));
  const unserved = new Set(shardsWith(map, health?.unserved ?? []).map(({ from }) => from));
  const more = (...cells: string[]): string[] => (health === undefined ? [] : cells);
  const groupRow = (from: string, id: string, isServed: boolean): string[] => {
    const { hosts: on = [], wanted } = map.groups[id] ?? {};
    const hostList = `${on.join(', ')}${wanted === undefined ? '' : ` -> ${wanted.join(', ')}`}`;
    return [from, id, hostList, ...groupCells(groups.get(id), isServed)];
  };
  const shardRows = map.shards.map(({ from, group }) => groupRow(JSON.stringify(from), group, !unserved.has(from)));
  if (health !== undefined && map.directory !== undefined) shardRows.push(groupRow('-', map.directory, true));
  const hostRows = Object.entries(map.hosts).map(([id, { address, zone, isLeaving }]) => [
    id,
    String(
      Object.values(map.groups).filter((group) => group.hosts.includes(id)).length +
        (hosts.get(id)?.learnerOf.length ?? 0),
    ),
    zone ?? '-',
    `${address}${isLeaving === true ? ' (drained)' : ''}`,
    ...hostCells(hosts.get(id)),
  ]);
  const moves: readonly Partial<MoveProgress>[] = health?.moves ?? map.moves;
  return [
    table([['FROM', 'GROUP', 'HOSTS', ...more('LEADER', 'LIVE', 'SIZE', 'STATE')], ...shardRows]),
    '',
    table([['HOST', 'GROUPS', 'ZONE', 'ADDRESS', ...more('LEADS', 'QUOTA', 'STATE')], ...hostRows]),
    ...map.moves.map(
      ({ id, range, source, target, phase }, i) =>
        `move ${id}: keys from ${describeRange(range)} go from ${source} to ${target} (${phase})` +
        progressText(moves[i]),
    ),
    ...(health === undefined ? [] : [...noteLines(health), ...policyLines(map), ...problemsOf(health)]),
  ];
}

function groupCells(group: GroupHealth | undefined, isServed: boolean): string[] {
  if (group === undefined) return [];
  const { leader = '-', live, wanted, bytes, state } = group;
  return [leader, `${live.length}/${wanted}`, sizeText(bytes), isServed ? state : 'unavailable'];
}

function hostCells(host: HostHealth | undefined): string[] {
  if (host === undefined) return [];
  const { leaders, quota, problem, isDiskFull } = host;
  const use = quota === undefined ? '-' : `${sizeText(quota.used)} of ${sizeText(quota.limit)}`;
  return [String(leaders), use, problem === undefined ? (isDiskFull ? 'disk full' : 'up') : 'down'];
}

function progressText({ round, next, targetBytes = 0 }: Partial<MoveProgress> = {}): string {
  if (round === undefined) return '';
  const at = next === undefined ? '' : `, at key ${JSON.stringify(next.slice(0, 40))}`;
  return `: round ${round + 1}${at}, the target has ${sizeText(targetBytes)}`;
}

/** Informational lines that do not indicate a problem. */
export function noteLines({ map, hosts }: ServiceHealth): string[] {
  const learners = hosts.filter(({ learnerOf }) => learnerOf.length > 0);
  return [
    ...learners.map(({ id, learnerOf }) => `${id} is a learner of ${namesText(learnerOf)}`),
    ...(hosts.length === 1 && map.replicas > 1
      ? [`the service has one host, so each group has 1 of ${map.replicas} replicas`]
      : []),
  ];
}

export function policyLines(map: ShardMap): string[] {
  if (map.isInferred === true)
    return ['this map is made from the reports of the shards, and may lack groups and hosts'];
  if (policyOf(map).automatic) return [];
  const how = map.id === undefined ? 'see docs/upgrade.md' : '"raftctl shards resume" switches it on';
  return [`the service does not repair or balance itself: ${how}`];
}

/** @internal Problems and advice for an operator. Empty if all hosts and all replicas of shards work. */
export function problemsOf(health: ServiceHealth): string[] {
  const { hosts, unserved } = health;
  const down = hosts.filter(({ problem }) => problem !== undefined);
  return [
    ...unserved.map(
      (shard) => `the keys from ${describeRange(shard)} are not served: ${whyUnserved(health, shard.group)}`,
    ),
    ...directoryLines(health),
    ...down.map(({ id, problem = '', isExcluded }) =>
      isExcluded ? problem : `${id} is down (${problem}): ${downAdvice(health, id)}`,
    ),
    ...missingLines(health),
    ...shortageLines(health),
    ...recoveryAdvice(health),
    ...haltedLines(health),
  ];
}

export function isDirectoryDown({ map, groups }: ServiceHealth): boolean {
  return groups.some(({ id, state }) => id === map.directory && state === 'unavailable');
}

export function directoryLines(health: ServiceHealth): string[] {
  return isDirectoryDown(health) ? ['the directory is unavailable: the map may be old, and cannot change'] : [];
}

/** What to do about a host that is down. */
export function downAdvice(health: ServiceHealth, id: string): string {
  const start = health.map.hosts[id]?.isLost === true ? 'start it with an empty directory' : 'start it';
  if (isDirectoryDown(health)) return start;
  return `${start}, or ${needsNewHost(health, id) ? 'add a host and then run ' : ''}"raftctl remove ${id}"`;
}

/** Whether the host has a replica that its group needs, and that no other running host could take. */
function needsNewHost({ map, hosts }: ServiceHealth, id: string): boolean {
  const usable = hosts.filter((host) => host.problem === undefined && map.hosts[host.id]?.isLeaving !== true);
  return Object.values(map.groups).some(
    ({ hosts: on }) => on.includes(id) && on.length <= map.replicas && usable.every((host) => on.includes(host.id)),
  );
}

/** For replicas that do not work, though their hosts are up. */
export function missingLines(health: ServiceHealth): string[] {
  const down = health.hosts.filter(({ problem }) => problem !== undefined);
  const missing = new Map<string, string[]>();
  for (const { id, missing: replicas } of usedGroups(health))
    for (const { host, problem } of replicas) {
      if (down.some((each) => each.id === host)) continue;
      const line = `on ${host}: ${problem}`;
      missing.set(line, [...(missing.get(line) ?? []), id]);
    }
  return [...missing].map(([line, ids]) => `no working replica of ${namesText(ids)} ${line}`);
}

export function whyUnserved({ groups, moves }: ServiceHealth, id: string): string {
  if (id === UNKNOWN_GROUP) return 'no group with a leader has them';
  const group = groups.find((each) => each.id === id);
  if (group === undefined || group.state === 'unavailable') return `${id} is unavailable`;
  if (group.isHalted) return `${id} waits for a recovery`;
  const move = moves.find(({ source, target }) => source === id || target === id);
  if (move !== undefined) return `${id} waits for move ${move.id}`;
  return `${id} does not have them. If that lasts, "raftctl recover" looks for them (read ${RUNBOOK})`;
}

export function haltedLines({ groups }: ServiceHealth): string[] {
  const halted = groups.filter(({ isHalted }) => isHalted).map(({ id }) => id);
  if (halted.length === 0) return [];
  return [
    `a recovery has halted ${namesText(halted)}, and has not ended: run "raftctl recover" again (read ${RUNBOOK})`,
  ];
}

/** A group without keys is new, or about to be removed. */
export function usedGroups({ map, groups }: ServiceHealth): GroupHealth[] {
  const used = new Set([map.directory, ...map.shards.map(({ group }) => group)]);
  return groups.filter(({ id }) => used.has(id));
}

/** For groups that have too few members, even if all of those work. */
export function shortageLines(health: ServiceHealth): string[] {
  const { map } = health;
  const short = usedGroups(health).filter(({ live, missing, wanted }) => live.length + missing.length < wanted);
  if (short.length === 0 || map.isInferred === true) return [];
  const usable = Object.values(map.hosts).filter(({ isLeaving }) => isLeaving !== true).length;
  const advice =
    usable < map.replicas
      ? `only ${usable} hosts can have one. Add a host, or run "raftctl shards policy replicas=${usable}"`
      : '"raftctl shards apply" adds the others';
  return [`fewer than ${map.replicas} replicas of ${namesText(short.map(({ id }) => id))}: ${advice}`];
}

/** @internal What to do about groups whose majority is down, or has lost its data. Empty if there are none. */
export function recoveryAdvice(health: ServiceHealth): string[] {
  const lost = usedGroups(health).filter(({ state, live, missing }) => {
    const gone = missing.filter(({ problem }) => problem !== NO_CONTACT).length;
    return state === 'unavailable' && gone > 0 && 2 * gone >= live.length + missing.length;
  });
  const missing = lost.flatMap((group) => group.missing);
  const down = downHosts(health).filter((id) => missing.some(({ host }) => host === id));
  const withoutData = missing.filter(({ problem }) => Object.values(NO_DATA).includes(problem));
  const wiped = [...new Set(withoutData.map(({ host }) => host))];
  const steps = [
    ...(down.length === 0 ? [] : [`start ${down.join(', ')}`]),
    ...(wiped.length === 0 ? [] : [`restart ${wiped.join(', ')} with the former data, if it still exists`]),
  ];
  if (steps.length === 0) return [];
  const command = `raftctl recover ${[...down, ...wiped].map((id) => `--host ${id}`).join(' ')}`;
  return [
    `no majority of ${namesText(lost.map(({ id }) => id))}: ${steps.join(', and ')}. Only for ` +
      `${wiped.length === 0 ? 'hosts that are' : 'data that is'} lost for good: "${command}" (unsafe: read ${RUNBOOK})`,
  ];
}

export function downHosts({ hosts }: ServiceHealth): string[] {
  return hosts.filter(({ problem }) => problem !== undefined).map(({ id }) => id);
}

export function namesText(ids: readonly string[]): string {
  return ids.length > MAX_NAMES
    ? `${ids.slice(0, MAX_NAMES).join(', ')} and ${ids.length - MAX_NAMES} more`
    : ids.join(', ');
}
