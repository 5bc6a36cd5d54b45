import type { RaftError } from '@lolraft/raft-core';

const REASONS: Partial<Record<RaftError['code'], string>> = {
  DEADLINE_EXCEEDED: 'timed out',
  UNAVAILABLE: 'no leader was reached',
  NOT_LEADER: 'no leader was reached',
  LEADERSHIP_LOST: 'the leader stepped down',
  CHANGE_IN_PROGRESS: 'another membership change is in progress',
  QUORUM_AT_RISK: 'too few voters would be reachable',
  LEARNER_BEHIND: 'the node has not caught up',
  STORE_REFUSED: 'the cluster has not accepted a new disk',
  DATA_LOSS: 'a node has lost its data',
  REMOVED: 'a node was removed',
  INVALID_ARGUMENT: 'not possible with the current members',
};

/** A few words for an error. Its own message names commands and flags that the playground does not have. */
export function describeFailure({ code }: RaftError): string {
  return REASONS[code] ?? code.toLowerCase().replaceAll('_', ' ');
}
