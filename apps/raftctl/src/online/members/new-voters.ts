// A new voter counts once it has stored the log or the snapshot. It serves only when its app has loaded that too.
import { isBeginning, phaseOf, progressText, requestStatus, withAdvice } from '@lolraft/raft-client/internal';
import { type NodeId, type NodeStatus, RaftError } from '@lolraft/raft-core';
import { SURVEY_TIMEOUT_MS } from '@lolraft/raft-core/client/internal';
import { resolveMember } from '@lolraft/raft-core/internal';
import type { OnlineCall } from '../../command.js';
import { INIT_TIMEOUT } from './cluster-init.js';
import { awaitServing, type ObservedMember } from './serving-wait.js';

/** Milliseconds since its last contact within which a member counts as responding to its leader. */
const RECENT_CONTACT = 1_000;

/** Undefined if no leader responds. A look at the progress of a change must not fail the command. */
export async function leaderStatus({ client }: OnlineCall, signal?: AbortSignal): Promise<NodeStatus | undefined> {
  try {
    return await client.status(undefined, { signal, timeout: SURVEY_TIMEOUT_MS });
  } catch (error) {
    if (error instanceof RaftError) return undefined;
    throw error;
  }
}

async function observe(call: OnlineCall, ids: readonly NodeId[]): Promise<ObservedMember[]> {
  const before = await leaderStatus(call);
  if (before === undefined) return ids.map((id) => ({ id }));
  const { members } = before.membership;
  const responses = await Promise.all(
    members
      .filter((member) => ids.some((id) => resolveMember(members, id) === member.id))
      .map(async ({ id, address }) => ({ ...(await requestStatus(call.client, address, SURVEY_TIMEOUT_MS)), id })),
  );
  // Only a later view shows whether the leader has heard from a member while this command has not.
  const after = responses.every((each) => 'status' in each) ? before : await leaderStatus(call);
  return responses.map((each) => ({ ...each, peer: after?.peers.find(({ id }) => id === each.id) }));
}

/** Behind a proxy, only the leader reaches the member. This command then cannot learn more by waiting. */
function isHidden({ peer }: ObservedMember): boolean {
  return peer?.connected === true && (peer.replication?.lastContact ?? Infinity) < RECENT_CONTACT;
}

function isAwaited(member: ObservedMember, index: number): boolean {
  const phase = phaseOf(member, index);
  return isBeginning(phase) || (phase === 'unreachable' && !isHidden(member));
}

/**
 * Waits until the members have applied the configuration of `index`.
 * @param deadline The end of the whole command, as a value of `performance.now()`.
 * @returns What is wrong with each member that has not.
 */
export async function awaitNewVoters(
  call: OnlineCall,
  ids: readonly NodeId[],
  index: number,
  deadline: number,
): Promise<string[]> {
  if (ids.length === 0) return [];
  const { members } = await awaitServing(call.terminal, { index, idleTimeout: INIT_TIMEOUT, deadline }, async () => {
    const observed = await observe(call, ids);
    return { members: observed, isDone: !observed.some((member) => isAwaited(member, index)) };
  });
  return members.flatMap((member) => {
    const { id, status } = member;
    if (status?.failure !== undefined) return `${id} has stopped (${withAdvice(status.failure)})`;
    if (!isAwaited(member, index)) return [];
    return `${id} does not serve yet (it ${progressText(member, index) ?? `is ${phaseOf(member, index)}`})`;
  });
}
