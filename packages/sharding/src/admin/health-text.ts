import { sizeText } from '@lolraft/raft-core/internal';
import { phaseOf, failsStatus, mergeChecks, type Problem, problemLine } from '@lolraft/raft-client/internal';
import { type ShardMap, shardsWith } from '../directory/shard-map.js';
import { describeRange } from '../keys/key-range.js';
import { policyOf } from '../reconcile/scheduler.js';
import type { GroupHealth, HostHealth, MoveProgress, ServiceHealth } from '../survey/health.js';
import { diagnoseShards, namesText, quotaText } from '../survey/diagnose.js';

/** Lays rows out as columns. */
type Table = (rows: string[][]) => string;

/** @internal Formats the shards, hosts and moves of a service. Without `health`, it shows only the map. */
export function serviceLines(
  map: ShardMap,
  health: ServiceHealth | undefined,
  table: Table,
  problems?: readonly Problem[],
): string[] {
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
    ...(health === undefined
      ? []
      : [...noteLines(health), ...policyLines(map), ...linesOf(problems ?? diagnoseShards(health))]),
  ];
}

function groupCells(group: GroupHealth | undefined, isServed: boolean): string[] {
  if (group === undefined) return [];
  const { leader = '-', live, wanted, bytes, state, isUnmeasured = false } = group;
  return [leader, `${live.length}/${wanted}`, isUnmeasured ? '-' : sizeText(bytes), isServed ? state : 'unavailable'];
}

function hostCells(host: HostHealth | undefined): string[] {
  if (host === undefined) return [];
  const { leaders, quota, problem, isDiskFull, error } = host;
  const absence = phaseOf({ error }) === 'starting' ? 'starting' : 'down';
  const use = quota === undefined ? '-' : quotaText(quota);
  return [String(leaders), use, problem === undefined ? (isDiskFull ? 'disk full' : 'up') : absence];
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

/** @internal What to do about groups whose majority is down, or has lost its data. Empty if there are none. */
export function recoveryAdvice(health: ServiceHealth): string[] {
  return linesOf(diagnoseShards(health).filter(({ kind }) => kind === 'noMajority'));
}

/** A warning must not begin with the id of a host: scripts find its row by that. */
export function linesOf(problems: readonly Problem[]): string[] {
  return mergeChecks(problems).flatMap((problem) =>
    failsStatus(problem) ? problemLine(problem).split('\n') : `warning: ${problemLine(problem)}`,
  );
}
