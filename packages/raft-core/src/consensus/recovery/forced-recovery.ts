import { findMember, MAX_REMOVED, type Member, membersOf, validateConfiguration } from '../../model/configuration.js';
import { EntryBatch } from '../../model/entry-batch.js';
import { EntryKind } from '../../model/entry.js';
import { eraOf, firstTermOfNextEra } from '../../model/era.js';
import { InvalidArgumentError, UnavailableError } from '../../model/errors.js';
import type { NodeId, StoreId } from '../../model/ids.js';
import { RESTORE_TERM_GAP } from '../../model/lead-tokens.js';
import { dateRemovals, recordReturns } from '../../model/removals.js';
import { isNumbered } from '../../model/replica-ids.js';
import { termsByDate } from '../../model/trusted-date.js';
import { catchUpTerm } from '../election/election.js';
import { isVoter } from '../quorum.js';
import { configurationEntry } from '../replication/append.js';
import { inheritedVersion, raised } from '../membership/raise.js';
import type { ConsensusState } from '../state.js';

/** What the caller of a recovery has seen. */
export interface Inspected {
  /** The end of this replica's log. */
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** The highest term of any survivor. */
  readonly term: number;
}

/** A member that has left the old era, and the last entry that it knows to be committed. */
export interface FencedSurvivor {
  readonly id: NodeId;
  readonly store: StoreId;
  readonly commitIndex: number;
  readonly commitTerm: number;
}

/** @internal See `RaftHost.recoverGroup`. */
export interface ForcedRecovery extends Inspected {
  /** Former members that the log may not know. */
  readonly removed: readonly NodeId[];
  /** The other members that stay. Default: none. */
  readonly survivors?: readonly FencedSurvivor[];
  /** Whether the lost members stay, without their stores. Their certificates then stay valid. Default: false. */
  readonly keepsMembers?: boolean;
  /** Commands to append right after the new configuration. They are not validated. */
  readonly commands: readonly Uint8Array[];
}

/** The input that moves a replica into the next era. Only the chosen replica gets entries. */
export interface EraStart {
  readonly term: number;
  readonly entries?: EntryBatch;
}

/**
 * Rule 26: a survivor leaves the old era before the chosen replica does. So it commits nothing more there.
 * @throws {UnavailableError} if the replica is not as the caller has seen it.
 */
export function planFence(s: Readonly<ConsensusState>, { lastIndex, lastTerm, term }: Inspected): EraStart {
  const { log, identity } = s;
  if (log.lastIndex !== lastIndex || log.lastTerm !== lastTerm || log.durableIndex < lastIndex)
    throw new UnavailableError(
      `the log of ${identity.node} has changed, so it may have a leader: try again`,
      'not_applied',
    );
  if (eraOf(s.term) > eraOf(term))
    throw new UnavailableError(`another recovery has reached ${identity.node}: try again`, 'not_applied');
  return { term: firstTermOfNextEra(term) };
}

/**
 * Makes this replica the only voter. The new entries have the first term of the era, in which no leader is elected.
 * The survivors become learners, because they may lack entries.
 * @throws {UnavailableError} as `planFence`.
 * @throws {InvalidArgumentError} if this log lacks an entry that a survivor has committed.
 */
export function planRecovery(s: Readonly<ConsensusState>, address: string, recovery: ForcedRecovery): EraStart {
  const { term } = planFence(s, recovery);
  const { log, configuration: former, identity } = s;
  const { node, store } = identity;
  const learners = (recovery.survivors ?? []).map((survivor) => learnerOf(s, survivor));
  const removed = new Set([...(former.removed ?? []), ...recovery.removed, ...membersOf(former).map(({ id }) => id)]);
  for (const id of [node, ...learners.map((learner) => learner.id)]) removed.delete(id);
  const { priority } = findMember(former, node) ?? {};
  const next = {
    ...raised(former, s.build, inheritedVersion(s)),
    voters: [{ id: node, address, store, ...(priority !== undefined && { priority }) }],
    outgoing: [],
    learners,
    removed: [...removed].slice(-MAX_REMOVED),
  };
  const kept = recovery.keepsMembers === true ? keptMembers(s, removed) : [];
  // The time 0 revokes no certificate, and an earlier removal keeps its time.
  const dateOf = (id: NodeId): number => (kept.some((member) => member.id === id) ? 0 : (identity.date?.(id) ?? 0));
  const dated = dateRemovals(next, dateOf, (id) => findMember(former, id)?.store);
  const configuration = validateConfiguration(recordReturns({ ...dated, learners: [...learners, ...kept] }));
  const commands = recovery.commands.map((payload) => ({ kind: EntryKind.Command, session: 0, sequence: 0, payload }));
  return {
    term: termAfterRecovery(recovery.term, identity.date?.(node) ?? 0),
    entries: EntryBatch.pack(log.lastIndex + 1, term, log.lastTime, [configurationEntry(configuration), ...commands]),
  };
}

/**
 * The term of the replica that a recovery continues, online or from a data directory. By the gap, the first leader
 * knows that the app's `commandAfterRestore` is due. The date tells two recoveries from one era apart.
 * @throws {InvalidArgumentError}
 */
export function termAfterRecovery(term: number, now: number): number {
  return firstTermOfNextEra(term) + RESTORE_TERM_GAP + termsByDate(now);
}

/**
 * A kept member is removed and added in one entry. So its old store, which may have entries that the recovery drops,
 * has no seat and is never bound again. A member that was leaving is not kept.
 */
function keptMembers({ configuration }: Readonly<ConsensusState>, lost: ReadonlySet<NodeId>): Member[] {
  const voters = configuration.voters.map((voter): Member => ({ ...voter, promoting: true }));
  return [...voters, ...configuration.learners]
    .filter(({ id }) => lost.has(id) && !isNumbered(id))
    .map(({ store: _lost, ...member }) => member);
}

function learnerOf({ log, configuration, identity }: Readonly<ConsensusState>, survivor: FencedSurvivor): Member {
  const { id, store, commitIndex, commitTerm } = survivor;
  const member = findMember(configuration, id);
  if (member?.store !== store) throw new InvalidArgumentError(`${id} is no member with that data directory`);
  // Among a minority, the newest log may end with a deposed leader's entries (Raft, figure 8).
  if (commitIndex >= log.baseIndex && log.termAt(commitIndex) !== commitTerm)
    throw new InvalidArgumentError(
      `${identity.node} lacks entry ${commitIndex}, which ${id} has committed: ` +
        `stop ${identity.node}, and declare it lost too`,
    );
  return { ...member, ...(isVoter(configuration, id) && { promoting: true }) };
}

export function beginEra(s: ConsensusState, { term, entries }: EraStart): void {
  catchUpTerm(s, term);
  // A snapshot of the old era may have entries that the recovery drops.
  if (s.fetching !== undefined) s.emit({ type: 'cancelFetch' });
  s.fetching = undefined;
  if (entries === undefined) return;
  s.appendToLog(entries);
  s.electionAt = s.now;
}
