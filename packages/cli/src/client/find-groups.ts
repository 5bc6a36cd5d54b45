// Without shards, no map lists the groups. The metrics of the nodes do, also in older builds and for a reader.
import type { RaftClient } from '@lolraft/raft-client';
import { compareNames, survey, type Survey } from '@lolraft/raft-client/internal';
import { MethodNotFoundError, RaftError } from '@lolraft/raft-core';
import { DEFAULT_GROUP, groundsOf, SURVEY_TIMEOUT_MS } from '@lolraft/raft-core/client/internal';

const METRICS = { running: 'lol_raft_term', stopped: 'lol_group_stopped' };

/** The groups of some nodes, sorted by name. */
export interface FoundGroups {
  /** The endpoints that run each group. */
  readonly running: Map<string, string[]>;
  /** The ids of the nodes that store each group, but do not run it. */
  readonly stopped: Map<string, string[]>;
}

/** Whether a request has reached a host that lacks the group, and has had no effect. */
export function isGroupElsewhere(error: unknown): boolean {
  if (!(error instanceof RaftError) || error.outcome !== 'not_applied') return false;
  return error.code === 'GROUP_NOT_FOUND' || error.code === 'GROUP_REMOVED' || isGroupElsewhere(error.cause);
}

export function respondingEndpoints({ answers }: Survey): string[] {
  return answers.flatMap((each) => ('status' in each || isGroupElsewhere(each.error) ? each.endpoint : []));
}

/** A host without the default group lists its groups when it refuses a status request. */
async function groupsInRefusal(client: RaftClient, node: string): Promise<string[]> {
  try {
    return [(await client.status(node, { timeout: SURVEY_TIMEOUT_MS })).group];
  } catch (error) {
    if (!(error instanceof RaftError)) throw error;
    return [...(groundsOf(error)?.facts?.groups ?? [])];
  }
}

type Listing = Record<keyof FoundGroups, (readonly [group: string, node: string])[]>;

async function groupsAt(client: RaftClient, node: string): Promise<Listing | RaftError> {
  // The metrics client is imported lazily, because most commands never need it.
  const { readMetrics } = await import('@lolraft/raft-metrics/client');
  try {
    const sample = await readMetrics(client, { node, prefixes: Object.values(METRICS), timeout: SURVEY_TIMEOUT_MS });
    const groupsOf = (name: string): string[] =>
      sample.families.flatMap(({ metric, series }) =>
        metric.name === name ? series.flatMap(({ labels }) => labels['group'] ?? []) : [],
      );
    return {
      running: groupsOf(METRICS.running).map((group) => [group, node]),
      stopped: groupsOf(METRICS.stopped).map((group) => [group, sample.node]),
    };
  } catch (error) {
    if (!(error instanceof RaftError)) throw error;
    if (!(error instanceof MethodNotFoundError)) return error;
    // A host that is composed by hand may have no metrics.
    return { running: (await groupsInRefusal(client, node)).map((group) => [group, node]), stopped: [] };
  }
}

/** @throws {RaftError} if no node lists its groups. */
export async function findGroups(client: RaftClient, endpoints: readonly string[]): Promise<FoundGroups> {
  const results = await Promise.all(endpoints.map((node) => groupsAt(client, node)));
  const nodesByGroup = (list: keyof FoundGroups): Map<string, string[]> => {
    const pairs = results.flatMap((each) => (each instanceof RaftError ? [] : each[list]));
    const nodes = new Map<string, string[]>();
    for (const [group, node] of pairs.sort(([a], [b]) => compareNames(a, b)))
      nodes.set(group, [...(nodes.get(group) ?? []), node]);
    return nodes;
  };
  const found = { running: nodesByGroup('running'), stopped: nodesByGroup('stopped') };
  const error = results.find((each) => each instanceof RaftError);
  if (error !== undefined && found.running.size === 0) throw error;
  return found;
}

/**
 * The groups of the endpoints, and of all members of the default group. Empty if no node lists its groups: the
 * command's own requests then report why.
 */
export async function findAllGroups(client: RaftClient, endpoints: readonly string[]): Promise<FoundGroups> {
  const ofDefault = client.group(DEFAULT_GROUP);
  try {
    return await findGroups(ofDefault, respondingEndpoints(await survey(ofDefault, endpoints)));
  } catch (error) {
    if (!(error instanceof RaftError)) throw error;
    return { running: new Map(), stopped: new Map() };
  }
}
