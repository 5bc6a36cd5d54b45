import type { Configuration } from '../model/configuration.js';
import type { EntryBatch } from '../model/entry-batch.js';
import { EntryDraft } from '../model/entry-draft.js';
import { invariant, UnknownEntryError } from '../model/errors.js';
import type { NodeId, StoreId } from '../model/ids.js';
import type { AppendRequest, ConsensusMessage, Heartbeat, NotUnderstood, SnapshotOffer } from '../model/messages.js';
import {
  isListening,
  isSecondCluster,
  onOlderCluster,
  onOtherCluster,
  watchForCluster,
} from './identity/auto-bootstrap.js';
import { advanceCommit } from './replication/commit.js';
import { dropStaleCompanion } from './quiescence/companions.js';
import { onCopyConfirmed, onDiverged, onRepair } from './snapshots/divergence.js';
import type { Effect, Input } from './effects.js';
import {
  becomeFollower,
  catchUpTerm,
  isCampaigning,
  onElectionTimeout,
  onLeaderConnectionClosed,
  onLeaderNotVouched,
  onPreVoteReply,
  onPreVoteRequest,
  onTimeoutNow,
  onVoteReply,
  onVoteRequest,
  ownVoteWritten,
  requestPreVote,
} from './election/election.js';
import { onAppend, onHeartbeat, onLogWritten } from './replication/follower.js';
import {
  trackPeerStore,
  isForeignStore,
  onStoreRefused,
  refusalOf,
  refuseOutdated,
  refuseStore,
  reportMutualRefusal,
  stopPermanently,
} from './identity/identity.js';
import { leaderDeadline, leaderTick, propose, scheduleHeartbeats } from './leadership.js';
import { dropLeavingPeers, updatePeerProgress } from './membership/leaving.js';
import { reportCommitConflict, onCommitConflict } from './identity/losses.js';
import { advanceMembership, onChangeMembership } from './membership/membership.js';
import type { ConsensusOptions } from './options.js';
import { armElection, electionDeadline, recordVoteTime } from './election/election-timer.js';
import { isVoter } from './quorum.js';
import {
  retryReadIndexRequests,
  failReadIndexRequests,
  onRead,
  onReadIndexReply,
  onReadIndexRequest,
  releaseReads,
} from './reads/reads.js';
import { stopIfRemoved, rejectIfRemoved, onMemberRemoved } from './membership/removal.js';
import {
  onAppendReply,
  onHeartbeatReply,
  onLogRead,
  onPeerDown,
  onPeerUp,
  sentToAll,
} from './replication/replication.js';
import { beginEra } from './recovery/forced-recovery.js';
import { notifyAtRecovery, notifyLostMember, rejectOtherEra } from './recovery/other-eras.js';
import { isImpostor, seatOf, takeSeat } from './identity/seats.js';
import { onApplyProgress } from './election/apply-stall.js';
import { scheduleStartupElection } from './election/restart.js';
import { onExportChanged, onSnapshotReply } from './snapshots/snapshot-offers.js';
import {
  requestSnapshotIfNeeded,
  onSnapshotFailed,
  onSnapshotFetched,
  onSnapshotInstalled,
  onSnapshotOffer,
  onSnapshotRecorded,
  onSnapshotUnreadable,
  onSnapshotWritten,
} from './snapshots/snapshots.js';
import { BUILDS, ConsensusState, STORES, type Identity, type Leadership, type Recovered } from './state.js';
import { advanceTransfer, onTargetDown, onTransfer } from './election/transfer.js';

/**
 * The term that a message makes the receiver adopt, or 0. A pre-vote names only a future term (rule 8), and
 * `onVoteRequest` handles its term itself.
 */
function provenTerm(m: ConsensusMessage): number {
  if (m.type === 'preVoteRequest' || m.type === 'voteRequest') return 0;
  if (m.type === 'preVoteReply' && m.granted) return 0;
  return m.term;
}

/** The rejection for a leader of an earlier term, in the response type that it expects. */
function staleReply(term: number, m: AppendRequest | Heartbeat | SnapshotOffer): ConsensusMessage {
  switch (m.type) {
    case 'append':
      return { type: 'appendReply', term, accepted: false, prevIndex: m.prevIndex, hintIndex: 0, hintTerm: 0 };
    case 'heartbeat':
      return { type: 'heartbeatReply', term, round: m.round };
    case 'snapshotOffer':
      return { type: 'snapshotReply', term, index: m.record.index, status: 'failed', received: 0 };
  }
}

/**
 * The Raft protocol of one group, as a synchronous, deterministic function from inputs to effects. It has no promises,
 * timers or unseeded randomness, so the same inputs give the same effects on every machine.
 *
 * After construction the driver calls `recover` for all stored entries in order, then `start` once, then `step`. A
 * throw from any of these means a broken invariant or corrupt data: the group must stop and discard that call's
 * effects.
 */
export class Consensus {
  readonly #s: ConsensusState;

  constructor(identity: Identity, recovered: Recovered, options: ConsensusOptions, seed: number, now: number) {
    this.#s = new ConsensusState(identity, recovered, options, seed, now);
  }

  /** Read-only state, for status, invariant checks and tests. */
  get state(): Readonly<ConsensusState> {
    return this.#s;
  }

  /** Loads stored entries, which must be consecutive from the log's base on. */
  recover(batch: EntryBatch): void {
    this.#s.recover(batch);
  }

  /**
   * Evicts entries up to `index` from the cache, if they are durable and were sent to all up-to-date followers. They
   * are fetched with `readLog` if needed again.
   */
  uncacheLog(index: number): void {
    this.#s.log.uncache(Math.min(index, sentToAll(this.#s.leadership)));
  }

  /** Whether the group is quiescent and all entries are applied. */
  get isAtRest(): boolean {
    const { leadership, atRest, appliedIndex, log } = this.#s;
    return appliedIndex === log.lastIndex && (leadership === undefined ? atRest : leadership.heartbeatAt === Infinity);
  }

  /** @internal */
  get isCampaigning(): boolean {
    return isCampaigning(this.#s);
  }

  /** Starts as a follower without a leader. A sole voter skips the election timeout. */
  start(): Effect[] {
    const s = this.#s;
    s.emitConfiguration();
    s.emitState();
    invariant(s.commitIndex <= s.log.lastIndex, 'the commit index is beyond the end of the log');
    if (s.commitIndex > s.snapshot.index) s.emit({ type: 'commit', index: s.commitIndex });
    if (s.isOldCopy) s.stop(refusalOf(s), s.appliedIndex);
    else if (s.isAlone) s.electionAt = s.now;
    else armElection(s);
    return this.#takeEffects();
  }

  /** The metadata for a snapshot at the applied `index`. */
  describe(index: number): { term: number; configuration: Configuration; configurationIndex: number } {
    const term = this.#s.log.termAt(index);
    invariant(term !== undefined, () => `no term known at ${index}`);
    const { configuration, index: configurationIndex } = this.#s.configurations.at(index);
    return { term, configuration, configurationIndex };
  }

  /** When the core wants the next `tick`, in the driver's monotonic milliseconds; `Infinity` for never. */
  get deadline(): number {
    const s = this.#s;
    if (s.stopped) return Infinity;
    return s.leadership === undefined ? electionDeadline(s) : leaderDeadline(s, s.leadership);
  }

  step(input: Input): Effect[] {
    const s = this.#s;
    if (s.stopped) return [];
    invariant(input.now >= s.now, () => `time went back from ${s.now} to ${input.now}`);
    s.now = input.now;
    const before = s.configurations.current;
    const { term, leader, commitIndex } = s;
    this.#dispatch(input);
    if (s.askedReads.size > 0 && (s.term !== term || s.leader !== leader)) failReadIndexRequests(s);
    if (s.leadership !== undefined) this.#afterLeaderStep(s.leadership, before.configuration);
    else if (s.configurations.current !== before) this.#onConfigurationChanged();
    takeSeat(s);
    if (s.leadership === undefined) notifyAtRecovery(s, commitIndex);
    stopIfRemoved(s);
    dropStaleCompanion(s);
    return this.#takeEffects();
  }

  /** @internal See `AppHost.setBlocked`. The change takes effect at the next heartbeat. */
  setAppBlocked(isBlocked: boolean): void {
    const s = this.#s;
    s.appBlocked = isBlocked;
    if (isBlocked && s.leadership !== undefined) s.leadership.priorityAt = s.now;
  }

  /** @internal See `AppHost.avoidLeading`. The change takes effect at the next heartbeat. */
  setAppAvoidsLeading(avoids: boolean): void {
    const { leadership, now } = this.#s;
    this.#s.appAvoidsLeading = avoids;
    if (!avoids || leadership === undefined) return;
    leadership.priorityAt = now;
    leadership.heartbeatAt = Math.min(leadership.heartbeatAt, now);
  }

  /** @internal See `AppHost.postponeElection`. The call is no contact with the leader: rule 9 is not affected. */
  postponeElection(now: number): void {
    const s = this.#s;
    // Further calls must not keep a leader that sends no heartbeats.
    const isRecent = now - (s.leaderContact ?? -Infinity) < s.options.electionTimeoutMin;
    if (s.leadership !== undefined || s.atRest || !isRecent) return;
    armElection(s);
    s.electionAt += now - s.now;
  }

  /** @internal See `ConsensusState.appDrains`. */
  setAppDrains(): void {
    this.#s.appDrains = true;
  }

  /** @internal Returns `Leadership.wantedTransfer` once. */
  takeWantedTransfer(): NodeId | undefined {
    const { leadership } = this.#s;
    const target = leadership?.wantedTransfer;
    if (leadership !== undefined && target !== undefined) leadership.wantedTransfer = undefined;
    return target;
  }

  /** @internal See `ConsensusState.hasUnreported`. The change takes effect at the next step. */
  setUnreported(hasUnreported: boolean): void {
    this.#s.hasUnreported = hasUnreported;
  }

  /** @internal Sets `ConsensusState.lacksSpace`, which the next response to a heartbeat reports. */
  setLacksSpace(lacksSpace: boolean): void {
    this.#s.lacksSpace = lacksSpace;
  }

  /** Advances the leader's membership change and leadership transfer after every input. */
  #afterLeaderStep(l: Leadership, before: Configuration): void {
    const s = this.#s;
    for (let known = before; ; ) {
      advanceMembership(s, l);
      if (s.configuration === known) break;
      updatePeerProgress(s, l, known);
      known = s.configuration;
      // With fewer voters, the existing acknowledgements may form a majority.
      advanceCommit(s, l);
    }
    if (advanceTransfer(s, l)) scheduleHeartbeats(s, l);
    else becomeFollower(s);
  }

  /** Starts the election timer of a node that has become a voter. */
  #onConfigurationChanged(): void {
    const s = this.#s;
    if (s.electionAt === Infinity && s.isElectable()) armElection(s);
  }

  #takeEffects(): Effect[] {
    const { effects } = this.#s;
    this.#s.effects = [];
    return effects;
  }

  #dispatch(input: Input): void {
    const s = this.#s;
    switch (input.type) {
      case 'tick':
        this.#tick();
        return;
      case 'message':
        this.#message(input.from, input.store, input.message);
        return;
      case 'propose':
        propose(
          s,
          input.proposals instanceof EntryDraft ? input.proposals : EntryDraft.of(input.proposals),
          input.duringTransfer,
        );
        return;
      case 'read':
        onRead(s, input.id, input.lease ?? false);
        return;
      case 'changeMembership':
        onChangeMembership(s, input);
        return;
      case 'transfer':
        onTransfer(s, input);
        return;
      case 'tune':
        invariant(
          input.options.electionTimeoutMin === s.options.electionTimeoutMin,
          'electionTimeoutMin is fixed for the whole cluster',
        );
        s.options = input.options;
        s.phi.floor = input.options.heartbeatInterval / 2;
        for (const { phi } of s.leadership?.peers.values() ?? []) phi.floor = s.phi.floor;
        return;
      case 'fitMessages':
        s.maxMessageBytes = input.maxMessageBytes;
        if (input.maxMessageBytes < s.options.maxAppendBytes)
          s.options = { ...s.options, maxAppendBytes: input.maxMessageBytes };
        return;
      case 'written':
        this.#written(input.write);
        return;
      case 'hardStateWritten':
        s.closeHardState(input.write);
        this.#hardStateWritten();
        return;
      case 'diskFull':
        s.noteRoom(input.full);
        return;
      case 'applied':
        invariant(
          input.index <= s.commitIndex && input.index >= s.appliedIndex,
          () => `applied ${input.index} of ${s.commitIndex}`,
        );
        s.appliedIndex = input.index;
        onApplyProgress(s);
        s.configurations.forgetBefore(input.index);
        return;
      case 'snapshotRecorded':
        onSnapshotRecorded(s, input.record, input.trailing);
        return;
      case 'snapshotProgress':
        if (s.fetching !== undefined) s.fetching.received = input.received;
        return;
      case 'snapshotFetched':
        onSnapshotFetched(s, input.record);
        return;
      case 'snapshotFailed':
        onSnapshotFailed(s);
        return;
      case 'snapshotInstalled':
        onSnapshotInstalled(s, input.index);
        onApplyProgress(s);
        return;
      case 'exportChanged':
        onExportChanged(s, input.record, input.isExporting);
        return;
      case 'snapshotUnreadable':
        onSnapshotUnreadable(s);
        return;
      case 'diverged':
        onDiverged(s, input);
        return;
      case 'repair':
        onRepair(s);
        return;
      case 'copyConfirmed':
        onCopyConfirmed(s);
        return;
      case 'divergenceEnded':
        s.endDivergence();
        return;
      case 'peerUp':
        this.#peerUp(input);
        return;
      case 'peerDown':
        this.#peerDown(input.peer);
        if (s.leadership !== undefined) {
          onPeerDown(s, s.leadership, input.peer);
          onTargetDown(s, s.leadership, input.peer);
        } else if (s.contactLeader === input.peer) onLeaderConnectionClosed(s);
        return;
      case 'listening':
        s.listenUntil = input.until;
        return;
      case 'otherCluster':
        onOtherCluster(s, input.peer);
        return;
      case 'olderCluster':
        onOlderCluster(s, input.peer);
        return;
      case 'secondCluster':
        stopPermanently(s, 'secondCluster');
        return;
      case 'beginEra':
        beginEra(s, input);
        return;
      case 'originalRunning':
        stopPermanently(s, 'copy');
        return;
      case 'notVouched': {
        const p = s.leadership?.peers.get(input.peer);
        if (p !== undefined) {
          p.rouse(input.silentSince ?? s.now);
          p.isSilent = input.silentSince !== undefined;
        } else if (s.leader === input.peer) onLeaderNotVouched(s);
        return;
      }
      case 'logRead':
        if (s.leadership !== undefined) onLogRead(s, s.leadership, input.peer, input.batch);
        return;
    }
  }

  #tick(): void {
    const s = this.#s;
    if (s.leadership !== undefined) {
      if (!leaderTick(s, s.leadership)) becomeFollower(s);
    } else if (s.now >= electionDeadline(s)) {
      onElectionTimeout(s);
    }
  }

  /** Resumes what waits for the newest hard state, which may be durable now. */
  #hardStateWritten(): void {
    const s = this.#s;
    recordVoteTime(s);
    s.releaseHeld();
    ownVoteWritten(s);
  }

  #written(write: number): void {
    const s = this.#s;
    invariant(
      write > s.durableWrite && write <= s.lastWrite,
      () => `write ${write} completed after ${s.durableWrite} of ${s.lastWrite}`,
    );
    s.closeWrites(write);
    if (s.endsAfter !== undefined && write >= s.endsAfter.after) {
      s.stop(s.endsAfter.error, s.appliedIndex);
      return;
    }
    const grown = s.log.written(write);
    this.#hardStateWritten();
    onSnapshotWritten(s);
    if (!grown) return;
    if (s.leadership !== undefined) advanceCommit(s, s.leadership);
    else onLogWritten(s);
  }

  #peerDown(peer: NodeId): void {
    const s = this.#s;
    s.peerStores = STORES.without(s.peerStores, peer);
    // Hosts reset their companions with each connection.
    if (s.companion === peer) s.companion = undefined;
  }

  #peerUp({ peer, store, build, incarnation, history }: Extract<Input, { type: 'peerUp' }>): void {
    const s = this.#s;
    s.peerStores = STORES.with(s.peerStores, peer, store);
    s.peerBuilds = BUILDS.with(s.peerBuilds, peer, build);
    if (incarnation !== undefined && s.noteStart(store, incarnation, history)) {
      s.noteOutdated(store, true);
      refuseOutdated(s, peer);
      return;
    }
    s.noteOutdated(store, false);
    if (s.leadership === undefined) {
      if (this.#mayDifferInCluster(peer, store)) requestPreVote(s, peer);
      notifyLostMember(s, peer, store);
      scheduleStartupElection(s);
      return;
    }
    if (rejectIfRemoved(s, s.leadership, peer, store)) return;
    if (isForeignStore(s, peer, store)) {
      // This request stops a second cluster, also before a commit in this term lets the leader refuse the store.
      if (isImpostor(s, peer, store)) requestPreVote(s, peer);
      refuseStore(s, s.leadership, peer);
      return;
    }
    trackPeerStore(s, s.leadership, peer, store);
    onPeerUp(s, s.leadership, peer);
  }

  /** Whether the store has a seat, or may have got a voter's seat from a later leader. */
  #isMember(peer: NodeId, store: StoreId): boolean {
    const s = this.#s;
    return !isForeignStore(s, peer, store) && (isVoter(s.configuration, peer) || seatOf(s, peer, store) !== 'none');
  }

  /**
   * Whether either node may bootstrap, or may have bootstrapped, a cluster separate from the other's. A pre-vote
   * exchange detects that.
   */
  #mayDifferInCluster(peer: NodeId, store: StoreId): boolean {
    const s = this.#s;
    if (s.seated) return isImpostor(s, peer, store);
    return isListening(s) && isVoter(s.configuration, peer);
  }

  /**
   * Rejects a sender that does not know this node's store. A committed configuration binds the store, so every
   * legitimate leader or electable node has that binding. The sender is from another cluster, or from stores that have
   * lost data, so even its term is ignored.
   */
  #rejectUnknownSender(from: NodeId, m: Extract<ConsensusMessage, { seat?: unknown }>): void {
    const s = this.#s;
    switch (m.type) {
      case 'preVoteRequest':
      case 'voteRequest': {
        const type = m.type === 'voteRequest' ? 'voteReply' : 'preVoteReply';
        if (s.term > 0) s.send(from, { type, term: s.term, granted: false, standing: 'taken' });
        return;
      }
      case 'append':
        reportCommitConflict(s, from, m.prevIndex);
        return;
      case 'heartbeat':
      case 'snapshotOffer':
        reportCommitConflict(s, from, 0);
    }
  }

  #message(from: NodeId, store: StoreId, m: ConsensusMessage | NotUnderstood): void {
    const s = this.#s;
    if (m.type === 'notUnderstood') {
      // Ignore unreadable entries from a deposed leader or from another cluster.
      if (m.term >= s.term && !isImpostor(s, from, store)) s.stop(new UnknownEntryError(m.why), s.appliedIndex);
      return;
    }
    if (s.outdated.has(store)) {
      if (m.type !== 'storeRefused') refuseOutdated(s, from);
      else if (m.outdated === true) reportMutualRefusal(s, from);
      return;
    }
    if (rejectOtherEra(s, from, store, m)) return;
    if (s.leadership !== undefined && rejectIfRemoved(s, s.leadership, from, store)) return;
    if (m.type === 'appendReply' && !m.accepted && m.committed === true) {
      // A deposed leader may lack entries that its successors have committed.
      if (m.term > s.term && this.#isMember(from, store)) catchUpTerm(s, m.term);
      else if (s.leadership !== undefined) onCommitConflict(s, s.leadership, from, store, m);
      return;
    }
    if (!s.seated) watchForCluster(s, from, m);
    else if (isSecondCluster(s, from, m)) {
      stopPermanently(s, 'secondCluster');
      return;
    } else if ('seat' in m && m.seat === 'none') {
      this.#rejectUnknownSender(from, m);
      return;
    } else if ((m.type === 'voteReply' || m.type === 'preVoteReply') && seatOf(s, from, store) === 'none') {
      // The sender may be a voter that has lost its log and does not know that it must not vote (rule 19).
      return;
    }
    const newer = provenTerm(m) > s.term;
    if (isForeignStore(s, from, store) && !newer) {
      // Requests get a response whichever store sends them (rule 8), but responses count only if they come from the
      // bound store (rule 19).
      if (s.leadership !== undefined) {
        refuseStore(s, s.leadership, from);
        return;
      }
      if (m.type === 'voteReply' || m.type === 'preVoteReply') return;
    }
    if (newer) catchUpTerm(s, m.term);
    if (s.leadership !== undefined) trackPeerStore(s, s.leadership, from, store);
    switch (m.type) {
      case 'preVoteRequest':
        onPreVoteRequest(s, from, m);
        return;
      case 'preVoteReply':
        onPreVoteReply(s, from, m);
        return;
      case 'voteRequest':
        onVoteRequest(s, from, m);
        return;
      case 'voteReply':
        onVoteReply(s, from, m);
        return;
      case 'append':
      case 'heartbeat':
      case 'snapshotOffer':
        if (m.term < s.term) {
          // Notify the stale leader of the newer term.
          s.send(from, staleReply(s.term, m));
        } else if (s.leadership !== undefined) {
          s.emit({ type: 'peerFault', peer: from, why: `claims to lead term ${m.term}, which this node leads` });
        } else if (m.type === 'append') {
          onAppend(s, from, m);
        } else if (m.type === 'heartbeat') {
          onHeartbeat(s, from, m);
          retryReadIndexRequests(s, from);
          requestSnapshotIfNeeded(s, from);
        } else {
          onSnapshotOffer(s, from, m);
        }
        return;
      case 'appendReply':
        if (m.term === s.term && s.leadership !== undefined && onAppendReply(s, s.leadership, from, m))
          advanceCommit(s, s.leadership);
        return;
      case 'heartbeatReply':
        if (m.term === s.term && s.leadership !== undefined && onHeartbeatReply(s, s.leadership, from, m)) {
          releaseReads(s, s.leadership);
          dropLeavingPeers(s, s.leadership);
        }
        return;
      case 'readIndexRequest':
        if (m.term === s.term && s.leadership !== undefined) onReadIndexRequest(s, s.leadership, from, m);
        return;
      case 'readIndexReply':
        if (m.term === s.term) onReadIndexReply(s, m);
        return;
      case 'snapshotReply':
        if (m.term === s.term && s.leadership !== undefined) onSnapshotReply(s, s.leadership, from, m);
        return;
      case 'storeRefused':
        onStoreRefused(s, from, store, m);
        return;
      case 'memberRemoved':
        if (!isImpostor(s, from, store)) onMemberRemoved(s, m.generation ?? 0, m.store);
        return;
      case 'timeoutNow':
        onTimeoutNow(s, from, m);
        return;
    }
  }
}
