import { isVoter } from '../../consensus/quorum.js';
import { isTransferring } from '../../consensus/election/transfer.js';
import { backoff } from '../../internal/backoff.js';
import { EntryKind } from '../../model/entry.js';
import type { NodeId } from '../../model/ids.js';
import { PeerTopic } from '../../model/messages.js';
import { areComparable, type Check, decodeCheck, type Digest, encodeCheck, type Report } from './check-entry.js';
import type { ComparisonDeps } from './deps.js';
import type { ReplicaDigests } from './replica-digests.js';
import type { Round } from './round.js';
import { asVote, tally } from './tally.js';

/**
 * Each mark adds this to the budget for the next state digest. A state of up to this size is digested at every mark.
 */
const STATE_BYTES_PER_MARK = 64 * 1024;
/** This many applied log bytes add one byte to that budget. */
const LOG_BYTES_PER_STATE_BYTE = 8;
/** The longest wait before the state is checked after a report without a majority, in milliseconds. */
const MAX_RECHECK_DELAY = 3_600_000;

/** A shutdown that waits until the commands up to `index` are in a report. */
interface Flush {
  readonly index: number;
  /** Whether half of the timeout has passed. The flush then no longer waits for a state digest. */
  isLate: boolean;
  readonly end: () => void;
}

/**
 * The leader's part of the comparison. It appends a mark soon after a command, collects the voters' digests at that
 * mark, and appends them as a report. Followers do the same bookkeeping, so a new leader can continue seamlessly.
 */
export class CheckWriter {
  readonly #deps: ComparisonDeps;
  readonly #digests: ReplicaDigests;
  /** When the next check entry is due; Infinity if none is needed. */
  #dueAt = Infinity;
  /** Bytes of state that the next digest may cost. */
  #stateBudget = 0;
  #isStateWanted = false;
  #lastMarkHasState = false;
  /** When the state is checked, because a report had no majority; Infinity if no such check is needed. */
  #recheckAt = Infinity;
  /** Whether the last report with commands had no majority for their results. */
  #resultsLackMajority = false;
  /** Checks in a row that followed a report without a majority. */
  #rechecks = 0;
  /** The last check entry that this node has appended. */
  #appended: { readonly term: number; readonly index: number } | undefined;
  #isCollecting = false;
  #flush: Flush | undefined;

  constructor(deps: ComparisonDeps, digests: ReplicaDigests) {
    this.#deps = deps;
    this.#digests = digests;
  }

  get isFlushing(): boolean {
    return this.#flush !== undefined;
  }

  /** Infinity if the writer waits for something that wakes the group. */
  get deadline(): number {
    const at = Math.min(this.#dueAt, this.#recheckAt);
    return at !== Infinity && this.#mayAppend ? at : Infinity;
  }

  /** A batch of this size is applied. */
  applied(bytes: number): void {
    this.#stateBudget += bytes / LOG_BYTES_PER_STATE_BYTE;
    if (this.#digests.firstUnmarked !== Infinity) this.#schedule();
  }

  marked(withState: boolean): void {
    this.#stateBudget = withState ? 0 : this.#stateBudget + STATE_BYTES_PER_MARK;
    this.#lastMarkHasState = withState;
    if (withState) {
      this.#isStateWanted = false;
      this.#recheckAt = Infinity;
    }
    // If the leader fails, the next one writes the report.
    this.#dueAt = this.#deps.host.now();
  }

  /** Schedules a comparison of the state, whatever its size. */
  wantState(): void {
    this.#isStateWanted = true;
    this.#schedule();
  }

  /** Makes a mark due after the interval, if none is due earlier. */
  #schedule(): void {
    if (this.#dueAt === Infinity) this.#dueAt = this.#deps.host.now() + this.#interval;
  }

  get #interval(): number {
    return this.#deps.consensus.state.options.checkInterval ?? Infinity;
  }

  /** The report of the last mark is applied. */
  reported({ digests }: Report, { firstCommand }: Round): void {
    this.#dueAt = Infinity;
    const hasMajority = (of: Digest['kind']): boolean =>
      digests.some(({ kind, support }) => kind === of && support === 'majority');
    if (firstCommand !== Infinity) this.#resultsLackMajority = !hasMajority('results');
    // An app that returns the time has equal states and disputed results forever, so its backoff must continue.
    if (hasMajority('state')) {
      if (!this.#resultsLackMajority) this.#rechecks = 0;
    } else if (this.#lastMarkHasState || this.#needsStateCheck(digests)) this.#scheduleRecheck();
    if (this.#isStateWanted || this.#digests.firstUnmarked !== Infinity) this.#schedule();
  }

  /**
   * Whether a report may leave replicas that differ without a decision. Only a check of the state decides that later,
   * because the results of a mark are compared once.
   */
  #needsStateCheck(digests: readonly Digest[]): boolean {
    if (this.#deps.app.comparison?.state === undefined) return false;
    const has = (support: Digest['support']): boolean =>
      digests.some((digest) => digest.kind !== 'order' && digest.support === support);
    return has('disputed') || !has('majority');
  }

  /** A voter has connected, so a majority may be possible now. */
  voterConnected(): void {
    this.#rechecks = 0;
    if (this.#recheckAt !== Infinity) this.#scheduleRecheck();
  }

  #scheduleRecheck(): void {
    const delay = backoff({ min: 2 * this.#interval, max: MAX_RECHECK_DELAY }, this.#rechecks + 1);
    this.#recheckAt = Math.min(this.#recheckAt, this.#deps.host.now() + delay);
  }

  #beginRecheck(): void {
    this.#dueAt = Math.min(this.#dueAt, this.#recheckAt);
    this.#recheckAt = Infinity;
    this.#rechecks++;
    this.#isStateWanted = true;
  }

  /** Appends any entries that are due. The group calls this between its steps. */
  update(): void {
    const flush = this.#flush;
    if (flush !== undefined && !this.#keepsFlushing(flush.index)) flush.end();
    if (this.#recheckAt !== Infinity && this.#deps.host.now() >= this.#recheckAt && this.#mayAppend)
      this.#beginRecheck();
    if (this.#dueAt === Infinity || !this.#mayAppend) return;
    if (this.#flush === undefined && this.#deps.host.now() < this.#dueAt) return;
    const { round, firstUnmarked } = this.#digests;
    if (round?.isReported === false) void this.#report(round);
    else if (firstUnmarked !== Infinity) this.#append(this.#nextMark());
    else if (!this.#isStateWanted) this.#dueAt = Infinity;
    else if (this.#isFollowerFetching) this.#dueAt = this.#deps.host.now() + this.#interval;
    else this.#append(this.#nextMark());
  }

  /**
   * A follower requests a check after each snapshot that it installs. That check's entries could make the leader
   * compact entries that another follower needs after its own snapshot, and so on forever. So an idle group waits.
   */
  get #isFollowerFetching(): boolean {
    const { leadership, options, isExporting } = this.#deps.consensus.state;
    if (isExporting) return true;
    const contactCutoff = this.#deps.host.now() - options.electionTimeoutMax;
    const followers = [...(leadership?.peers.values() ?? [])];
    return followers.some(({ offer, lastContact }) => offer !== undefined && lastContact > contactCutoff);
  }

  #nextMark(): Check {
    const isAffordable = this.#stateBudget + STATE_BYTES_PER_MARK >= this.#digests.stateSize;
    const hasState = this.#deps.app.comparison?.state !== undefined && this.#flush?.isLate !== true;
    return { type: 'mark', mark: 0, withState: hasState && (this.#isStateWanted || isAffordable) };
  }

  get #mayAppend(): boolean {
    const { consensus, applier, failure } = this.#deps;
    const { leadership, term, lacksState } = consensus.state;
    if (leadership === undefined || failure !== undefined || lacksState || this.#isCollecting) return false;
    const previous = this.#appended?.term === term ? this.#appended.index : leadership.termStart;
    return applier.applied >= previous && !isTransferring(leadership) && this.#interval !== Infinity;
  }

  #append(check: Check): void {
    const { consensus, host } = this.#deps;
    const { log, term } = consensus.state;
    const index = log.lastIndex + 1;
    const proposals = [{ kind: EntryKind.Noop, session: 0, sequence: 0, payload: encodeCheck(check) }];
    if (!host.diskFull()) this.#deps.step({ type: 'propose', now: host.now(), proposals });
    if (log.lastIndex >= index) {
      this.#appended = { term, index };
      return;
    }
    // The disk is full, or consensus refused the proposal.
    this.#dueAt = host.now() + this.#interval;
    this.#flush?.end();
  }

  async #report(round: Round): Promise<void> {
    const { state } = this.#deps.consensus;
    const { term } = state;
    this.#isCollecting = true;
    await round.stateDigest;
    const digests = await this.#collect(round);
    this.#isCollecting = false;
    if (state.term === term && this.#mayAppend && this.#digests.round === round)
      this.#append({ type: 'report', mark: round.mark, digests });
    this.#deps.wake();
  }

  /** Resolves when a majority agrees with this node, or when every voter has responded or timed out. */
  #collect({ mark, digests: own, duration }: Round): Promise<Digest[]> {
    const { group, host, consensus } = this.#deps;
    const { configuration, identity, options, copiedAt } = consensus.state;
    const state = own.find(({ kind }) => kind === 'state');
    const request = { topic: PeerTopic.Digests, payload: encodeCheck({ type: 'mark', mark, withState: !!state }) };
    const voters = consensus.state.others().filter(({ id }) => isVoter(configuration, id));
    const votes = new Map<NodeId, readonly Digest[]>([[identity.node, asVote(own, copiedAt)]]);
    return new Promise((resolve) => {
      const count = (): void => {
        const tallied = tally(configuration, votes);
        const isDecided = (digest: Digest | undefined): boolean =>
          digest === undefined || tallied.some((each) => each.support === 'majority' && areComparable(each, digest));
        if (votes.size > voters.length || (isDecided(own[0]) && isDecided(state))) resolve(tallied);
      };
      count();
      for (const { id } of voters)
        void host.requests.request(id, group, request, options.electionTimeoutMax + 2 * duration).then((payload) => {
          const response = payload && decodeCheck(payload);
          votes.set(id, response?.type === 'report' && response.mark === mark ? response.digests : []);
          count();
        });
    });
  }

  /**
   * Before a leader stops: resolves when its commands so far are in a report, so that a later replay can check them.
   * It gives up after `electionTimeoutMin`. Undefined if there is nothing to wait for.
   */
  flush(): Promise<void> | undefined {
    const { consensus, host } = this.#deps;
    const { log, options } = consensus.state;
    if (this.#flush !== undefined || !this.#keepsFlushing(log.lastIndex)) return undefined;
    return new Promise((resolve) => {
      const end = (): void => {
        for (const timer of timers) timer.cancel();
        this.#flush = undefined;
        resolve();
      };
      const flush: Flush = { index: log.lastIndex, isLate: false, end };
      const timers = [
        host.clock.setTimer(options.electionTimeoutMin, end),
        host.clock.setTimer(options.electionTimeoutMin / 2, () => {
          flush.isLate = true;
          this.#digests.cancelState();
        }),
      ];
      this.#flush = flush;
      this.#deps.wake();
    });
  }

  #keepsFlushing(index: number): boolean {
    const { consensus, applier, failure, hasProspect } = this.#deps;
    const { role, lacksState } = consensus.state;
    if (role !== 'leader' || lacksState || failure !== undefined || !hasProspect || this.#interval === Infinity)
      return false;
    const { round, firstUnmarked } = this.#digests;
    return (
      applier.applied < index || firstUnmarked <= index || (round?.isReported === false && round.firstCommand <= index)
    );
  }
}
