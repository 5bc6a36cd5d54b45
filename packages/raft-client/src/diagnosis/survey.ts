import type { NodeId, NodeStatus } from '@lolraft/raft-core';
import { RaftError, SlowDialError, SURVEY_TIMEOUT_MS, UnavailableError } from '@lolraft/raft-core/client/internal';
import type { Offset } from '@lolraft/raft-core/internal';
import { measureClock } from './clocks.js';

/** A client that can request the status of a specific node. */
export interface StatusClient {
  status(endpoint: string, options: { readonly timeout: number }): Promise<NodeStatus>;
}

/** A node's status, or the error of the request. */
export type NodeResponse =
  /** `clock` is the node's offset from the caller's clock. */
  | { readonly endpoint: string; readonly status: NodeStatus; readonly clock?: Offset }
  /** `id` is undefined if no member has that address. `endpoint` is empty for a member whose address is unknown. */
  | { readonly endpoint: string; readonly id: NodeId | undefined; readonly error: RaftError };

/** The status of every node of a group. */
export interface Survey {
  /** One entry per node: first the specified endpoints, then the members discovered through them. */
  readonly answers: readonly NodeResponse[];
  /** The most authoritative status: that of the leader with the highest term, or else the newest of a running node. */
  readonly best: NodeStatus | undefined;
}

/**
 * Requests the status of each endpoint, and then of every other member that the responses list.
 * @param limit Milliseconds to wait for slow dials if no endpoint responds. Otherwise a slow node counts as failed.
 */
export async function survey(client: StatusClient, endpoints: readonly string[], limit = 0): Promise<Survey> {
  const request = (timeout: number): Promise<NodeResponse[]> =>
    Promise.all([...new Set(endpoints)].map((endpoint) => requestStatus(client, endpoint, timeout)));
  const first = await request(SURVEY_TIMEOUT_MS);
  const isSlow = first.some((each) => 'error' in each && each.error instanceof SlowDialError);
  const waits = limit > SURVEY_TIMEOUT_MS && isSlow && statusesOf(first).length === 0;
  const timeout = waits ? limit : SURVEY_TIMEOUT_MS;
  const named = waits ? await request(timeout) : first;
  const known = new Set(endpoints);
  const ids = new Set(named.flatMap((response) => ('status' in response ? response.status.id : [])));
  const found = new Map<string, NodeId>();
  for (const answer of named) {
    if (!('status' in answer)) continue;
    // Skip a member that has already responded at another address.
    for (const { id, address } of answer.status.membership.members)
      if (address !== '' && !known.has(address) && !ids.has(id)) found.set(address, id);
  }
  const others = await Promise.all([...found].map(([endpoint, id]) => requestStatus(client, endpoint, timeout, id)));
  const responses = deduplicate([...named, ...others]);
  const statuses = statusesOf(responses);
  const answers = responses.map((response) => withMemberId(response, statuses));
  const best = bestOf(statuses);
  return { answers: [...answers, ...withoutAddress(best, answers)], best };
}

/** Counts members without an address as not reached. A node gives no other's address until a leader has reached it. */
function withoutAddress(best: NodeStatus | undefined, answers: readonly NodeResponse[]): NodeResponse[] {
  if (best === undefined) return [];
  const asked = new Set(answers.map((each) => ('status' in each ? each.status.id : each.id)));
  const reason = `${best.id} gives no address of another member until a leader has reached it`;
  return best.membership.members
    .filter(({ id, address }) => address === '' && !asked.has(id))
    .map(({ id }) => ({ endpoint: '', id, error: new UnavailableError(reason, 'not_applied') }));
}

export async function requestStatus(
  client: StatusClient,
  endpoint: string,
  timeout: number,
  id?: NodeId,
): Promise<NodeResponse> {
  try {
    const offsetOf = measureClock();
    const status = await client.status(endpoint, { timeout });
    const clock = offsetOf(status.date);
    return { endpoint, status, ...(clock && { clock }) };
  } catch (error) {
    if (error instanceof RaftError) return { endpoint, id, error };
    throw error;
  }
}

function deduplicate(responses: readonly NodeResponse[]): NodeResponse[] {
  const seen = new Set<string>();
  return responses.filter((response) => {
    if (!('status' in response)) return true;
    const { id, storeId } = response.status;
    const isNew = !seen.has(`${id} ${storeId}`);
    seen.add(`${id} ${storeId}`);
    return isNew;
  });
}

/** Adds the node id to a failed request, if any membership lists its address. */
function withMemberId(response: NodeResponse, statuses: readonly NodeStatus[]): NodeResponse {
  if ('status' in response || response.id !== undefined) return response;
  const members = statuses.flatMap(({ membership }) => membership.members);
  return { ...response, id: members.find(({ address }) => address === response.endpoint)?.id };
}

export function statusesOf(responses: readonly NodeResponse[]): NodeStatus[] {
  return responses.flatMap((response) => ('status' in response ? response.status : []));
}

export function bestOf(statuses: readonly NodeStatus[]): NodeStatus | undefined {
  const rank = ({ role, failure }: NodeStatus): number => (failure !== undefined ? 0 : role === 'leader' ? 2 : 1);
  return [...statuses].sort(
    (a, b) =>
      rank(b) - rank(a) || b.term - a.term || b.membership.index - a.membership.index || b.commitIndex - a.commitIndex,
  )[0];
}
