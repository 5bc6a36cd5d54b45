import {
  diagnose,
  failsStatus,
  type Findings,
  type NodeResponse,
  type StatusClient,
  survey,
  type Survey,
  type ProblemKind,
} from '@lolraft/raft-client/internal';

/** The fields that a sharded service adds to the status of one group. */
export interface ShardsStatus {
  /** The addresses of the requested group's hosts. Empty if the group no longer exists. */
  readonly addresses: readonly string[];
  readonly lines: readonly string[];
  readonly problems: readonly string[];
  /** The machine-readable form. */
  readonly health: object;
  readonly findings?: Findings;
}

export interface ServiceStatus<S extends ShardsStatus = ShardsStatus> extends Findings {
  readonly nodes: Survey;
  /** Undefined if the service has no shards. */
  readonly shards: S | undefined;
  readonly isHealthy: boolean;
}

/** A replica that only moves between hosts has these too. */
const PART_OF_MOVES = new Set<ProblemKind>([
  'notMember',
  'notFollowing',
  'notConnected',
  'promoting',
  'loading',
  'lag',
]);

function lacksGroup(response: NodeResponse): boolean {
  return 'error' in response && ['GROUP_NOT_FOUND', 'GROUP_REMOVED'].includes(response.error.code);
}

/**
 * @internal The status of all nodes of a group and, if the service has shards, of all its other groups.
 * @param queryShards Gets the endpoints that have responded.
 * @param limit As for `survey`.
 */
export async function serviceStatus<S extends ShardsStatus>(
  client: StatusClient,
  endpoints: readonly string[],
  queryShards: (endpoints: readonly string[]) => Promise<S | undefined>,
  limit?: number,
): Promise<ServiceStatus<S>> {
  const first = await survey(client, endpoints, limit);
  const responding = first.answers.filter((response) => 'status' in response || lacksGroup(response));
  const shards = responding.length === 0 ? undefined : await queryShards(responding.map(({ endpoint }) => endpoint));
  if (shards === undefined) return groupStatus(first);
  // The endpoints may be hosts without a replica of this group.
  const { answers, best } = first.best === undefined ? await survey(client, shards.addresses) : first;
  const nodes = { answers: answers.filter((response) => !lacksGroup(response)), best };
  const { problems = [], quorums = [], backlogs = [], backup } = shards.findings ?? {};
  // The problems of the hosts explain those of one group, and have the advice that fits shards.
  const isExplained = shards.addresses.length === 0 || shards.problems.length > 0;
  const ofGroup = isExplained
    ? []
    : diagnose(nodes.answers).problems.filter(({ kind, severity }) => severity === 'error' && !PART_OF_MOVES.has(kind));
  const isHealthy = shards.problems.length === 0 && ofGroup.length === 0;
  return { nodes, shards, problems: [...problems, ...ofGroup], quorums, backlogs, backup, isHealthy };
}

/** @internal */
export function groupStatus(nodes: Survey): ServiceStatus<never> {
  const { problems, quorums, backlogs, backup } = diagnose(nodes.answers);
  return { nodes, shards: undefined, problems, quorums, backlogs, backup, isHealthy: !problems.some(failsStatus) };
}
