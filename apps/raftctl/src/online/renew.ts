import { EXIT } from '@lolraft/cli-kit';
import { type NodeId, RaftError } from '@lolraft/raft-core';
import type { OnlineCall } from '../command.js';
import { type ChangeFlags, makeChange, makeChangeAsked } from './change.js';

export interface RenewFlags {
  /** The member is to stay a learner. */
  readonly learner?: true;
}

/**
 * Renews a member, or finishes a renewal that has ended early. Such a renewal leaves a former voter as a learner with
 * no directory to lose, and the cluster does not store that it was a voter. So that learner is promoted.
 */
export async function renew(call: OnlineCall<ChangeFlags & RenewFlags>, id: NodeId): Promise<number> {
  const wasLearner = !(await standingOf(call, id)).isVoter;
  try {
    return await makeChangeAsked(call, [{ type: 'renew', id }]);
  } catch (error) {
    if (!isRefusal(error) || !wasLearner || call.options.learner === true) throw error;
    const { isVoter, isLearner } = await standingOf(call, id);
    if (!isVoter && !isLearner) throw error;
  }
  call.terminal.note(`raftctl: ${id} has no lost data directory, so only its promotion to a voter is left`);
  try {
    return await makeChange(call, [{ type: 'promote', id }]);
  } catch (error) {
    if (!isRefusal(error)) throw error;
    // The leader goes on with the change of an interrupted command, and may have finished it.
    const { isVoter, index } = await standingOf(call, id);
    if (!isVoter) throw error;
    call.show(
      () => `done: the membership is that of index ${index}`,
      () => ({ index }),
    );
    return EXIT.ok;
  }
}

function isRefusal(error: unknown): boolean {
  return error instanceof RaftError && error.code === 'INVALID_ARGUMENT';
}

async function standingOf(
  { client }: OnlineCall,
  id: NodeId,
): Promise<{ readonly isVoter: boolean; readonly isLearner: boolean; readonly index: number }> {
  const { members, index } = (await client.status()).membership;
  const role = members.find((member) => member.id === id)?.role;
  return {
    isVoter: role === 'voter' || role === 'incoming',
    isLearner: role === 'learner',
    index,
  };
}
