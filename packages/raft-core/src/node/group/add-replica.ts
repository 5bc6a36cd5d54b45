import { isJoint } from '../../model/configuration.js';
import { eraOf } from '../../model/era.js';
import { ChangeInProgressError, NotLeaderError } from '../../model/errors.js';
import { replicaId } from '../../model/replica-ids.js';
import { nextNumber, presentNumber, type ReplicaRequest } from '../../model/replica-numbers.js';
import { notApplied } from '../calls/call-errors.js';
import type { CallerOptions } from '../calls/call-options.js';
import { countDown } from '../calls/retry-during-changes.js';
import type { AddedReplica } from './administration.js';
import type { GroupDriver } from './group-driver.js';

/** The leader's side of `RaftGroup.addReplica`. */
export async function addReplicaAsLeader(
  driver: GroupDriver,
  request: ReplicaRequest,
  caller: CallerOptions,
): Promise<AddedReplica> {
  const remaining = countDown(driver.host.clock, caller);
  requireLeader(driver);
  // A deposed leader would respond with a member that has been removed since.
  await confirmLeadership(driver, caller);
  requireLeader(driver);
  const { configurations, commitIndex, term } = driver.consensus.state;
  const { index, configuration } = configurations.current;
  // The number of an uncommitted member may be rolled back, and assigned again.
  if (index > commitIndex || isJoint(configuration))
    throw new ChangeInProgressError('the configuration in effect is not committed yet');
  const present = presentNumber(configuration, request);
  if (present !== undefined) return { replica: present, index };
  const replica = nextNumber(driver.id, configuration, eraOf(term), request);
  const { id, address } = request;
  const changed = await driver.administration.change(
    [{ type: 'add', id: replicaId(id, replica), address, role: 'learner', promoting: true }],
    { ...remaining(), expected: index },
  );
  return { replica, index: changed.index };
}

function requireLeader({ failure, consensus: { state } }: GroupDriver): void {
  if (failure !== undefined) throw notApplied(failure);
  if (state.leadership === undefined) throw new NotLeaderError(state.leaderElsewhere);
}

/** A linearizable read that does not query the app. */
function confirmLeadership({ reads, failure }: GroupDriver, { signal, timeout }: CallerOptions): Promise<unknown> {
  return new Promise((resolve, reject) =>
    reads.read(new Uint8Array(), { signal, timeout }, failure, { readState: () => undefined, resolve, reject }),
  );
}
