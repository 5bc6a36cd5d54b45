import type { MemberStatus } from '@lolraft/raft-core';
import { replicaId } from '@lolraft/raft-core/internal';
import { replicaNumberOf, EMPTY_MAP } from '../../src/directory/shard-map.js';
import { changeMap, type MapChange, type ShardMap, type ShardPolicy } from '../../src/index.js';
import type { AppBuild, GroupState, HostReport, ReplicaReport, ShardLog } from '../../src/survey/reports.js';
import { ServiceView } from '../../src/survey/service-view.js';

export function changed(map: ShardMap, ...changes: readonly MapChange[]): ShardMap {
  return changes.reduce((before, change) => changeMap(before, change).map, map);
}

/** Ends all moves and placements, as working groups would. */
export function finished(map: ShardMap): ShardMap {
  const steps = map.moves.flatMap(({ id }) =>
    (['switch', 'clean', 'done'] as const).map((phase): MapChange => ({ type: 'step', move: id, phase })),
  );
  const placed = Object.entries(map.groups).flatMap(([group, { wanted }]): MapChange[] =>
    wanted === undefined ? [] : [{ type: 'placed', group, hosts: wanted }],
  );
  return changed(map, ...steps, ...placed);
}

/** A map with an id whose groups are all on h1 to h3: the directory, and one shard more than there are cuts. */
export function mapOf(hosts: number, policy: Partial<ShardPolicy> = {}, cuts: readonly string[] = []): ShardMap {
  const all = Array.from({ length: hosts }, (_, i) => ({ id: `h${i + 1}`, address: `mem:h${i + 1}` }));
  const map = changed(
    EMPTY_MAP,
    { type: 'found', group: 'main', directory: 'directory', hosts: all.slice(0, 3), replicas: 3 },
    ...all.slice(3).map((host): MapChange => ({ type: 'host', ...host })),
    { type: 'identify', id: 'map' },
    { type: 'configure', policy: { automatic: true, ...policy } },
  );
  return cuts.reduce(
    (before, from) => finished(changed(before, { type: 'move', range: { from }, to: ['h1', 'h2', 'h3'] })),
    map,
  );
}

/** @param members Ids; a learner has a `?` behind its id. Each is bound to the store that is named like its host. */
export function stateOf(members: readonly string[], clusterVersion = 10): GroupState {
  const statuses = members.map((text) => {
    const id = text.replace('?', '');
    const [host] = id.split('.');
    return { id, address: `mem:${host}`, role: id === text ? 'voter' : 'learner', store: host, priority: 0 };
  });
  const membership = { index: 1, committed: true, joint: false, catchingUp: [], members: statuses as MemberStatus[] };
  return { membership, clusterVersion };
}

export interface Facts {
  readonly down?: readonly string[];
  /** The quota of each host, in bytes. */
  readonly quota?: number;
  /** The size in bytes, by group. */
  readonly bytes?: Readonly<Record<string, number>>;
  readonly calls?: Readonly<Record<string, number>>;
  readonly change?: (report: HostReport) => HostReport;
}

/** What the hosts report if the groups are where the map has them. */
export function viewOf(map: ShardMap, facts: Facts = {}): ServiceView {
  const { down = [], quota, bytes = {}, calls = {}, change = (report) => report } = facts;
  const reportOf = (host: string): HostReport => {
    const replicas = Object.entries(map.groups).flatMap(([group, record]): ReplicaReport[] => {
      if (!record.hosts.includes(host)) return [];
      const idOf = (each: string): string => replicaId(each, replicaNumberOf(record, each));
      const leads = record.hosts.find((each) => !down.includes(each)) === host;
      const leadership = leads ? stateOf(record.hosts.map(idOf)) : undefined;
      const size = { bytes: bytes[group] ?? 0, calls: calls[group] ?? 0 };
      return [{ group, id: idOf(host), term: 1, lastIndex: 1, appliedIndex: 1, ...size, leadership }];
    });
    const used = replicas.reduce((sum, replica) => sum + (replica.bytes ?? 0), 0);
    return change({
      id: host,
      store: host,
      address: `mem:${host}`,
      isDiskFull: false,
      failedChecks: [],
      replicaProblems: [],
      replicas,
      quota: quota === undefined ? undefined : { limit: quota, used },
    });
  };
  const reports = Object.keys(map.hosts).map(
    (id) => [id, down.includes(id) ? { failure: 'refused' } : reportOf(id)] as const,
  );
  return new ServiceView(map, Object.fromEntries(reports));
}

/** A `Facts.change` for a declared app whose hosts are ready to end the logs of calls of version 1. */
export function declared(
  ofHost: (host: string) => Partial<AppBuild> = () => ({}),
  ofGroup: (group: string) => Partial<ShardLog> = () => ({}),
): (report: HostReport) => HostReport {
  const logOf = ({ group, leadership }: ReplicaReport): ShardLog | undefined =>
    group === 'directory'
      ? undefined
      : { shape: 'a', version: 1, hasCalls: true, leads: leadership !== undefined, ...ofGroup(group) };
  return (report) => ({
    ...report,
    app: { id: 'a', version: 1, endsCalls: true, obstacles: [], ...ofHost(report.id) },
    replicas: report.replicas.map((replica) => ({ ...replica, log: logOf(replica) })),
  });
}
