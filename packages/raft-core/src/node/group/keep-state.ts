import { InvalidArgumentError, NotLeaderError, UnavailableError } from '../../model/errors.js';
import type { NodeId } from '../../model/ids.js';
import { noSnapshots, notApplied } from '../calls/call-errors.js';
import { hashText } from '../comparison/check-entry.js';
import { intervalOf } from '../comparison/deps.js';
import type { TransferredLeadership } from './administration.js';
import type { GroupDriver } from './group-driver.js';

/**
 * Appends the decision that all replicas get the state of `target` (rule 23). A leader that has stopped serving can do
 * that too. The others stop at the entry, so leadership goes to `target`.
 * @throws {RaftError}
 */
export function keepState(driver: GroupDriver, target: NodeId | undefined): TransferredLeadership {
  const { app, comparison, consensus, failure, host, snapshots } = driver;
  const { configuration, identity, leadership, leaderElsewhere, term } = consensus.state;
  if (failure !== undefined) throw notApplied(failure);
  if (leadership === undefined) throw new NotLeaderError(leaderElsewhere);
  if (snapshots === undefined) throw noSnapshots();
  if ((app.snapshot === undefined && app.fold === undefined) || intervalOf(driver) === Infinity)
    throw new InvalidArgumentError('keep needs an app that makes snapshots, and a finite consensus.checkInterval');
  if (target === undefined || !configuration.voters.some(({ id }) => id === target))
    throw new InvalidArgumentError(`${target ?? 'the node'} is not a voter: promote it, or keep another node`);
  if (target !== identity.node && (leadership.peers.get(target)?.state !== 'replicate' || !host.peersUp.has(target)))
    throw new UnavailableError(`${target} does not get the leader's entries: retry when it does`, 'not_applied');
  if (!comparison.writer.append({ type: 'keep', node: hashText(target) }))
    throw new UnavailableError('the leader cannot append now: check its disk, and retry', 'not_applied');
  return { leader: identity.node, term };
}
