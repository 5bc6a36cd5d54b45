import { RaftClient, type RaftClientOptions } from '@lolraft/raft-client';
import { type MemberStatus, MethodNotFoundError } from '@lolraft/raft-core';
import type { ClusterReport, MemberRow, ProblemText } from '@lolraft/raft-client/internal';
import { isRemoteFailure } from '../client/remote-failure.js';
import { fetchReport } from '../directory/map-service.js';
import { ownAddressProblem } from './status-problems.js';

/** Milliseconds in which a member must respond. */
const TIMEOUT = 2_000;
const NO_MAP = { severity: 'unknown', text: 'this host has no shard map yet' } as const;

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
  // While the app refuses, a restart with shards would be the wrong advice.
  const problems = found.flatMap(({ problem }) =>
    obstacle !== undefined && problem?.severity === 'warning' ? [] : (problem ?? []),
  );
  if (obstacle !== undefined) problems.unshift({ severity: 'error', text: obstacle });
  return {
    problems: problems.length === 0 ? [{ ...NO_MAP, advice: 'if that lasts, read its log' }] : [...problems, NO_MAP],
    coveredChecks: ['conversion'],
    summary: [['Hosts up', `${found.filter(({ row }) => row.state === 'up').length} of ${members.length}`]],
    members: found.map(({ row }) => row),
  };
}

async function surveyMember(
  client: RaftClient,
  { id, address, role }: MemberStatus,
  self: string,
): Promise<{ row: MemberRow; problem?: ProblemText }> {
  const row: MemberRow = { id, address, role, state: 'up' };
  try {
    await fetchReport(client, address, TIMEOUT);
    return { row };
  } catch (error) {
    if (error instanceof MethodNotFoundError) {
      const advice = 'restart it with shards (in kvs: --shards), while all other hosts are up';
      return { row, problem: { severity: 'warning', text: `${id} still runs without shards`, advice } };
    }
    if (!isRemoteFailure(error)) throw error;
    if (id === self) return { row, problem: ownAddressProblem(id, error.message) };
    const advice = 'start it, or check the network';
    return {
      row: { ...row, state: 'down' },
      problem: { severity: 'error', text: `${id} is down`, detail: error.message, advice },
    };
  }
}
