import {
  ChangeInProgressError,
  type Configuration,
  type Member,
  type MemberStatus,
  type NodeStatus,
  storeId,
} from '@lolraft/raft-core';

/**
 * The configuration in a node's status.
 * @throws {ChangeInProgressError} if it is joint or uncommitted, since the result is then unknown.
 */
export function configurationOf({ membership, clusterVersion }: NodeStatus): Configuration {
  const { members, joint, committed } = membership;
  if (joint || !committed)
    throw new ChangeInProgressError('a change of membership is under way: wait until it completes, then try again');
  const inRole = (role: MemberStatus['role']): Member[] =>
    members.filter((member) => member.role === role).map(toMember);
  return { voters: inRole('voter'), outgoing: [], learners: inRole('learner'), clusterVersion };
}

function toMember({ id, address, store, priority }: MemberStatus): Member {
  return {
    id,
    address,
    ...(store === undefined ? undefined : { store: storeId(store) }),
    ...(priority === 0 ? undefined : { priority }),
  };
}
