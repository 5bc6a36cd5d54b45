import { findMember, isBlank, membersOf, type Configuration, type Member } from '../model/configuration.js';
import type { RestoreCommand } from '../ports/app.js';
import type { EntryBatch } from '../model/entry-batch.js';
import { invariant, type LeaderHint, type RaftError } from '../model/errors.js';
import { SINCE } from '../model/features.js';
import type { GroupSettings } from '../model/group-settings.js';
import type { NodeId, StoreId } from '../model/ids.js';
import type { MembershipGoal } from '../model/membership.js';
import type { ConsensusMessage } from '../model/messages.js';
import { encodeNotes, NO_NOTES, type Notes } from '../model/notes.js';
import { bindsAnother } from '../model/seat.js';
import { SharedMaps } from '../model/shared-maps.js';
import type { Role } from '../model/service.js';
import type { HardState, SnapshotRecord, TaggedRecord } from '../model/state.js';
import { BUILD_VERSIONS, type PeerBuild, type BuildVersions } from '../model/versions.js';
import { Configurations, shareConfiguration } from './membership/configurations.js';
import type { Effect } from './effects.js';
import { pushCompact } from './push-compact.js';
import { RaftLog, type LogBase } from './log/log.js';
import type { RoundTimes } from './reads/round-times.js';
import type { ConsensusOptions } from './options.js';
import { PeerStarts } from './identity/peer-starts.js';
import { PhiDetector } from './election/phi.js';
import type { Progress } from './replication/progress.js';
import { isVoter } from './quorum.js';
import { Random } from './random.js';
import { UncommittedTail } from './log/uncommitted-tail.js';

/** Maximum number of messages waiting for a write. */
const MAX_HELD = 1024;
/** The lowest throughput expected of a working disk. */
const MIN_DISK_BYTES_PER_SECOND = 16 * 1024 * 1024;

/** These maps are shared, because the groups of a host usually have the same peers. */
export const VOTES = new SharedMaps<NodeId, boolean>();
export const STORES = new SharedMaps<NodeId, StoreId>();
export const BUILDS = new SharedMaps<NodeId, PeerBuild>();
const NO_NODES: readonly NodeId[] = [];
const NO_STORES: ReadonlySet<StoreId> = new Set();
/** The empty map that all groups without pending ReadIndex requests share. Replace it before adding a request. */
export const NO_READS = new Map<number, { readonly at: number; readonly lease: boolean }>();

/** The state that a group starts from, as loaded from storage. */
export interface Recovered {
  readonly hardState: HardState;
  readonly snapshot: SnapshotRecord;
  /** The base of the log. Default: the snapshot, if no entries that it covers are retained. */
  readonly base?: LogBase | undefined;
  /** A lower bound on the commit index. The log reaches at least this far. */
  readonly commitIndex?: number | undefined;
  readonly notes?: Notes;
}

export interface Identity {
  readonly node: NodeId;
  readonly store: StoreId;
  /** The realm in which other nodes can read this node's snapshot tags. `undefined` if they are local. */
  readonly realm?: string | undefined;
  /** The supported cluster versions. Default: those of this build. */
  readonly build?: BuildVersions;
  /**
   * Selects the voter that campaigns first. Equal on all nodes and different per group, to spread leaders across
   * hosts. Default: 0, the first voter of the configuration.
   */
  readonly precedence?: number;
  /** The members of an automatic bootstrap. Absent: not known, or this node alone. */
  readonly initialMembers?: readonly NodeId[] | undefined;
  /** The version of the cluster that the group belongs to, or `new` while that has not begun. Default: the floor. */
  readonly clusterVersion?: (() => number | 'new') | undefined;
  /** See `RaftApp.version`. Default: 0. */
  readonly appVersion?: number | undefined;
  /** The highest app version with which the group may begin. Default: no limit. */
  readonly firstAppVersion?: (() => number) | undefined;
  /** See `RaftApp.commandAfterRestore`. */
  readonly commandAfterRestore?: ((term: number) => RestoreCommand) | undefined;
  /** Whether `commandAfterRestore` depends on the app's state: see `RaftApp.previewLog`. */
  readonly restoreNeedsState?: boolean | undefined;
  /** The date for a removal of this member: see `Clock.date`. Default: 0. */
  readonly date?: (removed: NodeId) => number;
  /** See `HostOptions.autoRenew`. */
  readonly autoRenew?: boolean | undefined;
}

/** A snapshot that this node is fetching. */
export interface Fetching {
  readonly from: NodeId;
  /** The record as offered, with the sender's tag. */
  readonly record: TaggedRecord;
  received: number;
}

/** A snapshot that is replacing the app's state. */
export interface Installing {
  readonly record: TaggedRecord;
  /** The write that makes the record durable. */
  readonly write: number;
  /** Whether `installSnapshot` has been emitted. */
  begun: boolean;
}

/** @internal The app's state differs from a report: see `divergence.ts`. */
export interface Divergence {
  /** The first index at which the state may differ. */
  readonly index: number;
  /** The minimum index of a repair snapshot, so that its source has applied the report of the divergence. */
  needed: number;
  readonly mark: number;
  /** See `Notes.diverged`. */
  readonly expected: number;
  /** Whether the notes record the divergence, because a replay would not find it again. */
  readonly isNoted: boolean;
  isAsking: boolean;
  /** Whether a leader's snapshot has replaced the recorded one. */
  isReplaced: boolean;
}

/** A learner's progress towards promotion. Each round targets the last log index at the start of that round. */
export interface CatchUp {
  round: number;
  target: number;
  since: number;
  /** When the learner last made progress. Fetching a large snapshot takes one long round. */
  progressAt: number;
  seen: number;
  ready: boolean;
}

/** A configuration change in progress on the leader. */
export interface Change {
  /** The id that the driver assigned to the change, or `AUTOMATIC`. */
  readonly id: number;
  readonly goal: MembershipGoal;
  readonly force: boolean;
  readonly since: number;
  /** Index of the configuration at the time of the request. */
  readonly from: number;
  readonly catchUps: Map<NodeId, CatchUp>;
  /** The pending reachability check before the voters change. */
  rollCall: ReachabilityCheck | undefined;
}

/** A dedicated heartbeat round that checks whether the resulting voters are reachable. */
export interface ReachabilityCheck {
  readonly round: number;
  readonly since: number;
}

/** A leadership transfer in progress. */
export interface Transfer {
  /** The id that the driver assigned. `undefined` for an automatic transfer. */
  readonly id: number | undefined;
  readonly target: NodeId;
  readonly since: number;
  /** Whether TimeoutNow has been sent. */
  sent: boolean;
}

/** @internal The leader has applied nothing since `since`, although entries were committed: see `apply-stall.ts`. */
export interface ApplyWait {
  readonly appliedIndex: number;
  readonly commitIndex: number;
  readonly since: number;
  /** When the wait counts as a stall. `Infinity` until another voter has applied `commitIndex`. */
  deadline: number;
}

/** A read on the leader, from a local caller or another node. */
export interface WaitingRead {
  readonly id: number;
  readonly index: number;
  readonly from: { readonly node: NodeId; readonly asker: number } | undefined;
}

/** Leader-only state. */
export interface Leadership {
  /** Index of the first entry of this term. Older entries are never committed by counting replicas (Raft §5.4.2). */
  readonly termStart: number;
  readonly since: number;
  /** Log time when the leadership began (rule 15). */
  readonly timeBase: number;
  readonly peers: Map<NodeId, Progress>;
  /** Number of the newest round of heartbeats. */
  round: number;
  /** Start times of recent rounds. */
  readonly roundTimes: RoundTimes;
  /** When the last round for all peers began. */
  roundBeganAt: number;
  heartbeatAt: number;
  /** When read confirmation falls back to all voters. `Infinity` if the last round went to all. */
  askAllAt: number;
  /** When a step-down was last postponed because of a local stall. */
  excusedAt: number;
  /** When to send the new commit index to followers that still lack it. `undefined` if none is pending. */
  commitNoticeAt: number | undefined;
  /** When delayed entries are due. `Infinity` if there are none. */
  appendAt: number;
  /** When the commit index last advanced, and the number of rapid commits in a row. See `append-delay.ts`. */
  committedAt: number;
  closeCommits: number;
  /** Reads that wait for a quorum to acknowledge `round`, and for `index` to commit. */
  readonly reads: (WaitingRead & { readonly round: number })[];
  /** Reads that arrived during a confirmation. They share the next one. */
  waitingReads: WaitingRead[];
  /** The configuration change in progress. An inherited joint configuration is completed without one. */
  change: Change | undefined;
  transfer: Transfer | undefined;
  /**
   * Whether TimeoutNow was sent in this term. A new leader may then appear at any time, so no lease holds (rule 12).
   */
  abdicated: boolean;
  /** When a read last tried to use the lease. */
  leaseUsedAt: number;
  /** The earliest time for a priority transfer. */
  priorityAt: number;
  /** @internal With `ConsensusState.appDrains`: the target of the transfer that the driver should begin. */
  wantedTransfer?: NodeId | undefined;
  /** @internal */
  applyWait?: ApplyWait | undefined;
  /** When this node ceased to be a voter. `Infinity` while it is one. */
  retiredAt: number;
  /** Removed members that have been notified. */
  readonly told: Set<NodeId>;
  /** @internal The learners whose promotion this leader has resumed since the last requested change. */
  promoted: readonly NodeId[] | undefined;
}

/**
 * The consensus state of one group, with a few shared operations. Election, replication and the other parts of the
 * protocol are modules of functions over this state.
 */
export class ConsensusState {
  readonly identity: Identity;
  readonly build: BuildVersions;
  options: ConsensusOptions;
  /** Maximum bytes of entries per message that all peers accept. */
  maxMessageBytes = Infinity;
  readonly log: RaftLog;
  readonly uncommitted = new UncommittedTail();
  readonly configurations: Configurations;
  readonly random: Random;
  readonly phi: PhiDetector;

  now: number;
  /**
   * When this node started. A restart may have erased a promise to a leader, so a voter stays sticky for one
   * `electionTimeoutMin` from this time (rule 9).
   */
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

  /** The time of the last leader contact, and that leader. Both outlive the term, as the promise of rule 9 does. */
  leaderContact: number | undefined;
  contactLeader: NodeId | undefined;
  /** Whether the connection to `contactLeader` has closed since the last contact. */
  leaderLost = false;
  /** Peers that requested a pre-vote before this node's first leader contact. */
  seekers = VOTES.empty;
  electionAt = Infinity;
  /** This follower waits for no heartbeats: see `rest.ts`. */
  atRest = false;
  /** The current leader, if it has allowed this follower to rest. See `companions.ts`. */
  companion: NodeId | undefined;
  /** Whether the election deadline was already postponed once because of a local stall. */
  excused = false;
  /** Responses in the current election or pre-vote. */
  votes = VOTES.empty;
  /** @internal The bootstrap record that this candidate appends if it wins, if its log has none. */
  proposedRecord: Configuration | undefined;
  /** @internal The highest `PreVoteReply.clusterVersion` so far. */
  versionOfPeers = 0;
  /** @internal The lowest `PreVoteReply.appVersion` so far. */
  appVersionOfPeers = Infinity;
  /** The self-vote counts once this write is durable (rule 1, 2). */
  ownVoteAfter: number | undefined;

  /** Pending ReadIndex requests by read id: when each was last sent, and whether it may use the lease. */
  askedReads = NO_READS;
  /** Distinguishes this process's ReadIndex requests from those before a restart. It is the driver's random seed. */
  readonly asker: number;

  peerStores = STORES.empty;
  /** See `Notes`. */
  seated: boolean;
  late: boolean;
  readonly #starts: PeerStarts;
  /** Whether the notes have changes that no write includes yet. See `noteStart`. */
  #hasDirtyNotes = false;
  /** See `Notes.outdated`. */
  isOldCopy: boolean;
  /** @internal */
  refusal: Notes['refusal'];
  /** The group stops with this error once write number `after` is durable. */
  endsAfter: { readonly after: number; readonly error: RaftError } | undefined;
  /** Stores found to be old copies when they last connected. Their messages are ignored. */
  outdated: ReadonlySet<StoreId> = NO_STORES;
  /** @internal No automatic bootstrap begins before this time, so that an older cluster can reach the node. */
  listenUntil = 0;
  /** @internal Members at whose addresses an automatic bootstrap has found another cluster. */
  inOtherCluster = NO_NODES;
  /** The last reported build of each peer, including disconnected ones. */
  peerBuilds = BUILDS.empty;

  /** The newest snapshot that is recorded or being recorded. */
  snapshot: SnapshotRecord;
  /** @internal The complete snapshot that was last made on demand, because `snapshot` is a checkpoint. */
  exported: TaggedRecord | undefined;
  /** @internal Whether a complete snapshot is being made on demand. */
  isExporting = false;
  /** Whether the app is still loading the startup snapshot. */
  loading: boolean;
  /** The commit index at startup. */
  readonly #recoveredCommit: number;
  /** Whether the snapshot is unreadable. The app then has no state and applies nothing until another is installed. */
  unreadable = false;
  /** @internal */
  divergence: Divergence | undefined;
  /** @internal See `Notes.copiedAt`. */
  copiedAt: number | undefined;
  /** @internal See `Notes.stoppedAt`. */
  stoppedAt: number | undefined;
  /** @internal Whether the app has results that no report covers yet. A transfer waits for that report (rule 23). */
  hasUnreported = false;
  fetching: Fetching | undefined;
  /** The number of consecutive failed fetches, and the earliest time for the next request. */
  failedFetches = 0;
  askAt = -Infinity;
  installing: Installing | undefined;

  /** When the pending hard-state write began. `undefined` if the newest hard state is durable. */
  hardStateSince: number | undefined;
  /** Duration of the last hard-state write in milliseconds. Estimates the time to persist a vote. */
  voteTime = 0;
  /** Consecutive candidacies that timed out although a majority had granted the pre-vote. */
  silentCandidacies = 0;

  /** The numbers of the last emitted write, the last durable write, and the last hard-state write. */
  lastWrite = 0;
  durableWrite = 0;
  hardStateWrite = 0;
  /** The last write whose hard state is durable. Exceeds `durableWrite` while entries await disk space. */
  durableHardState = 0;
  /** Whether the disk was last reported to reject entries for lack of space. */
  diskFull = false;
  /** @internal Whether only the reserve of the disk is free. Unlike `diskFull`, it holds while entries fit there. */
  lacksSpace = false;
  /** @internal See `AppHost.setBlocked`. */
  appBlocked = false;
  /** @internal See `AppHost.avoidLeading`. */
  appAvoidsLeading = false;
  /** @internal The index that the app must reach after a stall. `Infinity` until it resumes: see `apply-stall.ts`. */
  stalledUntil = 0;
  /** @internal Whether the driver begins a transfer by priority, after the work of the app has ended. */
  appDrains = false;
  /** The start time and entry bytes of each pending write, oldest first. */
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
    this.divergence = diverged && { ...diverged, isNoted: true, isAsking: false, isReplaced: false };
    this.copiedAt = copiedAt;
    this.stoppedAt = notes.stoppedAt;
    this.isOldCopy = outdated;
    this.refusal = notes.refusal;
    this.seated = seated;
    // A node that joins never bootstraps.
    this.late = late || isBlank(snapshot.configuration);
    this.#starts = new PeerStarts(notes);
  }

  get configuration(): Configuration {
    return this.configurations.current.configuration;
  }

  /** The group settings of the current configuration. */
  get settings(): GroupSettings {
    return this.configurations.current.settings;
  }

  /**
   * Whether this node may become leader. A voter that the newest configuration removes stays electable until that is
   * known to be committed: it may be the only node with that entry, and no other may be able to win without its vote
   * (thesis §4.2.2).
   */
  isElectable(): boolean {
    const { node, store } = this.identity;
    // A renewed node replays configurations in which its id, perhaps as the only voter, refers to the lost store.
    if (bindsAnother(this.configuration, node, store)) return false;
    if (isVoter(this.configuration, node)) return true;
    return this.configurations
      .possibleFrom(this.commitIndex)
      .some(({ configuration }) => isVoter(configuration, node) && !bindsAnother(configuration, node, store));
  }

  /** Whether the app has no usable state, and so cannot serve requests. */
  get lacksState(): boolean {
    return this.loading || this.needsSnapshot || this.installing !== undefined || this.appBlocked;
  }

  /** @internal Whether this node leads only while no other node can. */
  get avoidsLeading(): boolean {
    return this.lacksState || this.appAvoidsLeading || this.isApplyStalled;
  }

  /** @internal Whether the app has stalled while this node led, and has not caught up since. */
  get isApplyStalled(): boolean {
    return this.appliedIndex < this.stalledUntil;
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

  /** Whether the app is still applying entries that were committed before this node started. */
  get isReplaying(): boolean {
    return this.appliedIndex < this.#recoveredCommit;
  }

  /** Whether this node is the only voter. */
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

  /** Whether this node is joining and has no configuration yet. */
  get blank(): boolean {
    return isBlank(this.configuration);
  }

  /** The leader hint for callers, if another node is known to lead. */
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
    this.openWrites = pushCompact(this.openWrites, { write, since: this.now, bytes });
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
   * Marks the hard state of `write` as durable, although earlier writes of entries may be pending. This is safe: the
   * vote considered the entire log, and entries lost in a crash were never acknowledged.
   */
  closeHardState(write: number): void {
    invariant(write <= this.lastWrite, () => `hard state ${write} of ${this.lastWrite}`);
    this.durableHardState = Math.max(this.durableHardState, write);
    this.#diskAliveAt = this.now;
  }

  /** Records whether the disk is full. A disk that rejects writes has not stalled. */
  noteRoom(full: boolean): void {
    this.diskFull = full;
    this.#diskAliveAt = this.now;
  }

  /**
   * When the disk counts as stalled unless it completes a write (rule 10): after `timeout` milliseconds, plus an
   * allowance for the pending bytes. `Infinity` if no write is pending.
   */
  diskStallsAt(timeout: number): number {
    const [oldest] = this.openWrites;
    if (oldest === undefined) return Infinity;
    const writing = (this.#openBytes / MIN_DISK_BYTES_PER_SECOND) * 1000;
    return Math.max(oldest.since, this.#diskAliveAt) + timeout + writing;
  }

  /** Emits the atomic write of (term, votedFor). No message is sent before it is durable (rules 1, 3). */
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
      ...(this.#hasDirtyNotes && { notes: this.#takeNotes() }),
    });
    return write;
  }

  #takeNotes(): Uint8Array {
    this.#hasDirtyNotes = false;
    const { seated, late, refusal, copiedAt, stoppedAt, divergence } = this;
    const diverged = divergence?.isNoted === true ? divergence : undefined;
    const { starts, withHistory } = this.#starts;
    return encodeNotes({
      seated,
      late,
      starts,
      withHistory,
      outdated: this.isOldCopy,
      refusal,
      diverged,
      stoppedAt,
      copiedAt,
    });
  }

  /** Writes the notes that `noteStart` deferred. Called if a pre-vote is retried with no hard state written yet. */
  writeOwedNotes(): void {
    if (this.#hasDirtyNotes) this.writeNotes();
  }

  /** Persists the notes. No message waits for this write. */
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
   * Records the start of a connecting peer, and returns whether its store is an old copy. An initial member in term 0
   * defers the write to its imminent first hard state. That saves one write per peer in each of thousands of new
   * groups.
   */
  noteStart(store: StoreId, incarnation: number, history?: readonly number[]): boolean {
    if (this.#starts.isOldCopy(store, incarnation, history)) return true;
    if (!this.#starts.note(store, incarnation, history)) return false;
    if (this.term === 0 && !this.late) this.#hasDirtyNotes = true;
    else this.writeNotes();
    return false;
  }

  noteOutdated(store: StoreId, isOutdated: boolean): void {
    if (this.outdated.has(store) === isOutdated) return;
    const others = [...this.outdated].filter((each) => each !== store);
    this.outdated = new Set(isOutdated ? [...others, store] : others);
  }

  /** Loads stored entries, consecutive from the base on. Does not advance the commit index. */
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

  /** Replaces the entries that a snapshot covers. One write has both the record and the log change (rule 14). */
  replaceBySnapshot(record: SnapshotRecord): number {
    const { log, commitIndex } = this;
    const agrees = log.termAt(record.index) === record.term;
    invariant(
      agrees || record.index > commitIndex,
      () => `a snapshot at ${record.index} of term ${record.term} contradicts the committed log`,
    );
    const write = this.#open(0);
    // Uncommitted entries may be from any leader. If the snapshot conflicts with them, drop them all.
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

  /** Resets the idle time for a new last entry of the log, whose time includes all earlier leadership. */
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

  /** Stops the group on this node, once the committed entries up to `after` are applied. */
  stop(error: RaftError, after: number): void {
    this.stopped = true;
    this.emit({ type: 'stop', error, after });
  }

  /** @internal Ends this group as soon as its writes are durable. It sends nothing meanwhile. */
  stopWhenDurable(error: RaftError): void {
    if (this.durableWrite === this.lastWrite) this.stop(error, this.appliedIndex);
    else this.endsAfter ??= { after: this.lastWrite, error };
  }

  /** Sends a message once the newest hard state is durable. */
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
    // A stalled disk must not exhaust memory. Like a transport, this queue may drop its oldest message.
    if (this.held.length >= MAX_HELD) this.held.shift();
    this.held = pushCompact(this.held, { after, term: this.term, to, message });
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
