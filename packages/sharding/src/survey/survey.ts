import { MethodNotFoundError, RaftError } from '@lolraft/raft-core';
import { isRemoteFailure, measureClock } from '@lolraft/raft-client/internal';
import { groundsOf } from '@lolraft/raft-core/internal';
import type { GroupClients } from '../client/group-clients.js';
import { fetchReport } from '../directory/map-service.js';
import { hostsOf, type ShardMap } from '../directory/shard-map.js';
import { GROUP_ELSEWHERE } from '../group/not-here.js';
import { type HostReport, replicaReport, type Reports } from './reports.js';
import { SURVEY_TIMEOUT_MS } from '@lolraft/raft-core/client/internal';

/** Fetches the reports of all hosts in parallel. @throws {RaftError} only if the caller is not authorized. */
export async function survey(map: ShardMap, groups: Pick<GroupClients, 'call'>): Promise<Reports> {
  const entryOf = async (id: string): Promise<[string, Reports[string]]> => [id, await surveyHost(id, map, groups)];
  return Object.fromEntries(await Promise.all(Object.keys(map.hosts).map(entryOf)));
}

/** Fetches one host's report, from its address in the map. @throws as `survey` */
export async function surveyHost(
  id: string,
  map: ShardMap,
  groups: Pick<GroupClients, 'call'>,
): Promise<Reports[string]> {
  try {
    const offsetOf = measureClock();
    const sent = await reportOf(id, map, groups);
    const report = { ...sent, clock: offsetOf(sent.date) };
    if (report.id !== id) return { failure: `${report.id} responds at its address` };
    const hasOtherMap = map.id !== undefined && (report.mapId ?? map.id) !== map.id;
    return hasOtherMap ? { ...report, problem: report.problem ?? 'it follows another map of shards' } : report;
  } catch (error) {
    if (!isRemoteFailure(error)) throw error;
    return { failure: error.message, ...groundsOf(error) };
  }
}

async function reportOf(id: string, map: ShardMap, groups: Pick<GroupClients, 'call'>): Promise<HostReport> {
  const address = map.hosts[id]?.address ?? '';
  const [anyGroup = ''] = map.directory === undefined ? Object.keys(map.groups) : [map.directory];
  try {
    return await groups.call(anyGroup, map, (client) => fetchReport(client, address, SURVEY_TIMEOUT_MS));
  } catch (error) {
    if (!(error instanceof MethodNotFoundError)) throw error;
  }
  // The host has an older build, which reports on one group at a time.
  const placed = Object.entries(map.groups).filter(([, group]) => hostsOf(group).includes(id));
  const found = await Promise.all(
    placed.map(async ([group]) => {
      try {
        return [await groups.call(group, map, (client) => client.status(address, { timeout: SURVEY_TIMEOUT_MS }))];
      } catch (error) {
        if (error instanceof RaftError && GROUP_ELSEWHERE.has(error.code)) return [];
        throw error;
      }
    }),
  );
  const statuses = found.flat();
  const isDiskFull = statuses.some(({ disk }) => disk?.state === 'full');
  // Such a host knows only the size of its snapshot, if it has one.
  const replicas = statuses.map(replicaReport).map((each) => (each.bytes === 0 ? { ...each, bytes: undefined } : each));
  return { id, store: statuses[0]?.storeId, isDiskFull, replicas };
}
