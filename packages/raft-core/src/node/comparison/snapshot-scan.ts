/*
 * The default scan, which digests `RaftApp.snapshot` if the app has no `comparison.state`. Such an app has not promised
 * equal bytes for equal states, nor that a view is cheap. So:
 *
 * 1. It only raises the alarm. Its digests have a kind and a report of their own, which no other rule reads: they stop,
 *    repair and confirm no replica, and neither begin nor end a dispute.
 * 2. It uses only a mark that follows a command, so an idle group never scans. A replay does not scan either.
 * 3. The app's stated version is a part of the format, so builds of different versions are not compared.
 * 4. Its entries need cluster version 11. An older build would not end its digest of results at such a mark.
 */
import type { SnapshotSource } from '../../ports/app.js';
import { areComparable, type Digest, hashText, type Report, type Round } from './check-entry.js';
import type { ComparisonDeps } from './deps.js';
import type { Divergence } from './divergence.js';
import { snapshotDifference } from './messages.js';
import type { StateScanner } from './state-scanner.js';

const SINCE_CLUSTER_VERSION = 11;
/** Milliseconds between two scans, at least, while no member restarts. */
const SCAN_INTERVAL = 600_000;

/** Decides when a replica digests its snapshot, and compares that digest with its report. */
export class SnapshotScan {
  readonly #deps: ComparisonDeps;
  readonly #scanner: StateScanner;
  readonly #divergence: Divergence;
  /** The end of the stored log at the start. */
  readonly #replayEnd: number;
  /** Whether the group has a state that another build could compute differently. */
  #hasState = false;
  #dueAt: number;
  /** The last mark at which the snapshot was that of the majority. */
  #agreedAt = 0;

  constructor(deps: ComparisonDeps, scanner: StateScanner, divergence: Divergence) {
    this.#deps = deps;
    this.#scanner = scanner;
    this.#divergence = divergence;
    this.#replayEnd = deps.consensus.state.log.lastIndex;
    this.#dueAt = deps.host.now() + SCAN_INTERVAL;
    if (this.#replayEnd > 0) this.#hasState = true;
    this.memberStarted();
  }

  get #isOn(): boolean {
    const { app } = this.#deps;
    return app.snapshot !== undefined && app.comparison?.state === undefined && app.comparison?.snapshots !== false;
  }

  /** Whether the leader's next mark after a command starts a scan. */
  get isDue(): boolean {
    const { consensus, host } = this.#deps;
    const isSupported = consensus.state.configuration.clusterVersion >= SINCE_CLUSTER_VERSION;
    return this.#isOn && isSupported && host.now() >= this.#dueAt && this.#scanner.isDue;
  }

  /** Whether this replica takes part in the scan at `mark`. */
  covers(mark: number): boolean {
    return this.#isOn && mark > this.#replayEnd;
  }

  /** The replica has applied a command, or installed a snapshot. */
  stateChanged(): void {
    this.#hasState = true;
  }

  /**
   * Makes a scan due, because the member may run another build now. A state in the app's files can be huge, so its scan
   * waits for the interval.
   */
  memberStarted(): void {
    if (this.#hasState && this.#deps.app.durableState === undefined) this.#dueAt = -Infinity;
  }

  /** Restarts the scan interval, even if this replica skips the scan or fails in it, because the others do scan. */
  markPassed(mark: number): void {
    if (this.covers(mark)) this.#dueAt = this.#deps.host.now() + SCAN_INTERVAL;
  }

  /** Begins the scan of a snapshot. The app must be idle, with the state at the mark. */
  begin(round: Round): void {
    const { app } = this.#deps;
    const version = this.#deps.consensus.state.identity.appVersion ?? 0;
    const format = hashText(`${version} ${app.comparison?.format ?? ''}`);
    const takeView = (): SnapshotSource => app.snapshot?.() as SnapshotSource;
    this.#scanner.begin(round, takeView, () => false, { kind: 'snapshot', format });
  }

  compare(own: Digest, { mark, digests }: Report): void {
    const reported = digests.find((each) => areComparable(each, own));
    if (reported === undefined) return;
    if (reported.value !== own.value || reported.support === 'disputed') {
      const index = this.#agreedAt + 1;
      this.#divergence.warn(index, snapshotDifference(index, mark, reported.support === 'majority'), 'snapshot');
    } else if (reported.support === 'majority') {
      this.#agreedAt = mark;
      if (this.#divergence.warns('snapshot')) this.#divergence.end(mark, 'agrees with the majority');
    }
  }
}
