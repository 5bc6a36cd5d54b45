import { type NodeId, type NodeStatus, RaftError } from '@lolraft/raft-core';

/** A client that can request the status of a specific node. */
export interface StatusClient {
  status(endpoint: string, options: { readonly timeout: number }): Promise<NodeStatus>;
}

/** A node's status, or the error of the request. */
export type NodeAnswer =
  | { readonly endpoint: string; readonly status: NodeStatus }
  /** `id` is undefined if no member has that address. */
  | { readonly endpoint: string; readonly id: NodeId | undefined; readonly error: RaftError };

/** The status of every node of a group. */
export interface Survey {
  /** One entry per node: first the specified endpoints, then the members discovered through them. */
  readonly answers: readonly NodeAnswer[];
  /** The most authoritative status: that of the leader with the highest term, or else the newest of a running node. */
  readonly best: NodeStatus | undefined;
}

const EACH_MS = 2_000;

/** Requests the status of each endpoint, and then of every other member that the responses list. */
export async function survey(client: StatusClient, endpoints: readonly string[]): Promise<Survey> {
  const named = await Promise.all([...new Set(endpoints)].map((endpoint) => ask(client, endpoint)));
  const known = new Set(endpoints);
  const ids = new Set(named.flatMap((answer) => ('status' in answer ? answer.status.id : [])));
  const found = new Map<string, NodeId>();
  for (const answer of named) {
    if (!('status' in answer)) continue;
    // Skip a member that has already responded at another address.
    for (const { id, address } of answer.status.membership.members)
      if (!known.has(address) && !ids.has(id)) found.set(address, id);
  }
  const others = await Promise.all([...found].map(([endpoint, id]) => ask(client, endpoint, id)));
  const answers = onceEach([...named, ...others]);
  const statuses = answers.flatMap((answer) => ('status' in answer ? answer.status : []));
  return { answers: answers.map((answer) => identified(answer, statuses)), best: bestOf(statuses) };
}

async function ask(client: StatusClient, endpoint: string, id?: NodeId): Promise<NodeAnswer> {
  try {
    return { endpoint, status: await client.status(endpoint, { timeout: EACH_MS }) };
  } catch (error) {
    if (error instanceof RaftError) return { endpoint, id, error };
    throw error;
  }
}

function onceEach(answers: readonly NodeAnswer[]): NodeAnswer[] {
  const seen = new Set<string>();
  return answers.filter((answer) => {
    if (!('status' in answer)) return true;
    const { id, storeId } = answer.status;
    const isNew = !seen.has(`${id} ${storeId}`);
    seen.add(`${id} ${storeId}`);
    return isNew;
  });
}

/** Adds the node id to a failed request, if any membership lists its address. */
function identified(answer: NodeAnswer, statuses: readonly NodeStatus[]): NodeAnswer {
  if ('status' in answer || answer.id !== undefined) return answer;
  const members = statuses.flatMap(({ membership }) => membership.members);
  return { ...answer, id: members.find(({ address }) => address === answer.endpoint)?.id };
}

function bestOf(statuses: readonly NodeStatus[]): NodeStatus | undefined {
  const rank = ({ role, failure }: NodeStatus): number => (failure !== undefined ? 0 : role === 'leader' ? 2 : 1);
  return [...statuses].sort(
    (a, b) =>
      rank(b) - rank(a) || b.term - a.term || b.membership.index - a.membership.index || b.commitIndex - a.commitIndex,
  )[0];
}
