import { sizeText, checkOptionNames } from '@lolraft/raft-core/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';
import {
  isBeginning,
  phaseOf,
  type ClusterReport,
  type MemberRow,
  type MoveRow,
  type ShardRow,
  type StatusSource,
} from '@lolraft/raft-client/internal';
import { noteLines, policyLines } from '../admin/health-text.js';
import type { Survey } from '../directory/map-service.js';
import { groupOf, lastFrom, type ShardMap } from '../directory/shard-map.js';
import type { Key } from '../keys/key-range.js';
import { quotaText } from '../survey/diagnose.js';
import { diagnoseOnHost, ownAddressProblem } from '../survey/diagnose-on-host.js';
import { findingsOf } from '../survey/findings.js';
import { healthOf, type HostHealth, type ServiceHealth } from '../survey/health.js';
import type { HostReport, ReplicaReport, Reports } from '../survey/reports.js';
import { ServiceView } from '../survey/service-view.js';
import type { Stalled } from '../survey/stalled-transfers.js';

export interface ShardStatusOptions {
  /**
   * How the page shows the keys at which shards begin. They come from your data, so the default is `hidden`. `bytes`
   * is for keys of `keyOfBytes`.
   */
  readonly keys?: 'hidden' | 'text' | 'bytes';
}

interface StatusDeps {
  readonly survey: () => Promise<Survey>;
  /** The host that serves the page. */
  readonly self: () => { readonly id: string; readonly report: () => Promise<HostReport> };
  readonly withoutMap: () => Promise<ClusterReport>;
}

type KeyFormat = NonNullable<ShardStatusOptions['keys']>;

const MAX_KEY_LENGTH = 48;
const WORST_FIRST: readonly ShardRow['state'][] = ['unavailable', 'under-replicated', 'healthy'];

/** @throws {InvalidArgumentError} */
export function shardStatusSource(deps: StatusDeps, options: ShardStatusOptions): StatusSource {
  checkOptionNames('statusSource', options, { keys: true }, { only: true });
  const { keys = 'hidden' } = options;
  if (!['hidden', 'text', 'bytes'].includes(keys))
    throw new InvalidArgumentError(`keys must be 'hidden', 'text' or 'bytes', not ${JSON.stringify(keys)}`);
  return async () => {
    const { map, reports, stalled } = await deps.survey();
    if (map.epoch === 0) return deps.withoutMap();
    const self = deps.self();
    const own = reports[self.id];
    const problems = own !== undefined && 'failure' in own ? [ownAddressProblem(self.id, own.failure)] : [];
    const view = viewForPage(map, problems.length === 0 ? reports : { ...reports, [self.id]: await self.report() });
    const report = reportOf(view, stalled, keys);
    return { ...report, problems: [...problems, ...report.problems] };
  };
}

function reportOf(view: ServiceView, stalled: Stalled | undefined, keys: KeyFormat): ClusterReport {
  const { map } = view;
  const health = healthOf(view);
  const members = health.hosts.map((host) => hostRow(view, health, host));
  const shards = shardRows(health, keys);
  const moves = moveRows(health);
  const findings = findingsOf(view, health, stalled);
  return {
    ...findings,
    problems: diagnoseOnHost(findings.problems, health),
    summary: [
      ['Hosts up', `${health.hosts.filter(({ problem }) => problem === undefined).length} of ${members.length}`],
      ['Shards available', `${shards.filter(({ state }) => state !== 'unavailable').length} of ${shards.length}`],
      ['Directory leader', health.groups.find(({ id }) => id === map.directory)?.leader ?? 'none known'],
      ['Moves', String(moves.length)],
    ],
    notes: [...noteLines(health), ...policyLines(map)],
    members,
    shards,
    moves,
  };
}

/** Hides the error with which an app has stopped a replica, because it may quote a command. */
function viewForPage(map: ShardMap, reports: Reports): ServiceView {
  const ofReplica = (replica: ReplicaReport): ReplicaReport => ({
    ...replica,
    failure: replica.failure && 'see its log',
  });
  const ofHost = (report: Reports[string]): Reports[string] =>
    'failure' in report ? report : { ...report, replicas: report.replicas.map(ofReplica) };
  const entries = Object.entries(reports).map(([id, report]) => [id, ofHost(report)] as const);
  return new ServiceView(map, Object.fromEntries(entries));
}

function hostRow(
  view: ServiceView,
  { groups }: ServiceHealth,
  { id, error, quota, isDiskFull }: HostHealth,
): MemberRow {
  const { address = '', zone, isLeaving } = view.map.hosts[id] ?? {};
  const report = view.host(id);
  if (report === undefined) return { id, address, zone, state: isBeginning(phaseOf({ error })) ? 'waiting' : 'down' };
  const lags = report.replicas.flatMap(({ group, appliedIndex, failure }) => {
    const leader = view.leader(group);
    return leader === undefined || failure !== undefined ? [] : leader.appliedIndex - appliedIndex;
  });
  const own = new Map(groups.filter((group) => view.voters(group.id).includes(id)).map((group) => [group.id, group]));
  const shards = view.map.shards.flatMap(({ group }) => own.get(group) ?? []);
  const led = shards.filter(({ leader }) => leader === id);
  const differs = report.replicas.some(({ divergence }) => divergence !== undefined);
  return {
    id,
    address,
    zone,
    state: differs ? 'differs' : isDiskFull ? 'disk full' : 'up',
    role: `leads ${led.length} of ${shards.length}${isLeaving === true ? ', drained' : ''}`,
    lag: lags.length === 0 ? undefined : Math.max(0, ...lags),
    quota: quota && quotaText(quota),
  };
}

function shardRows({ map, groups, unserved }: ServiceHealth, keys: KeyFormat): ShardRow[] {
  const byId = new Map(groups.map((group) => [group.id, group]));
  const unavailable = new Set(unserved.map(({ from }) => map.shards[lastFrom(map.shards, from)]?.from));
  const rows = map.shards.map(({ from, group }): ShardRow => {
    const health = byId.get(group);
    return {
      group,
      from: keyText(from, keys),
      state: health === undefined || unavailable.has(from) ? 'unavailable' : health.state,
      leader: health?.leader,
      hosts: groupOf(map, group)?.hosts.join(', ') ?? '',
      replicas: health && `${health.live.length} of ${health.wanted}`,
      size: health === undefined || health.isUnmeasured === true ? undefined : sizeText(health.bytes),
    };
  });
  return WORST_FIRST.flatMap((wanted) => rows.filter(({ state }) => state === wanted));
}

/** The rows of moves, without keys. An app may refuse to move protected keys, as kvs does for those of etcd's users. */
function moveRows({ map, moves }: ServiceHealth): MoveRow[] {
  const ofKeys = moves.map(({ id, source, target, phase, round, targetBytes }) => {
    const progress =
      round === undefined ? phase : `${phase}, round ${round + 1}, the target has ${sizeText(targetBytes)}`;
    return {
      what: `keys (move ${id})`,
      source,
      target,
      progress: `phase ${progress}`,
    };
  });
  const ofReplicas = Object.entries(map.groups).flatMap(([id, { hosts, wanted }]) =>
    wanted === undefined
      ? []
      : {
          what: `replicas of ${id}`,
          source: hosts.join(', '),
          target: wanted.join(', '),
          progress: 'changing members',
        },
  );
  return [...ofKeys, ...ofReplicas];
}

function keyText(key: Key, format: KeyFormat): string | undefined {
  if (format === 'hidden') return undefined;
  const start = key.slice(0, MAX_KEY_LENGTH).replace(/["\\]/g, '\\$&');
  const hex = (byte: string): string => `\\x${byte.charCodeAt(0).toString(16).padStart(2, '0')}`;
  return `"${format === 'bytes' ? start.replace(/[^ -~]/g, hex) : start}"${key.length > MAX_KEY_LENGTH ? '…' : ''}`;
}
