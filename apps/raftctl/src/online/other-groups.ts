// Without shards, no map lists the groups. The metrics of the nodes do, also in older builds and for a reader.
import { groupStatus } from '@lolraft/cli';
import { RaftClient } from '@lolraft/raft-client';
import {
  diagnose,
  failsStatus,
  type Findings,
  survey,
  type Survey,
  withoutNote,
  distinctProblems,
} from '@lolraft/raft-client/internal';
import { MethodNotFoundError, RaftError } from '@lolraft/raft-core';
import { readMetrics } from '@lolraft/raft-metrics/client';
import type { OnlineCall } from '../command.js';
import type { Status } from './service-nodes.js';
import { isGroupElsewhere } from './shards/group-hosts.js';
import { groundsOf, SURVEY_TIMEOUT_MS } from '@lolraft/raft-core/client/internal';

/** A host without the default group lists its groups when it refuses a status request. */
async function groupsInRefusal(client: RaftClient, node: string): Promise<string[]> {
  try {
    return [(await client.status(node, { timeout: SURVEY_TIMEOUT_MS })).group];
  } catch (error) {
    if (!(error instanceof RaftError)) throw error;
    return [...(groundsOf(error)?.facts?.groups ?? [])];
  }
}

async function groupsAt(client: RaftClient, node: string): Promise<string[] | RaftError> {
  try {
    const { families } = await readMetrics(client, { node, prefixes: ['lol_raft_term'], timeout: SURVEY_TIMEOUT_MS });
    return families.flatMap(({ series }) => series.flatMap(({ labels }) => labels['group'] ?? []));
  } catch (error) {
    if (!(error instanceof RaftError)) throw error;
    // A host that is composed by hand may have no metrics.
    return error instanceof MethodNotFoundError ? await groupsInRefusal(client, node) : error;
  }
}

/** The endpoints that run each group. @throws {RaftError} if no node lists its groups. */
async function findGroups(client: RaftClient, endpoints: readonly string[]): Promise<Map<string, string[]>> {
  const groups = new Map<string, string[]>();
  const errors: RaftError[] = [];
  const lists = await Promise.all(endpoints.map(async (node) => [node, await groupsAt(client, node)] as const));
  for (const [node, list] of lists)
    if (list instanceof RaftError) errors.push(list);
    else for (const group of list) groups.set(group, [...(groups.get(group) ?? []), node]);
  if (errors[0] !== undefined && groups.size === 0) throw errors[0];
  return groups;
}

async function surveyGroup({ connection }: OnlineCall, group: string, endpoints: string[]): Promise<Survey> {
  await using client = new RaftClient({ ...connection, group, endpoints });
  return await survey(client, endpoints);
}

async function findingsOf(call: OnlineCall, group: string, endpoints: string[]): Promise<Findings> {
  return diagnose((await surveyGroup(call, group, endpoints)).answers, undefined, ` in group ${group}`);
}

function respondingEndpoints({ answers }: Survey): string[] {
  return answers.flatMap((each) => ('status' in each || isGroupElsewhere(each.error) ? each.endpoint : []));
}

/** If the hosts lack the default group, their first group takes its place. */
async function orFirstGroup(call: OnlineCall, found: Status): Promise<Status> {
  if (found.nodes.best !== undefined) return found;
  const groups = await findGroups(call.client, respondingEndpoints(found.nodes));
  const [first] = [...groups].sort(([a], [b]) => (a < b ? -1 : 1));
  return first === undefined ? found : groupStatus(await surveyGroup(call, ...first));
}

/** Adds the findings of all other groups that the nodes run, unless a group is named. */
export async function withOtherGroups(call: OnlineCall, ofDefault: Status): Promise<Status> {
  if (call.namedGroup !== undefined || ofDefault.shards !== undefined) return ofDefault;
  const found = await orFirstGroup(call, ofDefault);
  if (found.nodes.best === undefined) return found;
  const responding = new Set([ofDefault.nodes, found.nodes].flatMap(respondingEndpoints));
  const groups = await findGroups(call.client, [...responding]);
  groups.delete(found.nodes.best.group);
  const others = await Promise.all([...groups].map(([group, endpoints]) => findingsOf(call, group, endpoints)));
  // Each group repeats the problems of a node. A note belongs in the table, which shows only the first group.
  const problems = distinctProblems([...found.problems, ...others.flatMap((each) => each.problems).map(withoutNote)]);
  return {
    ...found,
    problems,
    quorums: [found, ...others].flatMap(({ quorums }) => quorums),
    backlogs: [found, ...others].flatMap(({ backlogs }) => backlogs),
    isHealthy: !problems.some(failsStatus),
  };
}
