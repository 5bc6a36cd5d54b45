import type { MemberStatus } from '@lolraft/raft-core';

/**
 * Advice about a disconnected member that keeps the cluster version from being raised.
 * @param removal The arguments of `raftctl remove` for this member.
 */
export function absentAdvice({ role }: Pick<MemberStatus, 'role'>, removal: string): string {
  const why = role === 'learner' ? ', and learners count too' : '';
  return `is not connected${why}: start it or, if it is gone for good, run "raftctl remove ${removal}"`;
}
