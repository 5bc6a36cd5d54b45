import type { LeaseCheckpointRequest } from '@lolraft/kvs-client';
import type { Leases } from './leases.js';

/**
 * A command that was made in another term does nothing: its leases may have been renewed since.
 * @param term of the entry that holds the command.
 */
export function applyCheckpoints(leases: Leases, command: LeaseCheckpointRequest, term: number): void {
  if (command.term !== term) return;
  const { checkpoints } = leases;
  for (const id of command.cleared) checkpoints.delete(id);
  for (const { id, epoch, deadline } of command.leases)
    if (leases.get(id)?.epoch === epoch) checkpoints.set(id, deadline);
  checkpoints.clock = command.clock;
}
