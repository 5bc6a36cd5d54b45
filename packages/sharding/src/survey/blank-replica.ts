import type { RaftGroup } from '@lolraft/raft-core';

/**
 * Whether a replica has got nothing from a leader, and so has acknowledged nothing. It may have the backup that it was
 * to bootstrap from. That is the base of the other members' logs too, because the cluster id depends on it.
 */
export function isBlank({ consensusState: { log, snapshot, configurations } }: RaftGroup): boolean {
  // A snapshot from a leader has the bootstrap record, and a backup does not.
  return log.lastIndex === 0 || (log.lastIndex === snapshot.index && !configurations.current.agreed);
}
