import { EXIT } from '@lolraft/cli';
import { LearnerBehindError, type NodeId, RaftError } from '@lolraft/raft-core';
import { resolveMember, hasReason } from '@lolraft/raft-core/internal';
import type { OnlineCall } from '../../command.js';
import { type ChangeFlags, makeChange, confirmAndChange } from './change.js';

export interface RenewFlags {
  /** Make the member a voter, whatever its current role. */
  readonly voter?: true;
}

type RenewCall = OnlineCall<ChangeFlags & RenewFlags>;

/**
 * Renews a member in the role that it has. If a renewal ends early under a leader of an older build, a former voter
 * looks like a deliberate learner, so only `--voter` promotes it.
 */
export async function renew(call: RenewCall, id: NodeId): Promise<number> {
  if (call.options.voter === true && (await roleOf(call, id)).isLearner) return renewAsVoter(call, id);
  try {
    return await confirmAndChange(call, [{ type: 'renew', id }]);
  } catch (error) {
    if (call.options.voter === true && isNotLost(error)) return confirmVoter(call, id, error);
    await adviseLearner(call, id, error);
    throw error;
  }
}

async function renewAsVoter(call: RenewCall, id: NodeId): Promise<number> {
  const promotion = { type: 'promote', id } as const;
  try {
    return await confirmAndChange(call, [{ type: 'renew', id }, promotion]);
  } catch (error) {
    if (!isRefusal(error)) throw error;
  }
  call.terminal.note(`raftctl: ${id} has no lost data directory, so only its promotion to a voter is left`);
  try {
    return await makeChange(call, [promotion]);
  } catch (error) {
    if (!isRefusal(error)) throw error;
    return confirmVoter(call, id, error);
  }
}

/** Checks whether the leader has finished the change of an interrupted command. @throws `refusal` if not. */
async function confirmVoter(call: RenewCall, id: NodeId, refusal: unknown): Promise<number> {
  const { isVoter, index } = await roleOf(call, id);
  if (!isVoter) throw refusal;
  call.show(
    () => `nothing was changed: ${id} is a voter already, with its data directory, at index ${index}`,
    () => ({ index, changed: false }),
  );
  return EXIT.ok;
}

/** Says what becomes of a learner that the failed command leaves. */
async function adviseLearner(call: RenewCall, id: NodeId, error: unknown): Promise<void> {
  if (call.json || !(isRefusal(error) || error instanceof LearnerBehindError)) return;
  // A failure of this request must not hide that of the renewal.
  const role = await roleOf(call, id).catch(() => undefined);
  if (role?.isLearner !== true) return;
  const advice = role.promoting
    ? 'It votes again once it runs with an empty data directory, and has caught up'
    : 'If it is to vote, start it and run this again with --voter';
  call.terminal.note(`raftctl: ${id} is a learner. ${advice}`);
}

function isNotLost(error: unknown): boolean {
  return isRefusal(error) && hasReason(error as RaftError, 'NOT_LOST');
}

function isRefusal(error: unknown): boolean {
  return error instanceof RaftError && error.code === 'INVALID_ARGUMENT';
}

async function roleOf(
  { client }: OnlineCall,
  id: NodeId,
): Promise<{
  readonly isVoter: boolean;
  readonly isLearner: boolean;
  readonly promoting: boolean;
  readonly index: number;
}> {
  const { members, index } = (await client.status()).membership;
  const { role, promoting = false } = members.find((member) => member.id === resolveMember(members, id)) ?? {};
  return {
    isVoter: role === 'voter' || role === 'incoming',
    isLearner: role === 'learner',
    promoting,
    index,
  };
}
