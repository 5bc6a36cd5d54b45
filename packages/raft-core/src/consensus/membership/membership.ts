import { findMember, isJoint, type Configuration } from '../../model/configuration.js';
import {
  AbortedError,
  ChangeInProgressError,
  ConfigurationChangedError,
  InvalidArgumentError,
  NotLeaderError,
  QuorumAtRiskError,
  RaftError,
} from '../../model/errors.js';
import { EntryDraft } from '../../model/entry-draft.js';
import type { NodeId } from '../../model/ids.js';
import { goalOf, leave, nextStep, promotionGoal, type MembershipGoal } from '../../model/membership.js';
import { because } from '../../model/reason.js';
import { dateRemovals } from '../../model/removals.js';
import { appendAsLeader, configurationEntry } from '../replication/append.js';
import { checkNewVoters, checkVersionRaise } from './builds.js';
import { AUTOMATIC, beginChange, failChange, catchUpFailure, isReady } from './change.js';
import { isResumed, resumePromotions } from './promotion.js';
import { checkReturns } from './removal.js';
import type { Input } from '../effects.js';
import { withKnownStores } from '../identity/identity.js';
import { isVoter, majority } from '../quorum.js';
import { replicateAll, sendHeartbeats } from '../replication/replication.js';
import type { Change, ConsensusState, Leadership } from '../state.js';

/**
 * Starts a configuration change (Raft §6, rule 7). Only one runs at a time, and only after an entry of the current
 * term is committed. Otherwise leaders of different terms could each start a change from the same configuration.
 */
export function onChangeMembership(s: ConsensusState, input: Extract<Input, { type: 'changeMembership' }>): void {
  try {
    const l = s.leadership;
    if (l === undefined) throw new NotLeaderError(s.leaderElsewhere);
    const { index, configuration } = s.configurations.current;
    if (l.change !== undefined && l.change.id !== input.supersedes && l.change.id !== AUTOMATIC)
      throw new ChangeInProgressError('another change of the configuration is under way');
    if (l.transfer !== undefined) throw new ChangeInProgressError('leadership is being handed over');
    if (s.commitIndex < l.termStart)
      throw new ChangeInProgressError('the leader has committed nothing in its term yet');
    if (index > s.commitIndex || isJoint(configuration))
      throw new ChangeInProgressError('the configuration in effect is not committed yet');
    if (input.expected !== undefined && input.expected !== index)
      throw new ConfigurationChangedError(input.expected, index);
    const changes = input.changes.filter((change) => !isResumed(s, l, change));
    const isDone = changes.length === 0 && input.changes.length > 0;
    const goal = isDone ? promotionGoal(configuration, []) : goalOf(configuration, changes);
    checkReturns(s, goal.configuration);
    for (const [id, store] of goal.renewed) {
      if (s.peerStores.get(id) === store || id === s.identity.node)
        throw because(
          'NOT_LOST',
          new InvalidArgumentError(`${id} runs with the data directory that it is bound to: it is not lost`),
        );
    }
    checkVersionRaise(s, goal.configuration, 'not_applied');
    checkNewVoters(s, goal.configuration);
    if (!input.force) checkQuorumPossible(s, l, goal);
    // The configuration is committed and not joint, so the old change ends as it would at a change of leader.
    failChange(s, l, new AbortedError('unknown', 'superseded by another change'));
    l.promoted = undefined;
    beginChange(s, l, input.id, goal, input.force);
  } catch (error) {
    if (!(error instanceof RaftError)) throw error;
    s.emit({ type: 'membershipRefused', id: input.id, error });
  }
}

/**
 * Fails fast unless a majority of the resulting voters has responded within `electionTimeoutMin`. New and renewed
 * voters may still connect, so they count as responsive here. `confirmNewQuorum` makes the final check.
 * @throws {QuorumAtRiskError}
 */
function checkQuorumPossible(s: ConsensusState, l: Leadership, { configuration, renewed }: MembershipGoal): void {
  const mayRespond = (id: NodeId): boolean => {
    if (!isVoter(s.configuration, id) || renewed.has(id)) return true;
    const p = l.peers.get(id);
    return p !== undefined && s.now - p.heardAt(s.now) < s.options.electionTimeoutMin;
  };
  const { voters } = configuration;
  const count = countVoters(s, configuration, mayRespond);
  if (count < majority(voters.length)) throw new QuorumAtRiskError(count, voters.length, 'not_applied');
}

/** Counts the voters that match. This node always matches. */
function countVoters(s: ConsensusState, { voters }: Configuration, matches: (id: NodeId) => boolean): number {
  return voters.filter(({ id }) => id === s.identity.node || matches(id)).length;
}

/**
 * Whether a majority of the resulting voters is reachable. A joint configuration that needs dead nodes to commit makes
 * the group unavailable, so earlier contact does not count: the voters must acknowledge a heartbeat round that began
 * at this step. The change waits until they do.
 * @throws {QuorumAtRiskError} if they have not responded within an election timeout.
 */
function confirmNewQuorum(s: ConsensusState, l: Leadership, change: Change, configuration: Configuration): boolean {
  change.rollCall ??= { round: sendHeartbeats(s, l), since: s.now };
  const { round, since } = change.rollCall;
  const { voters } = configuration;
  // A voter may have responded and died, while the change waited for another one.
  const hasResponded = (id: NodeId): boolean => s.peerStores.has(id) && (l.peers.get(id)?.ackedRound ?? 0) >= round;
  const count = countVoters(s, configuration, hasResponded);
  if (count >= majority(voters.length)) {
    change.rollCall = undefined;
    return true;
  }
  if (s.now - since < s.options.electionTimeoutMin) return false;
  // The change has had no effect until one of its entries is appended.
  const outcome = s.configurations.current.index === change.from ? 'not_applied' : 'unknown';
  throw new QuorumAtRiskError(count, voters.length, outcome);
}

/**
 * Once the current configuration is committed: leaves a joint configuration, even an inherited one, binds stores, and
 * takes the next step of the current change. A leader that is no longer a voter then retires (rule 11).
 */
export function advanceMembership(s: ConsensusState, l: Leadership): void {
  const { index, configuration, complete } = s.configurations.current;
  if (s.commitIndex < l.termStart || index > s.commitIndex) return;
  const isSelfVoter = isVoter(configuration, s.identity.node);
  if (complete && l.change === undefined && isSelfVoter && !isJoint(configuration)) return;
  const known = withKnownStores(s, l, dated(s, configuration), l.change?.goal.renewed);
  if (isJoint(configuration)) {
    append(s, l, leave(known));
    return;
  }
  if (l.change === undefined && isSelfVoter) resumePromotions(s, l);
  const next = l.change === undefined ? known : stepTowards(s, l, known);
  if (!isSelfVoter) l.retiredAt = Math.min(l.retiredAt, s.now);
  else if (next !== configuration) append(s, l, next);
}

/** The next configuration of the current change, or `from` if the change is waiting or has ended. */
function stepTowards(s: ConsensusState, l: Leadership, from: Configuration): Configuration {
  const { change } = l;
  if (change === undefined) return from;
  const { index, configuration } = s.configurations.current;
  const step = nextStep(from, change.goal, (id) => isReady(s, l, change, id));
  // Nothing is appended during a leadership transfer, so reachability is checked again afterwards.
  if (step.type !== 'append' || l.transfer !== undefined) change.rollCall = undefined;
  switch (step.type) {
    case 'reached':
      l.change = undefined;
      if (change.id !== AUTOMATIC) s.emit({ type: 'membershipChanged', id: change.id, index, configuration });
      return from;
    case 'append':
      if (l.transfer !== undefined) return from;
      try {
        checkVersionRaise(s, step.configuration, 'not_applied');
        const isRisky = isJoint(step.configuration) && !change.force;
        return isRisky && !confirmNewQuorum(s, l, change, step.configuration) ? from : step.configuration;
      } catch (error) {
        if (!(error instanceof RaftError)) throw error;
        failChange(s, l, error);
        return from;
      }
    case 'wait': {
      const error = catchUpFailure(s, l, change, step.for);
      if (error !== undefined) failChange(s, l, error);
      return from;
    }
  }
}

/** Appends a configuration, except during a transfer (rule 12): this leader or the next re-evaluates the step later. */
function append(s: ConsensusState, l: Leadership, configuration: Configuration): void {
  if (l.transfer !== undefined) return;
  appendAsLeader(s, l, EntryDraft.of([configurationEntry(dated(s, configuration))]));
  replicateAll(s, l);
}

function dated(s: ConsensusState, configuration: Configuration): Configuration {
  return dateRemovals(configuration, s.identity.date, (id) => {
    const member = findMember(s.configuration, id);
    // After an earlier removal, the connected store may be a new one that waits to be added.
    return member && (member.store ?? s.peerStores.get(id));
  });
}
