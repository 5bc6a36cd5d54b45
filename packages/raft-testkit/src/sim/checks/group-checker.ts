import {
  CLUSTER_VERSION,
  type Configuration,
  type ConsensusState,
  EntryKind,
  type NodeId,
  type RaftGroup,
} from '@lolraft/raft-core';
import { storedMemberName, holdsLease } from '@lolraft/raft-core/internal';
import type { GroupImage } from '../storage/disk-image.js';
import type { Kernel } from '../kernel/kernel.js';
import { TraceEvent } from '../kernel/trace.js';
import type { Ledger } from './ledger.js';
import { LogTimeChecker } from './log-time-checker.js';

export interface CheckedNode {
  readonly index: number;
  readonly id: NodeId;
}

/** Returns the synced state of the checked group on a node's disk. */
export type ImageOf = (node: NodeId) => GroupImage | undefined;

const ROLES = ['follower', 'preCandidate', 'candidate', 'leader'] as const;
/** The most messages that may wait for a disk write. */
const MAX_HELD = 4_096;
/** The number of checks between two checks of the queue bounds. */
const BOUNDS_EVERY = 16;

/**
 * Checks one group during one incarnation of one node. After each step, it compares the group's state with its
 * previous state, the disks and the ledger.
 */
export class GroupChecker {
  readonly #kernel: Kernel;
  readonly #ledger: Ledger;
  readonly #node: CheckedNode;
  readonly #group: RaftGroup;
  readonly #state: Readonly<ConsensusState>;
  readonly #imageOf: ImageOf;
  readonly #maxEntryBytes: number;
  readonly #logTime: LogTimeChecker;
  #term: number;
  #role: ConsensusState['role'] = 'follower';
  #leader: NodeId | undefined;
  #commit: number;
  #applied: number;
  #last: number;
  #durable = -1;
  #checkCount = 0;
  /** The configuration at the previous check. Its majority may have committed an entry since. */
  #configuration: Configuration;
  #removalChecked = false;
  /** Called when the node has become leader. */
  onLeader: (term: number) => void = () => undefined;
  onRole: (role: ConsensusState['role'], term: number) => void = () => undefined;
  /** Called when a leader has appended another configuration. */
  onConfiguration: () => void = () => undefined;

  constructor(
    kernel: Kernel,
    ledger: Ledger,
    node: CheckedNode,
    group: RaftGroup,
    imageOf: ImageOf,
    maxEntryBytes: number,
  ) {
    this.#kernel = kernel;
    this.#ledger = ledger;
    this.#node = node;
    this.#group = group;
    this.#state = group.consensusState;
    this.#imageOf = imageOf;
    this.#maxEntryBytes = maxEntryBytes;
    const s = this.#state;
    this.#configuration = s.configuration;
    this.#term = s.term;
    this.#commit = s.commitIndex;
    this.#applied = s.appliedIndex;
    this.#last = s.log.lastIndex;
    this.#logTime = new LogTimeChecker(s, (what) => {
      this.#fail('log time', what);
    });
  }

  get group(): RaftGroup {
    return this.#group;
  }

  get state(): Readonly<ConsensusState> {
    return this.#state;
  }

  /** Whether the state can be checked. A group that has failed may have stopped in the middle of a step. */
  get #isConsistent(): boolean {
    const { failure } = this.#group;
    return failure === undefined || failure.code === 'REMOVED' || failure.code === 'CLOSED';
  }

  /** Whether the node was leader of its current term at the previous check. */
  #hasLed(s: Readonly<ConsensusState>): boolean {
    return this.#role === 'leader' && this.#term === s.term;
  }

  /**
   * Checks new commits in the middle of a step. If a timer or a call lets the leader commit, its host may commit,
   * apply and announce an entry in a single turn.
   */
  checkCommit(): void {
    const s = this.#state;
    if (s.commitIndex === this.#commit || !this.#isConsistent) return;
    const wasLeader = this.#hasLed(s);
    this.#committed(s, wasLeader || s.role === 'leader');
  }

  check(): void {
    if (!this.#isConsistent) return;
    const s = this.#state;
    const wasLeader = this.#hasLed(s);
    if (s.term !== this.#term || s.role !== this.#role || s.leader !== this.#leader) this.#roleChanged(s);
    if (!wasLeader) this.#checkFloor(s);
    const last = s.log.lastIndex;
    if (last < this.#last && s.role === 'leader' && this.#role === 'leader' && s.term === this.#term)
      this.#fail('leader append-only', `its log shrank from ${this.#last} to ${last} in term ${s.term}`);
    if (s.log.durableIndex !== this.#durable) this.#durableChanged(s);
    if (s.commitIndex !== this.#commit) this.#committed(s, wasLeader || s.role === 'leader');
    if (s.configuration !== this.#configuration) this.#configurationChanged(s);
    if (s.appliedIndex !== this.#applied) {
      if (s.appliedIndex < this.#applied) this.#fail('monotonic', `applied ${this.#applied}, then ${s.appliedIndex}`);
      if (s.appliedIndex > s.commitIndex) this.#fail('commit', `applied ${s.appliedIndex} of ${s.commitIndex}`);
      this.#applied = s.appliedIndex;
    }
    this.#last = last;
    this.#logTime.check(s);
    this.#checkLease(s);
    if (++this.#checkCount % BOUNDS_EVERY === 0) this.#checkBounds(s);
  }

  /** The node's clock, for the lease check. Infinity once the process has ended and serves no more reads. */
  leaseNow: () => number = () => Infinity;

  /**
   * Rule 13: no later term has a leader while a lease is held. Runs at each check of a leader, and whenever another
   * leader is elected.
   */
  #checkLease(s: Readonly<ConsensusState>): void {
    const l = s.leadership;
    if (l === undefined) return;
    if (this.#ledger.newestLeadership > s.term && holdsLease(s, l, this.leaseNow()))
      this.#fail('lease', `holds a lease of term ${s.term}, but term ${this.#ledger.newestLeadership} has a leader`);
  }

  #fail(rule: string, what: string): void {
    this.#ledger.violate(rule, `${this.#node.id}: ${what}`);
  }

  #roleChanged(s: Readonly<ConsensusState>): void {
    const { trace, now } = this.#kernel;
    if (s.term < this.#term) this.#fail('monotonic', `term ${this.#term}, then ${s.term}`);
    const wasLeader = this.#hasLed(s);
    if (s.role === 'leader' && !wasLeader) {
      this.#ledger.leads(this.#node.id, s.term);
      this.#ledger.elected(() => {
        this.#checkLease(s);
      });
      const stored = this.#imageOf(this.#node.id)?.state?.hardState;
      if (stored?.term !== s.term || stored.votedFor !== storedMemberName(this.#node.id))
        this.#fail('one vote', `leads term ${s.term} before its own vote is synced`);
      // By log matching, checking the last entry covers all earlier ones. Entries in the snapshot need no check.
      const committed = this.#ledger.committedBefore(s.term);
      if (committed >= s.log.baseIndex && s.log.termAt(committed) !== this.#ledger.committedTerm(committed))
        this.#fail('leader completeness', `leads term ${s.term} without committed entry ${committed}`);
      this.#last = s.log.lastIndex;
      this.onLeader(s.term);
    }
    trace.add(now, TraceEvent.State, this.#node.index, s.term, ROLES.indexOf(s.role));
    if (trace.told)
      trace.tell(
        now,
        this.#node.id,
        `== ${this.#group.id} ${s.role} in term ${s.term}, leader ${s.leader ?? 'unknown'}`,
      );
    const changed = s.role !== this.#role;
    this.#term = s.term;
    this.#role = s.role;
    this.#leader = s.leader;
    if (changed) this.onRole(s.role, s.term);
  }

  /** Rule 2: an entry that the core considers durable is on the disk. */
  #durableChanged(s: Readonly<ConsensusState>): void {
    const index = s.log.durableIndex;
    this.#durable = index;
    // While a snapshot is being written, the entries that it covers have already left the log.
    if (index < s.log.baseIndex) return;
    const stored = this.#imageOf(this.#node.id)?.termAt(index);
    if (stored !== s.log.termAt(index))
      this.#fail(
        'durable',
        `treats entry ${index} as synced, but its disk has ${stored === undefined ? 'none' : `term ${stored}`} there`,
      );
  }

  /**
   * `leads`: whether the node led this term at the start or end of the step. A removed leader steps down in the step
   * that commits its removal.
   */
  #committed(s: Readonly<ConsensusState>, leads: boolean): void {
    const { trace, now } = this.#kernel;
    const ledger = this.#ledger;
    const index = s.commitIndex;
    if (index < this.#commit) this.#fail('monotonic', `commit index ${this.#commit}, then ${index}`);
    for (let i = this.#commit + 1; i <= index; i++) {
      const term = s.log.termAt(i);
      const known = ledger.committedTerm(i);
      if (term === undefined && i < s.log.baseIndex) this.#checkCovered(i, known);
      else if (term === undefined) this.#fail('commit', `commit index ${index} beyond its log`);
      else if (known === undefined) this.#checkFirstCommit(s, i, term, leads);
      else if (known !== term)
        this.#fail('state machine safety', `commits ${i} of term ${term}, which is committed with term ${known}`);
    }
    trace.add(now, TraceEvent.Commit, this.#node.index, index);
    if (trace.told) trace.tell(now, this.#node.id, `commits ${this.#group.id} up to ${index}`);
    this.#commit = index;
  }

  /** An entry that arrived in a snapshot must already be committed. */
  #checkCovered(index: number, known: number | undefined): void {
    if (known === undefined) this.#fail('snapshot', `installs entry ${index}, which is not committed`);
  }

  /**
   * The first node to commit an entry must be a leader, and a majority of each voter set must have synced the entry
   * (rule 4).
   */
  #checkFirstCommit(s: Readonly<ConsensusState>, index: number, term: number, leads: boolean): void {
    this.#ledger.commits(term, s.term);
    if (!leads) this.#fail('commit', `commits ${index}, which no leader has committed`);
    // Checking the last entry covers the earlier ones.
    if (index < s.commitIndex) return;
    if (term !== s.term) this.#fail('commit', `commits ${index} of term ${term} by counting, in term ${s.term}`);
    if (![s.configuration, this.#configuration].some((each) => this.#isOnQuorum(each, index, term)))
      this.#fail('quorum', `commits ${index} of term ${term}, which is not synced at a majority`);
  }

  /** Rule 20: the first entry of a leader has the floor, so the leader logs no command below that version. */
  #checkFloor({ leadership, configurations, build }: Readonly<ConsensusState>): void {
    if (leadership === undefined) return;
    const { clusterVersion } = configurations.at(leadership.termStart).configuration;
    if (clusterVersion < (build.floor ?? CLUSTER_VERSION))
      this.#fail('cluster version', `begins its term at version ${clusterVersion}`);
  }

  #configurationChanged(s: Readonly<ConsensusState>): void {
    this.#configuration = s.configuration;
    if (s.role === 'leader') {
      // Rule 7: one change at a time. Any further uncommitted configurations must come from earlier leaders.
      const uncommitted = s.configurations.possibleFrom(s.commitIndex).filter((each) => each.index > s.commitIndex);
      const own = uncommitted.filter((each) => s.log.termAt(each.index) === s.term);
      if (own.length > 1) this.#fail('configuration', `has appended ${own.length} uncommitted configurations`);
      this.onConfiguration();
    }
  }

  /** If the group has stopped as removed, checks once that its removal is committed. */
  checkRemoved(): void {
    if (this.#removalChecked || this.#group.failure?.code !== 'REMOVED') return;
    this.#removalChecked = true;
    const { node, store } = this.#group.consensusState.identity;
    if (!this.#ledger.wasRemoved(node) || this.#ledger.membership.binds(node, store))
      this.#fail('configuration', 'stops as removed, but was not');
  }

  #isOnQuorum({ voters, outgoing }: Configuration, index: number, term: number): boolean {
    return [voters, outgoing].every((half) => {
      if (half.length === 0) return true;
      const holders = half.filter(({ id }) => this.#imageOf(id)?.held(index, term) === true).length;
      return holders * 2 > half.length;
    });
  }

  /**
   * Rule 7: the active configuration is the last one in the log. Only synced entries can be checked against the
   * ledger.
   */
  #checkConfiguration(s: Readonly<ConsensusState>): void {
    const { index } = s.configurations.current;
    if (index > s.log.lastIndex) this.#fail('configuration', `entry ${index} is in effect, beyond its log`);
    const term = s.log.termAt(index);
    if (index > s.log.baseIndex && index <= s.log.durableIndex && !this.#ledger.isConfiguration(index, term ?? 0))
      this.#fail('configuration', `entry ${index} is in effect, but is not a configuration`);
  }

  /** Checks after a start that the log has no configuration newer than the active one. */
  checkRecovered(): void {
    const s = this.#state;
    for (let index = s.configurations.current.index + 1; index <= s.log.durableIndex; index++) {
      if (this.#ledger.isConfiguration(index, s.log.termAt(index) ?? 0))
        this.#fail('configuration', `started without configuration ${index} of its log`);
    }
  }

  /** The bytes of uncommitted commands, including those of earlier leaders (rule 18). */
  #uncommittedCommands({ log }: Readonly<ConsensusState>): number {
    const image = this.#imageOf(this.#node.id);
    let bytes = 0;
    for (let index = Math.max(this.#ledger.committed, log.baseIndex) + 1; index <= log.lastIndex; index++) {
      const stored = index <= log.durableIndex && image?.termAt(index) === log.termAt(index);
      const batch = log.cached(index, index, 1) ?? (stored ? image?.read(index, index, 1) : undefined);
      if (batch?.kind(index) === EntryKind.Command) bytes += batch.sizeOf(index);
    }
    return bytes;
  }

  #checkBounds(s: Readonly<ConsensusState>): void {
    this.#checkConfiguration(s);
    const { options } = s;
    if (s.held.length > MAX_HELD) this.#fail('bounds', `${s.held.length} messages wait for the disk`);
    const l = s.leadership;
    if (l === undefined) return;
    // No run reaches the larger limits, and checking them would cost more than the run itself.
    const uncommitted = options.maxUncommittedBytes > 1e6 ? 0 : this.#uncommittedCommands(s);
    if (uncommitted > options.maxUncommittedBytes + this.#maxEntryBytes)
      this.#fail('bounds', `${uncommitted} bytes of commands are not committed`);
    for (const [peer, p] of l.peers) {
      const bytes = options.maxInflightBytes + Math.max(options.maxAppendBytes, this.#maxEntryBytes);
      if (p.inflightMessages > options.maxInflightMessages || p.inflightBytes > bytes)
        this.#fail('bounds', `${p.inflightMessages} messages of ${p.inflightBytes} bytes are on their way to ${peer}`);
    }
  }
}
