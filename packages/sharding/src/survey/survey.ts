import { isRemoteFailure, measureClock } from '@lolraft/raft-client/internal';
import { groundsOf } from '@lolraft/raft-core/internal';
import type { GroupClients } from '../client/group-clients.js';
import { fetchReport } from '../directory/map-service.js';
import type { ShardMap } from '../directory/shard-map.js';
import type { HostReport, Reports } from './reports.js';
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

function reportOf(id: string, map: ShardMap, groups: Pick<GroupClients, 'call'>): Promise<HostReport> {
  const address = map.hosts[id]?.address ?? '';
  const [anyGroup = ''] = map.directory === undefined ? Object.keys(map.groups) : [map.directory];
  return groups.call(anyGroup, map, (client) => fetchReport(client, address, SURVEY_TIMEOUT_MS));
}
