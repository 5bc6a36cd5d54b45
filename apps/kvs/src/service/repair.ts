import { type RaftGroup, UnavailableError } from '@lolraft/raft-core';

/**
 * For calls that read the store directly, and so are not refused by the group.
 * @throws {UnavailableError} if the replica differs from the majority, and waits for a repair.
 */
export function checkNotInRepair(group: RaftGroup): void {
  const { divergence } = group.status();
  if (divergence?.repairing === true) throw new UnavailableError(divergence.message, 'not_applied');
}
