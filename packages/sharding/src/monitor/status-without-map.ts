import { RaftClient, type RaftClientOptions } from '@lolraft/raft-client';
import { type MemberStatus, MethodNotFoundError } from '@lolraft/raft-core';
import { type ClusterReport, isRemoteFailure, type MemberRow, type Problem } from '@lolraft/raft-client/internal';
import { fetchReport } from '../directory/map-service.js';
import { diagnoseWithoutMap, memberProblem, NO_MAP } from '../survey/diagnose-on-host.js';
import { SURVEY_TIMEOUT_MS } from '@lolraft/raft-core/client/internal';

export const NO_HOSTS_KNOWN: ClusterReport = {
  problems: [{ ...NO_MAP, advice: 'check that the other hosts run with shards, and that this one can reach them' }],
  summary: [],
  members: [],
};

/**
 * Surveys the members of the first group, which serves all keys until there is a map.
 * @param obstacle Why the app refuses the conversion to shards, if it does.
 */
export async function statusWithoutMap(
  self: string,
  members: readonly MemberStatus[],
  caller: Omit<RaftClientOptions, 'endpoints'>,
  obstacle: string | undefined,
): Promise<ClusterReport> {
  if (members.length === 0) return NO_HOSTS_KNOWN;
  const client = new RaftClient({ ...caller, endpoints: members.map(({ address }) => address) });
  const found = await Promise.all(members.map((member) => surveyMember(client, member, self))).finally(() =>
    client.close(),
  );
  const problems = found.flatMap(({ problem }) => problem ?? []);
  return {
    problems: diagnoseWithoutMap(problems, obstacle),
    summary: [['Hosts up', `${found.filter(({ row }) => row.state === 'up').length} of ${members.length}`]],
    members: found.map(({ row }) => row),
  };
}

async function surveyMember(
  client: RaftClient,
  { id, address, role }: MemberStatus,
  self: string,
): Promise<{ row: MemberRow; problem?: Problem }> {
  const row: MemberRow = { id, address, role, state: 'up' };
  try {
    await fetchReport(client, address, SURVEY_TIMEOUT_MS);
    return { row };
  } catch (error) {
    if (!(error instanceof MethodNotFoundError) && !isRemoteFailure(error)) throw error;
    const problem = memberProblem(id, self, error);
    return { row: problem.kind === 'down' ? { ...row, state: 'down' } : row, problem };
  }
}
