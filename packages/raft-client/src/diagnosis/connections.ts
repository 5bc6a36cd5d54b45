// Followers use their connections to each other only in an election, so nothing else shows that one is missing.
import type { NodeStatus } from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/client/internal';
import { CONNECTION_ADVICE } from './node-problems.js';
import { type Problem, errorOf } from './problem.js';
import type { Quorum } from './quorum.js';
import { byHand } from './remedy.js';

/** The hosts of the voters to which a replica has no connection. */
export function unreachedPeers({ peers }: NodeStatus): string[] {
  return peers.flatMap(({ id, role, connected }) => (connected || role === 'learner' ? [] : hostOfReplica(id)));
}

/** One problem for each pair of voters that follow their leader, but are not connected. */
export function connectionProblems(quorums: readonly Quorum[]): Problem[] {
  const problems = new Map<string, Problem>();
  for (const { members } of quorums) {
    const voters = members.filter(({ role, follows }) => follows && role !== 'learner');
    for (const { id, unreached = [] } of voters)
      for (const peer of voters.filter((each) => unreached.includes(hostOfReplica(each.id)))) {
        const text = `${[id, peer.id].sort().join(' and ')} are not connected to each other`;
        problems.set(text, errorOf('notConnected', text, byHand(CONNECTION_ADVICE), { separates: [[id, peer.id]] }));
      }
  }
  return [...problems.values()];
}
