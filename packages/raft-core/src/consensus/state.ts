import { findMember, isBlank, membersOf, type Configuration, type Member } from '../model/configuration.js';
import type { RestoreCommand } from '../ports/app.js';
import type { EntryBatch } from '../model/entry-batch.js';
import type { LeaderHint, RaftError } from '../model/errors.js';
import { invariant } from '../model/errors.js';
import { SINCE } from '../model/features.js';
import type { GroupSettings } from '../model/group-settings.js';
import type { NodeId, StoreId } from '../model/ids.js';
import type { MembershipGoal } from '../model/membership.js';
import type { ConsensusMessage } from '../model/messages.js';
import { encodeNotes, NO_NOTES, type Notes } from '../model/notes.js';
import { bindsAnother, type Seat } from '../model/seat.js';
import { SharedMaps } from '../model/shared-maps.js';
import type { Role } from '../model/service.js';
import type { HardState, SnapshotRecord, TaggedRecord } from '../model/state.js';
import { BUILD_VERSIONS, type PeerBuild, type VersionRange } from '../model/versions.js';
import { Configurations, shareConfiguration } from './configurations.js';
import type { Effect } from './effects.js';
import { joined } from './joined.js';
import { RaftLog, type LogBase } from './log.js';
import type { RoundTimes } from './round-times.js';
import type { ConsensusOptions } from './options.js';
import { PeerStarts } from './peer-starts.js';
import { PhiDetector } from './phi.js';
import type { Progress } from './progress.js';
import { isVoter } from './quorum.js';
import { Random } from './random.js';
import { UncommittedTail } from './uncommitted-tail.js';

/** Messages that may wait for a write. */
const MAX_HELD = 1024;
/** Bytes that the slowest disk still writes in a second. */
const SLOWEST_DISK = 16 * 1024 * 1024;

/** Of all groups: each has the same peers as the others on its host. */
export const VOTES = new SharedMaps<NodeId, boolean>();
export const STORES = new SharedMaps<NodeId, StoreId>();
export const BUILDS = new SharedMaps<NodeId, PeerBuild>();
const NO_NODES: readonly NodeId[] = [];
const NO_STORES: ReadonlySet<StoreId> = new Set();
/** Of all groups that have asked nothing: whoever asks takes a map of its own. */
export const NO_READS = new Map<number, { readonly at: number; readonly lease: boolean }>();

/** What a group starts from, as loaded from storage. */
export interface Recovered {
  readonly hardState: HardState;
  readonly snapshot: SnapshotRecord;
  /** Where the log begins; the snapshot itself where it has kept nothing of what the snapshot covers. */
  readonly base?: LogBase | undefined;
  /** A lower bound of what is committed; the log holds all of it. */
  readonly commitIndex?: number | undefined;
  readonly notes?: Notes;
}

export interface Identity {
  readonly node: NodeId;
  readonly store: StoreId;
  /** Where the tags of this node's snapshots can be read by others; undefined where only here. */
  readonly realm?: string | undefined;
  /** The cluster versions that its build knows; absent: those of this build. */
  readonly build?: VersionRange;
  /**
   * Equal on all nodes, and another one in each group of a host: which of the voters is the first to look for a leader, so that they share the
   * groups. Absent: 0, the first one of the configuration.
   */
  readonly precedence?: number;
  /** The members of an automatic bootstrap. Absent: not known, or this node alone. */
  readonly initialMembers?: readonly NodeId[] | undefined;
  /** See `RaftApp.commandAfterRestore`. */
  readonly commandAfterRestore?: (() => RestoreCommand) | undefined;
}

/** A snapshot on its way to this node. */
export interface Fetching {
  readonly from: NodeId;
  /** As offered: its tag is the sender's. */
  readonly record: TaggedRecord;
  received: number;
}

/** A snapshot that takes the place of the app's state. */
export interface Installing {
  readonly record: TaggedRecord;
  /** The write that makes it durable. */
  readonly write: number;
  /** The app has been told. */
  begun: boolean;
}

/** @internal The app's state differs from the majority's: see `divergence.ts`. */
export interface Divergence {
  /** The first index at which it may differ. */
  readonly index: number;
  /** A snapshot for the repair has at least this index, so its maker has applied the report that showed the difference. */
  needed: number;
  /** The mark at which the replica was outvoted. */
  readonly mark: number;
  /** The fingerprint of the majority's digest at that mark. */
  readonly expected: number;
  isAsking: boolean;
  /** The recorded snapshot is a leader's by now. */
  isReplaced: boolean;
}

/** How far somebody is on the way to a vote. A round brings it to where the log ended when the round began. */
export interface CatchUp {
  round: number;
  target: number;
  since: number;
  /** When it last got on: a learner that fetches a large snapshot needs one long round. */
  progressAt: number;
  seen: number;
  ready: boolean;
}

/** A change of membership under way at the leader. */
export interface Change {
  /** The driver's. */
  readonly id: number;
  readonly goal: MembershipGoal;
  readonly force: boolean;
  readonly since: number;
  /** The configuration that was in effect when it was asked for. */
  readonly from: number;
  readonly catchUps: Map<NodeId, CatchUp>;
  /** Under way before voters change. */
  rollCall: RollCall | undefined;
}

/** Asks the voters that there would be whether they are there: by a round of heartbeats of its own. */
export interface RollCall {
  readonly round: number;
  readonly since: number;
}

/** Leadership on its way to another node. */
export interface Transfer {
  /** The driver's; undefined where nobody asked. */
  readonly id: number | undefined;
  readonly target: NodeId;
  readonly since: number;
  /** TimeoutNow has left. */
  sent: boolean;
}

/** A read at the leader: an own caller's, or asked for by another node. */
export interface WaitingRead {
  readonly id: number;
  readonly index: number;
  readonly from: { readonly node: NodeId; readonly asker: number } | undefined;
}

/** What only a leader has. */
export interface Leadership {
  /** Index of the first entry of this term, the no-op; nothing older is committed by counting (Raft §5.4.2). */
  readonly termStart: number;
  readonly since: number;
  /** Log time when the leadership began (rule 15). */
  readonly timeBase: number;
  readonly peers: Map<NodeId, Progress>;
  /** Number of the newest round of heartbeats. */
  round: number;
  /** When the newest rounds were begun. */
  readonly roundTimes: RoundTimes;
  /** When the newest one of them was begun that everybody has heard. */
  roundBeganAt: number;
  heartbeatAt: number;
  /** When all are asked to confirm the reads, since those that were asked have not answered; Infinity if all were. */
  askAllAt: number;
  /** When the judgement of a silence was last put off, because this node itself had been away. */
  excusedAt: number;
  /** When a new commit index is told to followers that have not heard it otherwise; undefined while all know. */
  commitNoticeAt: number | undefined;
  /** When entries that are held back for a follower are due; Infinity if there are none. */
  appendAt: number;
  /** When the commit index last grew, and how often in a row it did so soon after the time before: see `thrift.ts`. */
  committedAt: number;
  closeCommits: number;
  /** Reads that wait for round `round` to be answered by a quorum; then for `index`. */
  readonly reads: (WaitingRead & { readonly round: number })[];
  /** Reads that arrived while a confirmation was under way; they share the next one. */
  waitingReads: WaitingRead[];
  /** The change of membership that is under way; an inherited joint configuration ends without one. */
  change: Change | undefined;
  transfer: Transfer | undefined;
  /** A TimeoutNow has left in this term: another leader may come at any time, so that no lease holds any more (rule 12). */
  abdicated: boolean;
  /** When a read last rested on the lease. */
  leaseUsedAt: number;
  /** Before this, no transfer for the sake of priority. */
  priorityAt: number;
  /** When this node lost its vote; Infinity while it has one. */
  retiredAt: number;
  /** Who was told that it is removed. */
  readonly told: Set<NodeId>;
}

/**
 * The state of one group's consensus, with the few operations that every concern needs. The concerns (election,
 * replication, ...) are modules of functions over it.
 */
export class ConsensusState {
  readonly identity: Identity;
  readonly build: VersionRange;
  options: ConsensusOptions;
  /** Bytes of entries that a message to every peer may have. */
  maxMessageBytes = Infinity;
  readonly log: RaftLog;
  readonly uncommitted = new UncommittedTail();
  readonly configurations: Configurations;
  readonly random: Random;
  readonly phi: PhiDetector;

  now: number;
  /** When this node started; a voter keeps its forgotten promises for one electionTimeoutMin (rule 9). */
  readonly startedAt: number;

  term: number;
  votedFor: NodeId | undefined;
  role: Role = 'follower';
  leader: NodeId | undefined;
  leadership: Leadership | undefined;

  commitIndex: number;
  appliedIndex: number;
  /** The last index known to agree with the leader of this term; commits stop here (rule 5). */
  verifiedIndex: number;
  /** An acknowledgement is owed to this term's leader once more is durable. */
  ackOwed = false;

  /** @internal Milliseconds of leadership since the last entry, counted up to `idleCountedAt`: see `log-time.ts`. */
  idleTime = 0;
  /** @internal */
  idleCountedAt: number;

  /** When a live leader was last heard, and which one; outlives the term, since the promise of rule 9 does. */
  leaderContact: number | undefined;
  contactLeader: NodeId | undefined;
  /** The own connection to that leader has closed since. */
  leaderLost = false;
  /** Who has looked for a leader before this node heard one for the first time. */
  seekers = VOTES.empty;
  electionAt = Infinity;
  /** This follower waits for no heartbeats: see `rest.ts`. */
  atRest = false;
  /** The leader that has let it rest, if that leads it still: see `companions.ts`. */
  companion: NodeId | undefined;
  /** The election deadline was already put off once, because this node itself had been away. */
  excused = false;
  /** Answers in the current election or pre-election. */
  votes = VOTES.empty;
  /** @internal The bootstrap record that this candidate appends if it wins, if its log has none. */
  proposedRecord: Configuration | undefined;
  /** The vote for itself counts once this write is durable (rule 1, 2). */
  ownVoteAfter: number | undefined;

  /** Reads of own callers that the leader was asked about, when last, and whether its lease is good enough. */
  askedReads = NO_READS;
  /** Tells this run's questions from those of former ones: its seed, drawn at random by the driver. */
  readonly asker: number;

  peerStores = STORES.empty;
  /** See `Notes`. */
  seated: boolean;
  late: boolean;
  readonly #starts: PeerStarts;
  /** Some of them are not on their way to the disk: see `noteStart`. */
  #owesNotes = false;
  /** See `Notes.outdated`. */
  isOldCopy: boolean;
  /** @internal */
  refusal: Notes['refusal'];
  /** The group ends for this reason as soon as write number `after` is durable. */
  endsAfter: { readonly after: number; readonly error: RaftError } | undefined;
  /** Stores that had gone back to an earlier start when they were connected at last: nothing that they say counts. */
  outdated: ReadonlySet<StoreId> = NO_STORES;
  /** @internal No automatic bootstrap begins before this time, so that an older cluster can reach the node. */
  listenUntil = 0;
  /** @internal Since when a majority has granted each pre-vote of an automatic bootstrap. */
  majoritySince = Infinity;
  /** @internal Members at whose addresses an automatic bootstrap has found another cluster. */
  inOtherCluster = NO_NODES;
  /** What the builds of those know that are connected, and of those that were, as they said at last. */
  peerBuilds = BUILDS.empty;

  /** The newest that is recorded, or about to be. */
  snapshot: SnapshotRecord;
  /** The app has not got yet what the node started from. */
  loading: boolean;
  /** What this node knew to be committed when it started. */
  readonly #recoveredCommit: number;
  /** It cannot be read: the app has no state, and nothing is applied, until another one is installed. */
  unreadable = false;
  /** @internal */
  divergence: Divergence | undefined;
  /** @internal See `Notes.copiedAt`. */
  copiedAt: number | undefined;
  fetching: Fetching | undefined;
  /** Fetches in a row that came to nothing, and when one may be asked for again. */
  failedFetches = 0;
  askAt = -Infinity;
  installing: Installing | undefined;

  /** Since when a hard state is on its way to the disk; undefined while the newest one is durable. */
  hardStateSince: number | undefined;
  /** What the last one took, in milliseconds: what votes are likely to need. */
  voteTime = 0;
  /** Candidacies in a row that ended without an answer of the majority that had promised its votes. */
  silentCandidacies = 0;

  /** Number of the last write that was emitted, of the last that is durable, and of the last that changed the hard state. */
  lastWrite = 0;
  durableWrite = 0;
  hardStateWrite = 0;
  /** The hard states of writes up to this number are durable: that runs ahead of `durableWrite` while entries wait for room. */
  durableHardState = 0;
  /** The disk refuses entries for want of room, as far as is known. */
  diskFull = false;
  /** When each write that is not durable yet was emitted, and the bytes of its entries; oldest first. */
  openWrites: { write: number; since: number; bytes: number }[] = [];
  #openBytes = 0;
  /** When the disk last finished anything. */
  #diskAliveAt = -Infinity;
  /** Messages that wait for a write; `term` is the term in which they were made. */
  held: { after: number; term: number; to: NodeId; message: ConsensusMessage }[] = [];

  stopped = false;
  effects: Effect[] = [];

  constructor(identity: Identity, recovered: Recovered, options: ConsensusOptions, seed: number, now: number) {
    const snapshot = { ...recovered.snapshot, configuration: shareConfiguration(recovered.snapshot.configuration) };
    this.identity = identity;
    this.options = options;
    this.snapshot = snapshot;
    this.loading = snapshot.tag !== undefined;
    this.log = new RaftLog(recovered.base ?? snapshot, options.logCacheBytes);
    this.build = identity.build ?? BUILD_VERSIONS;
    this.configurations = new Configurations(snapshot.configurationIndex, snapshot.configuration, this.build);
    this.random = new Random(seed);
    this.asker = seed >>> 0;
    this.phi = new PhiDetector(options.heartbeatInterval / 2);
    this.now = now;
    this.startedAt = now;
    this.idleCountedAt = now;
    this.term = recovered.hardState.term;
    this.votedFor = recovered.hardState.votedFor;
    this.commitIndex = Math.max(snapshot.index, recovered.commitIndex ?? 0);
    this.#recoveredCommit = this.commitIndex;
    this.appliedIndex = snapshot.index;
    this.verifiedIndex = this.commitIndex;
    const { notes = NO_NOTES } = recovered;
    const { seated, late, outdated = false, diverged, copiedAt } = notes;
    this.divergence = diverged && { ...diverged, isAsking: false, isReplaced: false };
    this.copiedAt = copiedAt;
    this.isOldCopy = outdated;
    this.refusal = notes.refusal;
    this.seated = seated;
    // A node that joins never bootstraps.
    this.late = late || isBlank(snapshot.configuration);
    this.#starts = new PeerStarts(notes);
  }

  /** @deprecated Always empty. */
  get met(): ReadonlyMap<NodeId, Seat> {
    return new Map();
  }

  /** @deprecated Always empty. */
  get voters(): ReadonlyMap<NodeId, StoreId> {
    return STORES.empty;
  }

  /** @deprecated Always `startedAt`. */
  get lastPeerAt(): number {
    return this.startedAt;
  }

  /** @deprecated Always 0. */
  get foundingRounds(): number {
    return 0;
  }

  get configuration(): Configuration {
    return this.configurations.current.configuration;
  }

  /** What the members have agreed on, as far as this node knows. */
  get settings(): GroupSettings {
    return this.configurations.current.settings;
  }

  /**
   * Whether this node may become a leader: one that the newest configuration has left out still has to, until that is known to be
   * committed, since nobody else may have that entry and its vote be needed for any other (thesis §4.2.2).
   */
  isElectable(): boolean {
    const { node, store } = this.identity;
    // A renewed node replays configurations in which its id, perhaps as the only voter, stands for the lost store.
    if (bindsAnother(this.configuration, node, store)) return false;
    if (isVoter(this.configuration, node)) return true;
    return this.configurations
      .possibleFrom(this.commitIndex)
      .some(({ configuration }) => isVoter(configuration, node) && !bindsAnother(configuration, node, store));
  }

  /** The app has no state: it can answer nobody, until it has loaded one. */
  get lacksState(): boolean {
    return this.loading || this.needsSnapshot || this.installing !== undefined;
  }

  /** @internal The app has no usable state, and applies nothing, until the snapshot of another node is installed. */
  get needsSnapshot(): boolean {
    return this.unreadable || this.divergence !== undefined;
  }

  /** @internal */
  endDivergence(): void {
    this.divergence = undefined;
    this.writeNotes();
  }

  /** The app is still busy with what was committed before this node started. */
  get isReplaying(): boolean {
    return this.appliedIndex < this.#recoveredCommit;
  }

  /** This node is the only voter: it has nobody to wait for. */
  get isAlone(): boolean {
    const { voters, outgoing } = this.configuration;
    return outgoing.length === 0 && voters.length === 1 && voters[0]?.id === this.identity.node;
  }

  /** Every other member of the configuration in effect. */
  others(): Member[] {
    const seen = new Set<NodeId>([this.identity.node]);
    const others: Member[] = [];
    const { voters, outgoing, learners } = this.configuration;
    for (const list of [voters, outgoing, learners]) {
      for (const member of list) {
        if (seen.has(member.id)) continue;
        seen.add(member.id);
        others.push(member);
      }
    }
    return others;
  }

  /** It has joined and knows nobody yet: it is not even sure to be a member. */
  get blank(): boolean {
    return isBlank(this.configuration);
  }

  /** Where another node leads, as far as is known: what a caller is told that this node cannot serve. */
  get leaderElsewhere(): LeaderHint | undefined {
    const { leader } = this;
    if (leader === undefined || leader === this.identity.node) return undefined;
    return { id: leader, address: findMember(this.configuration, leader)?.address ?? '' };
  }

  emit(effect: Effect): void {
    this.effects.push(effect);
  }

  #open(bytes: number): number {
    const write = ++this.lastWrite;
    this.openWrites = joined(this.openWrites, { write, since: this.now, bytes });
    this.#openBytes += bytes;
    return write;
  }

  /** Writes up to number `write` are durable. */
  closeWrites(write: number): void {
    let done = 0;
    for (const open of this.openWrites) {
      if (open.write > write) break;
      this.#openBytes -= open.bytes;
      done++;
    }
    this.openWrites.splice(0, done);
    this.durableWrite = write;
    this.durableHardState = Math.max(this.durableHardState, write);
    this.#diskAliveAt = this.now;
  }

  /**
   * The hard state of write `write` is durable, while writes of entries before it may be open. The promises that rest on it hold:
   * a vote was given with the whole log in view, and what is lost of the log in a crash was acknowledged to nobody.
   */
  closeHardState(write: number): void {
    invariant(write <= this.lastWrite, () => `hard state ${write} of ${this.lastWrite}`);
    this.durableHardState = Math.max(this.durableHardState, write);
    this.#diskAliveAt = this.now;
  }

  /** A disk that refuses for want of room has not stalled. */
  noteRoom(full: boolean): void {
    this.diskFull = full;
    this.#diskAliveAt = this.now;
  }

  /**
   * When the disk has to be taken for stalled unless it finishes something before (rule 10): after `patience` milliseconds;
   * `Infinity` while nothing is open. Much to write takes its time: that alone is no stall.
   */
  diskStallsAt(patience: number): number {
    const [oldest] = this.openWrites;
    if (oldest === undefined) return Infinity;
    const writing = (this.#openBytes / SLOWEST_DISK) * 1000;
    return Math.max(oldest.since, this.#diskAliveAt) + patience + writing;
  }

  /** Emits the atomic write of (term, votedFor); nothing of this term leaves before it is durable (rules 1, 3). */
  persistHardState(): number {
    const write = this.#open(0);
    this.hardStateWrite = write;
    this.hardStateSince ??= this.now;
    this.emit({
      type: 'write',
      write,
      hardState: { term: this.term, votedFor: this.votedFor },
      truncateFrom: undefined,
      entries: undefined,
      snapshot: undefined,
      ...(this.#owesNotes && { notes: this.#takeNotes() }),
    });
    return write;
  }

  #takeNotes(): Uint8Array {
    this.#owesNotes = false;
    const { seated, late, refusal, copiedAt, divergence: diverged } = this;
    const { starts, withHistory } = this.#starts;
    return encodeNotes({
      seated,
      late,
      starts,
      withHistory,
      outdated: this.isOldCopy,
      refusal,
      diverged,
      copiedAt,
    });
  }

  /** Writes what waits for the first promise, if that takes longer than an election. */
  writeOwedNotes(): void {
    if (this.#owesNotes) this.writeNotes();
  }

  /** Makes durable what the store remembers of the cluster. Nothing waits for it. */
  writeNotes(): number {
    const write = this.#open(0);
    this.emit({
      type: 'write',
      write,
      hardState: undefined,
      truncateFrom: undefined,
      entries: undefined,
      snapshot: undefined,
      notes: this.#takeNotes(),
    });
    return write;
  }

  /**
   * A peer has connected; returns whether its store has gone back to an earlier start. A founder that has promised nothing yet writes this down with
   * its first vote, or term, which is about to come: of thousands of new groups, each has one write less for each peer.
   */
  noteStart(store: StoreId, incarnation: number, history?: readonly number[]): boolean {
    if (this.#starts.isOldCopy(store, incarnation, history)) return true;
    if (!this.#starts.note(store, incarnation, history)) return false;
    if (this.term === 0 && !this.late) this.#owesNotes = true;
    else this.writeNotes();
    return false;
  }

  noteOutdated(store: StoreId, isOutdated: boolean): void {
    if (this.outdated.has(store) === isOutdated) return;
    const others = [...this.outdated].filter((each) => each !== store);
    this.outdated = new Set(isOutdated ? [...others, store] : others);
  }

  /** Takes stored entries, which follow each other from the base on. What of them is committed, a leader will have to say. */
  recover(batch: EntryBatch): void {
    this.log.recover(batch);
    this.configurations.append(batch);
    this.uncommitted.appended(batch);
    this.uncommitted.committed(this.commitIndex);
  }

  /** Replaces the tail from `entries.firstIndex` on, or appends. */
  appendToLog(entries: EntryBatch): void {
    const truncate = entries.firstIndex <= this.log.lastIndex;
    if (truncate) {
      invariant(
        entries.firstIndex > this.commitIndex,
        () => `truncation from ${entries.firstIndex} at or below commit index ${this.commitIndex}`,
      );
      this.log.truncateFrom(entries.firstIndex);
      this.uncommitted.truncatedFrom(entries.firstIndex);
    }
    const write = this.#open(entries.byteLength);
    this.log.append(entries, write);
    this.#resetIdleTime();
    this.uncommitted.appended(entries);
    this.emit({
      type: 'write',
      write,
      hardState: undefined,
      truncateFrom: truncate ? entries.firstIndex : undefined,
      entries,
      snapshot: undefined,
    });
    const rolledBack = truncate && this.configurations.truncateFrom(entries.firstIndex);
    if (this.configurations.append(entries) || rolledBack) this.emitConfiguration();
  }

  /** Puts a snapshot in the place of everything that it covers, in one write: the record and the log that is left (rule 14). */
  replaceBySnapshot(record: SnapshotRecord): number {
    const { log, commitIndex } = this;
    const agrees = log.termAt(record.index) === record.term;
    invariant(
      agrees || record.index > commitIndex,
      () => `a snapshot at ${record.index} of term ${record.term} contradicts the committed log`,
    );
    const write = this.#open(0);
    // What is not committed may be anybody's: where the snapshot contradicts it, the whole tail goes.
    const truncateFrom = agrees || log.lastIndex <= commitIndex ? undefined : commitIndex + 1;
    log.restartAt(record, write, commitIndex);
    if (!agrees) this.uncommitted.committed(Infinity);
    if (!agrees) this.#resetIdleTime();
    this.snapshot = record;
    this.copiedAt = record.index;
    const notes = this.#takeNotes();
    this.emit({
      type: 'write',
      write,
      hardState: undefined,
      truncateFrom,
      entries: undefined,
      snapshot: record,
      notes,
    });
    const base = { index: record.configurationIndex, configuration: record.configuration };
    if (this.configurations.restartAt(record.index, base, agrees)) this.emitConfiguration();
    return write;
  }

  /** The log has another last entry, whose time includes all earlier leadership. */
  #resetIdleTime(): void {
    this.idleTime = 0;
    this.idleCountedAt = this.now;
  }

  emitConfiguration(): void {
    const { configuration, index } = this.configurations.current;
    this.emit({ type: 'configuration', configuration, index });
    this.emitContacts();
  }

  emitContacts(): void {
    const members = membersOf(this.configuration);
    for (const { leaving } of this.leadership?.peers.values() ?? [])
      if (leaving !== undefined) members.push(leaving.member);
    this.emit({ type: 'contacts', members });
  }

  /** Ends this group here, for good; what is committed is applied before. */
  stop(error: RaftError, after: number): void {
    this.stopped = true;
    this.emit({ type: 'stop', error, after });
  }

  /** @internal Ends this group as soon as its writes are durable. It sends nothing meanwhile. */
  stopWhenDurable(error: RaftError): void {
    if (this.durableWrite === this.lastWrite) this.stop(error, this.appliedIndex);
    else this.endsAfter ??= { after: this.lastWrite, error };
  }

  /** Sends once everything that the current term rests on is durable. */
  send(to: NodeId, message: ConsensusMessage): void {
    invariant(
      SINCE.messages[message.type] <= this.configuration.clusterVersion,
      () => `cluster version ${this.configuration.clusterVersion} has no ${message.type}`,
    );
    if (this.endsAfter !== undefined) return;
    const after = this.hardStateWrite;
    if (after <= this.durableHardState) {
      this.emit({ type: 'send', to, message, after });
      return;
    }
    // A disk that hangs must not fill the memory: like any transport, this queue may lose the oldest.
    if (this.held.length >= MAX_HELD) this.held.shift();
    this.held = joined(this.held, { after, term: this.term, to, message });
  }

  /** Releases the held messages whose write is durable; those of a former term are dropped. */
  releaseHeld(): void {
    if (this.held.length === 0) return;
    const waiting = [];
    for (const held of this.held) {
      if (held.term !== this.term) continue;
      if (held.after <= this.durableHardState)
        this.emit({ type: 'send', to: held.to, message: held.message, after: held.after });
      else waiting.push(held);
    }
    this.held = waiting;
  }

  emitState(): void {
    this.emit({ type: 'state', role: this.role, term: this.term, leader: this.leader });
  }

  /** Adopts a higher term: the only place where `votedFor` is cleared (rule 1). */
  adoptTerm(term: number, votedFor: NodeId | undefined): number {
    invariant(term > this.term, () => `term must grow from ${this.term}, not to ${term}`);
    this.term = term;
    this.votedFor = votedFor;
    this.leader = undefined;
    this.verifiedIndex = this.commitIndex;
    this.ackOwed = false;
    return this.persistHardState();
  }
}
