/*
 * The comparison of replicas (rule 23).
 *
 * The leader appends a *mark*, at which each replica ends its digests. It collects those of the voters, and appends a
 * *report*: the digests that all must have, each with its support. A replica compares itself as it applies that.
 *
 * A replica is in one of three states, which `Divergence` holds:
 *
 * - Agreeing: it has no alarm.
 * - Warning: it may differ, but serves. The report's support was not in `BINDING`, or the replica may not stop.
 * - Stopped: it differs from a binding digest, or `keep` has chosen another node. It applies and serves nothing, but
 *   reads its log for a decision. It is repaired from a peer's snapshot if a majority confirms the report, or another
 *   node is kept. It resumes with a warning if it is kept itself, a report is disputed, or repair is switched off.
 *
 * Apart from these, a replica whose app could not apply an entry serves nothing; see `Divergence.unappliedIndex`.
 *
 * What must hold, and why it does:
 *
 * 1. Equal results give equal digests. Those depend only on the log and the results, and snapshots store them.
 * 2. Only a binding support stops a replica, and only `majority` or `keep` replaces its state. Clients have the
 *    leader's results, and a repair must not lose those.
 * 3. A restart hides no difference. No snapshot passes a report that the replica has not compared, so the replay finds
 *    the difference again. One that a replay could not find is stored in the notes.
 * 4. Only a leader collects votes and appends checks. A replica runs one scan at a time, at the end of a batch.
 *
 * Votes, reports and the digests in snapshots come from peers, perhaps of other builds. No assertion relies on them.
 */
import type { EntryBatch } from '../../model/entry-batch.js';
import { UnavailableError } from '../../model/errors.js';
import { PeerTopic } from '../../model/messages.js';
import { because } from '../../model/reason.js';
import type { AppliedCommand } from '../../ports/app.js';
import {
  areComparable,
  checkAt,
  decodeCheck,
  type Digest,
  encodeCheck,
  hasSupport,
  isOfSnapshot,
  type Keep,
  hashText,
  type Report,
  type Round,
  type StoredChecks,
} from './check-entry.js';
import { CheckWriter } from './check-writer.js';
import { type ComparisonDeps, followsLeader, intervalOf } from './deps.js';
import { BINDING, Divergence } from './divergence.js';
import { hashResponseInSteps, STEP_BYTES } from './hashes.js';
import { DISPUTED, difference, RECOMPUTED, SERVES } from './messages.js';
import { comparedPart, ResultDigest, type StoredDigests } from './result-digest.js';
import { SnapshotScan } from './snapshot-scan.js';
import { StateScanner } from './state-scanner.js';
import { asVote } from './tally.js';

/** A replica that is further behind its log than this skips scans, in milliseconds of log time. */
const MAX_SCAN_LAG = 10_000;

/** Compares this node's replica with the reports in its log, also in a replay (rule 23). */
export class Comparison {
  results: ResultDigest;
  readonly scanner: StateScanner;
  readonly snapshotScan: SnapshotScan;
  readonly writer: CheckWriter;
  readonly divergence: Divergence;
  readonly #deps: ComparisonDeps;
  readonly #stored: StoredChecks;
  /** Precomputed hashes of the long responses in the current batch. */
  #hashes: WeakMap<Uint8Array, number> | undefined;
  /** A leader's request for the digests at a mark that this replica has not applied yet. */
  #request: { readonly mark: number; readonly resolve: () => void } | undefined;
  /** The report that waits for the running scan. */
  #scanReport: { readonly report: Report; readonly index: number } | undefined;
  /** The last mark at which the state was that of the majority. */
  #stateAgreedAt = 0;
  /** Defined while this replica wants a scan: the last term in which it has requested one. */
  #scanRequestedIn: number | undefined;

  constructor(deps: ComparisonDeps, stored: StoredChecks) {
    const { appliedIndex, log } = deps.consensus.state;
    this.#deps = deps;
    this.#stored = stored;
    this.results = new ResultDigest(appliedIndex, deps.app.comparison);
    this.scanner = new StateScanner(deps);
    this.writer = new CheckWriter(deps, this);
    this.divergence = new Divergence(deps);
    this.snapshotScan = new SnapshotScan(deps, this.scanner, this.divergence);
    if (log.lastIndex > 0) this.#wantScan();
  }

  // ---- what the group may do ----

  /** The error with which a replica that has stopped refuses to serve its state. */
  get refusal(): UnavailableError | undefined {
    if (this.#deps.consensus.state.divergence === undefined && !this.lacksEntry) return undefined;
    return because(
      'DIVERGED',
      new UnavailableError(this.divergence.status?.message ?? 'this replica differs from the others', 'not_applied'),
    );
  }

  /** Whether the replica must serve nothing, and yield its leadership, because of `Divergence.unappliedIndex`. */
  get lacksEntry(): boolean {
    return this.divergence.unappliedIndex !== undefined && this.#mayStop;
  }

  /** Whether this replica may have acknowledged results that a peer's snapshot or a replay lacks. */
  get mayLoseResults(): boolean {
    const { divergence, results } = this;
    if (divergence.finding !== undefined) return divergence.finding.support !== 'majority';
    // After `keep` or a new version, a dispute lasts until a majority agrees.
    return divergence.warns('unique') || (results.disputedIn !== undefined && followsLeader(this.#deps));
  }

  get blocksApply(): boolean {
    // A replay waits for its scan, so that it serves nothing before it has compared the state.
    const isScanning = this.scanner.running !== undefined && this.scanner.round?.mark === this.#stored.lastStateMark;
    return this.#deps.consensus.state.divergence !== undefined || (isScanning && this.#mayStop);
  }

  /** Whether a replay has yet to pass a committed report. Until then its results may be wrong, and are not served. */
  get isVerifying(): boolean {
    const { commitIndex, stoppedAt = 0 } = this.#deps.consensus.state;
    const end = Math.min(this.#stored.lastReport, Math.max(commitIndex, stoppedAt));
    return this.#deps.applier.applied < end && this.#mayStop;
  }

  /** Whether cached responses may be served. A new leader first passes the reports of earlier terms. */
  get mayServeCached(): boolean {
    const { applier, consensus } = this.#deps;
    return !this.#mayStop || applier.applied >= (consensus.state.leadership?.termStart ?? Infinity);
  }

  /**
   * Whether a snapshot must wait. One after a report implies that this replica agreed with the report. And a snapshot
   * of a wrong replay would prevent a rollback to the previous code.
   * @param isRequested whether a caller waits. It must not wait for reports that may never be committed.
   */
  blocksSnapshot(isRequested: boolean): boolean {
    const { applier, consensus } = this.#deps;
    if (consensus.state.divergence !== undefined || this.lacksEntry || this.isVerifying) return true;
    const isReplay = !isRequested && applier.applied < Math.min(this.#stored.lastReport, consensus.state.log.lastIndex);
    const awaitsScan = this.#scanReport !== undefined && this.#deps.app.comparison?.state !== undefined;
    return (isReplay || awaitsScan) && this.#mayStop;
  }

  /** Whether the app has proved not to be deterministic in its present version. No report stops a replica then. */
  get isDisputed(): boolean {
    return this.results.disputedIn === (this.#deps.app.comparison?.version?.() ?? 0) && followsLeader(this.#deps);
  }

  /** Index of the first applied command that no report covers; Infinity if there is none. */
  get firstUnreported(): number {
    return Math.min(this.results.firstCommand, this.results.round?.firstCommand ?? Infinity);
  }

  /** Whether the state has been that of the majority since the start. */
  get hasAgreed(): boolean {
    return this.#stateAgreedAt > 0;
  }

  get #isOn(): boolean {
    return intervalOf(this.#deps) !== Infinity;
  }

  get #mayReplace(): boolean {
    return this.#isOn && this.#deps.consensus.state.options.repair !== false;
  }

  get #mayStop(): boolean {
    return this.#deps.app.comparison?.repair === true && this.#mayReplace;
  }

  // ---- notifications from the group ----

  start(): void {
    const { divergence } = this.#deps.consensus.state;
    if (divergence === undefined) return;
    const { index, mark, expected } = divergence;
    const text = `its replica differed before the restart, from index ${index} at the earliest.`;
    if (this.#mayStop) this.divergence.stop({ index, mark, support: BINDING[expected] ?? 'majority', text });
    else this.#deps.step({ type: 'divergenceEnded', now: this.#deps.host.now() });
  }

  /** A batch ends at each entry at which the replica scans its state, or may stop. */
  limit(batch: EntryBatch): EntryBatch {
    for (let index = batch.firstIndex; this.#isOn && index < batch.lastIndex; index++) {
      const check = checkAt(batch, index);
      if (check === undefined) continue;
      if (check.type === 'mark' && check.withSnapshot && this.#scansSnapshot(batch, index))
        return batch.slice(batch.firstIndex, index);
      if (check.type === 'mark' ? check.withState && this.#scans(batch, index) : this.#mayStop || check.type === 'keep')
        return batch.slice(batch.firstIndex, index);
    }
    return batch;
  }

  #scans(batch: EntryBatch, mark: number): boolean {
    const { app, consensus } = this.#deps;
    const { lastStateMark } = this.#stored;
    if ((this.scanner.running ?? this.#scanReport) !== undefined) return false;
    if (mark > lastStateMark) return consensus.state.log.lastTime - batch.time(mark) <= MAX_SCAN_LAG;
    // A replay scans once. It would wait long for an app's files, which the scan after each start compares anyway.
    return mark === lastStateMark && app.durableState?.applied === undefined;
  }

  #scansSnapshot(batch: EntryBatch, mark: number): boolean {
    return this.snapshotScan.covers(mark) && this.#scans(batch, mark);
  }

  /** Hashes long responses before `applied`, which would do so in one step. */
  *prepare(responses: readonly Uint8Array[]): Generator<undefined, void, undefined> {
    for (const response of responses) {
      if (response.length <= STEP_BYTES || !this.#isOn) continue;
      const hash = yield* hashResponseInSteps(...comparedPart(response, this.#deps.app.comparison));
      (this.#hashes ??= new WeakMap()).set(response, hash);
    }
  }

  applied(batch: EntryBatch, commands: readonly AppliedCommand[], responses: readonly Uint8Array[]): void {
    const isOn = this.#isOn;
    const hasFailed = this.#deps.app.comparison?.hasFailed;
    if (!isOn) this.#restartAt(batch.lastIndex);
    for (let index = batch.firstIndex, next = 0; isOn && index <= batch.lastIndex; index++) {
      const response = commands[next]?.index === index ? responses[next++] : undefined;
      if (response === undefined) this.#pass(batch, index);
      else {
        this.results.add(index, response, this.#hashes?.get(response));
        if (hasFailed?.(commands[next - 1] as AppliedCommand) === true) this.divergence.couldNotApply(index);
      }
    }
    this.divergence.announceUnapplied(this.#mayStop);
    this.#hashes = undefined;
    if (commands.length > 0) this.snapshotScan.stateChanged();
    this.#deps.consensus.setUnreported(followsLeader(this.#deps) && this.firstUnreported !== Infinity);
    if (batch.lastIndex >= (this.#request?.mark ?? Infinity) || this.blocksApply) this.#request?.resolve();
  }

  storeDigests(): StoredDigests {
    return this.#isOn ? this.results.store() : {};
  }

  installed(index: number, stored: StoredDigests, unappliedIndex?: number): void {
    this.#restartAt(index, stored);
    this.#wantScan();
    if (index > 0) this.snapshotScan.stateChanged();
    this.divergence.installed(index);
    if (unappliedIndex !== undefined) this.divergence.couldNotApply(unappliedIndex);
    this.divergence.announceUnapplied(this.#mayStop);
  }

  #restartAt(index: number, stored?: StoredDigests): void {
    this.results = new ResultDigest(index, this.#deps.app.comparison, stored);
    this.cancel();
  }

  /** Ends the scan, and the wait of a leader's request. */
  cancel(): void {
    this.scanner.round = this.#scanReport = undefined;
    this.#request?.resolve();
  }

  /** Handles a new connection to a peer, with which a majority may be possible. */
  peerUp(): void {
    this.snapshotScan.memberStarted();
    if (this.divergence.status !== undefined) this.#wantScan();
  }

  get deadline(): number {
    return Math.min(this.writer.deadline, this.divergence.deadline);
  }

  /** Advances the scans, the alarm and the leader's checks. The group calls it between its steps. */
  update(): void {
    const { divergence } = this;
    this.#compareScan();
    if (divergence.finding !== undefined && !this.#mayReplace) divergence.resume(0, 'repair is switched off');
    divergence.announceUnapplied(this.#mayStop);
    if (this.isDisputed && !this.isVerifying) divergence.warn(this.#stateAgreedAt + 1, DISPUTED, 'unique');
    divergence.update();
    if (this.#scanRequestedIn !== undefined && this.#isOn) this.#requestScan();
    this.writer.update();
  }

  // ---- requests between peers ----

  #wantScan(): void {
    if (this.#deps.app.comparison?.state !== undefined || this.mayLoseResults) this.#scanRequestedIn = 0;
  }

  /**
   * Requests a scan from the leader, unless this replica is behind and might skip it. A replica that waits for a
   * decision needs the check, so that its leader knows.
   */
  #requestScan(): void {
    const { group, host, applier, consensus } = this.#deps;
    const { leader, term, commitIndex, log, lacksState, identity, options } = consensus.state;
    if (leader === undefined || this.#scanRequestedIn === term || log.termAt(commitIndex) !== term) return;
    if (this.divergence.finding ? !this.mayLoseResults : lacksState || applier.applied < commitIndex) return;
    // The new version causes a scan anyway, and an earlier one would prolong the pause for its migration.
    if (this.divergence.status === undefined && this.#deps.app.comparison?.expectsVersion?.() === true) return;
    this.#scanRequestedIn = term;
    const request = { topic: PeerTopic.StateCheck, payload: new Uint8Array(0) };
    if (leader === identity.node) this.writer.isScanWanted = true;
    else void host.requests.request(leader, group, request, options.electionTimeoutMin);
  }

  /** This replica's digests at the mark that the leader names, or at the mark at which it waits for a decision. */
  async vote(payload: Uint8Array): Promise<Uint8Array | undefined> {
    const { applier, consensus, failure } = this.#deps;
    const request = decodeCheck(payload);
    if (request?.type !== 'mark') return undefined;
    const { mark, withState } = request;
    if (applier.applied < mark && !consensus.state.lacksState && failure === undefined) {
      this.#request?.resolve();
      await new Promise<void>((resolve) => (this.#request = { mark, resolve }));
    }
    if (withState && this.scanner.round?.mark === mark) await this.scanner.running;
    const { finding } = this.divergence;
    if (finding !== undefined && !this.mayLoseResults) return undefined;
    if (finding) return encodeCheck({ type: 'report', mark: finding.mark, digests: finding.vote ?? [] });
    const own = [this.results.round, this.scanner.round].flatMap((round) => (round?.mark === mark ? round : []));
    return encodeCheck({ type: 'report', mark, digests: asVote(own, consensus.state.copiedAt) });
  }

  // ---- check entries ----

  #pass(batch: EntryBatch, index: number): void {
    const check = checkAt(batch, index);
    if (check === undefined || this.divergence.finding !== undefined) return;
    const reported = this.results.pass(check, index);
    if (check.type === 'keep') this.#kept(check, index);
    else if (check.type === 'report') {
      if (reported !== undefined) this.#compare(reported, check, index);
      if (
        this.scanner.round?.mark === check.mark &&
        check.digests.some((each) => each.kind === 'state' || isOfSnapshot(each))
      )
        this.#scanReport = { report: check, index };
      this.#compareScan();
    } else if (check.withState) this.#scan(batch, this.results.round as Round);
    else if (check.withSnapshot) {
      this.snapshotScan.markPassed(index);
      if (index === batch.lastIndex && this.#scansSnapshot(batch, index))
        this.snapshotScan.begin(this.results.round as Round);
    }
  }

  #scan(batch: EntryBatch, round: Round): void {
    const { comparison } = this.#deps.app;
    if (comparison?.state === undefined) return;
    if (round.mark === batch.lastIndex && this.#scans(batch, round.mark)) {
      this.scanner.begin(round, comparison.state.bind(comparison), () => this.writer.isFlushing || this.blocksApply);
      // An earlier mark may have got its report without this replica.
      if (this.#scanRequestedIn !== 0) this.#scanRequestedIn = undefined;
    } else if (this.scanner.running === undefined) this.#scanRequestedIn ??= 0;
  }

  #compareScan(): void {
    const { round, running } = this.scanner;
    if (this.#scanReport === undefined || running !== undefined) return;
    const { report, index } = this.#scanReport;
    this.scanner.round = this.#scanReport = undefined;
    if (round !== undefined) this.#compare(round, report, index);
  }

  #compare({ mark, firstCommand, digests, isResumed }: Round, report: Report, at: number): void {
    const { divergence } = this;
    if (at <= divergence.acceptedTo || this.isDisputed || divergence.finding !== undefined) return;
    const first = digests[0] as Digest;
    if (isOfSnapshot(first)) {
      this.snapshotScan.compare(first, report);
      return;
    }
    const reportOf = (own: Digest): Digest | undefined => report.digests.findLast((each) => areComparable(each, own));
    const isReplay = at <= this.#stored.lastReport;
    const isState = first.kind === 'state';
    const index = isState ? this.#stateAgreedAt + 1 : Math.min(Math.max(firstCommand, first.after + 1), mark);
    const own = digests.find((each) => (reportOf(each) ?? each).value !== each.value);
    const support = reportOf(own === undefined || own.kind === 'order' ? first : own)?.support;
    if (support === 'disputed') {
      // An old dispute may be over. If it is not, the scan after the start finds it again.
      if (!isReplay) divergence.warn(index, DISPUTED, 'unconfirmed');
    } else if (own === undefined || own.kind === 'order') {
      if (own !== undefined) this.#deps.app.comparison?.keyOrder?.differs(mark);
      const isProof = isState || (this.#deps.app.comparison?.state === undefined && firstCommand !== Infinity);
      if (support === 'majority' && isProof) this.#agrees(report);
    } else if (support !== undefined) {
      const isMajority = support === 'majority' && !followsLeader(this.#deps);
      // Other code cannot change the results that are in the app's files.
      const isOwnLog = isReplay && !(isResumed && this.#deps.app.durableState?.applied);
      const text = difference(isState, index, mark, isOwnLog ? undefined : isMajority ? 'majority' : 'leader');
      if (this.#mayStop && BINDING.includes(support)) {
        const vote = isReplay || isResumed || support === 'inherited' ? [] : [own];
        divergence.stop({ index, mark, support, vote, text }, isState && !isReplay ? undefined : at);
        this.#wantScan();
      } else divergence.warn(index, `${text} ${SERVES}`, support === 'majority' ? 'outvoted' : 'unconfirmed');
    }
  }

  /** The replica agrees with a majority: in its state, or in its results if the app compares no state. */
  #agrees(report: Report): void {
    const { consensus, host } = this.#deps;
    const { mark } = report;
    this.#stateAgreedAt = mark;
    if (mark > (consensus.state.copiedAt ?? Infinity)) this.#deps.step({ type: 'copyConfirmed', now: host.now() });
    if (!hasSupport(report, 'disputed')) this.divergence.agrees(mark);
  }

  #kept({ node }: Keep, index: number): void {
    this.cancel();
    if (node === hashText(this.#deps.consensus.state.identity.node)) {
      this.divergence.end(index, 'is kept');
      if (index <= this.#stored.lastReport) this.divergence.warn(index, RECOMPUTED, 'unconfirmed');
      void this.#deps.snapshots?.storeState();
    } else if (index > this.divergence.acceptedTo && this.#mayReplace)
      this.divergence.stop(
        { index, mark: index, support: 'majority', text: 'the state of another node is kept.' },
        index,
      );
  }
}
