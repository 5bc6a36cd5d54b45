import {
  ChangeInProgressError,
  InvalidArgumentError,
  NotLeaderError,
  type RaftError,
  UnavailableError,
} from '../../model/errors.js';
import type { NodeId } from '../../model/ids.js';
import type { ConfigurationChange } from '../../model/membership.js';
import { hostOfReplica } from '../../model/replica-ids.js';
import { errorWithReason } from '../../model/reason.js';
import { noSnapshots, notApplied } from '../calls/call-errors.js';
import { hashText } from '../comparison/check-entry.js';
import type { Comparison } from '../comparison/comparison.js';
import { type ComparisonDeps, intervalOf } from '../comparison/deps.js';
import type { TransferredLeadership } from './administration.js';

/** The dependencies that a group provides to this file. */
export interface KeepDeps extends ComparisonDeps {
  readonly comparison: Comparison;
  readonly writes: { stateMayBeRejectedAt(index: number): void };
}

const LEAVING: readonly ConfigurationChange['type'][] = ['remove', 'replace', 'demote'];

/**
 * Appends the decision that all replicas get the state of `target` (rule 23). A leader that has stopped serving can do
 * that too. The others stop at the entry, so leadership goes to `target`.
 * @throws {RaftError}
 */
export function keepState(driver: KeepDeps, target: NodeId | undefined): TransferredLeadership {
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
  driver.writes.stateMayBeRejectedAt(consensus.state.log.lastIndex);
  return { leader: identity.node, term };
}

/** If at most the leader serves, a member that leaves may take the only state with the clients' results along. */
export function refuseRemoval(driver: KeepDeps, changes: readonly ConfigurationChange[]): RaftError | undefined {
  const { divergence } = driver.comparison;
  const { configuration, identity, leadership } = driver.consensus.state;
  // A voter that avoids leading for another reason counts as without a state, which only refuses more.
  if (leadership === undefined || configuration.voters.some(({ id }) => leadership.peers.get(id)?.hasState === true))
    return undefined;
  const mayBeOnly = (id: NodeId): boolean =>
    divergence.finding !== undefined ||
    (divergence.warns('unique') && hostOfReplica(id) === hostOfReplica(identity.node));
  const id = changes
    .flatMap((change) => (LEAVING.includes(change.type) && 'id' in change ? change.id : []))
    .find(mayBeOnly);
  return (
    id &&
    errorWithReason(
      ChangeInProgressError,
      `replicas differ, and ${id} may have the only right state: first keep one`,
      'DIVERGED',
    )
  );
}
