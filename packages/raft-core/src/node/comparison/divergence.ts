import { backoff } from '../../internal/backoff.js';
import { invariant } from '../../model/errors.js';
import type { DivergenceStatus } from '../../model/service.js';
import { snapshotOwnerPath } from '../../ports/snapshot-names.js';
import { asRaftError } from '../calls/call-errors.js';
import { type Check, checkAt, type Digest, hasSupport, hashText } from './check-entry.js';
import type { ComparisonDeps } from './deps.js';
import { DECIDE, DECIDE_UNAPPLIED, REPAIRS, SERVES, UNTIL_KEPT, unapplied, WAITS } from './messages.js';

/** The supports that stop a replica. The notes store the position; older builds stored a larger number. */
export const BINDING: readonly Digest['support'][] = ['inherited', 'leader', 'majority'];

/**
 * - `unconfirmed`: the alarm ends when the replica agrees with a majority.
 * - `unique`: likewise. Clients have its results, which a replay may not reproduce, so it takes snapshots.
 * - `outvoted`: only a peer's snapshot or `keep` ends the alarm.
 * - `snapshot`: see `SnapshotScan`. Equal results do not end this alarm, and any other alarm replaces it.
 */
type Warning = 'unconfirmed' | 'unique' | 'outvoted' | 'snapshot';

/** `unapplied`: see `Divergence.unappliedIndex`. */
type Cause = Finding | Warning | 'unapplied';

/** Why a replica stops. */
export interface Finding {
  /** The first index at which the replica may differ. */
  readonly index: number;
  readonly mark: number;
  /** The support of the digest in the report. Only `majority` allows a repair. */
  readonly support: Digest['support'];
  /** This replica's digest at the mark, if that can show that the app is not deterministic. */
  readonly vote?: readonly Digest[];
  readonly text: string;
}

/**
 * The alarm of a replica, and its repair (rule 23). A replica that has stopped applies nothing, but reads its log on
 * for a decision.
 */
export class Divergence {
  /** A decision has accepted this replica's state, whatever the reports up to this index say. */
  acceptedTo = 0;
  /** When the node requests a snapshot. */
  deadline = Infinity;
  #unappliedIndex: number | undefined;
  readonly #deps: ComparisonDeps;
  #alarm: { readonly status: DivergenceStatus; readonly cause: Cause } | undefined;
  /** The last entry that the stopped replica has read; Infinity during a read. */
  #readTo = 0;
  /** Repairs in a row, each soon after the previous one, and when the last one ended. */
  #repairs = { count: 0, at: -Infinity };

  constructor(deps: ComparisonDeps) {
    this.#deps = deps;
  }

  get status(): DivergenceStatus | undefined {
    return this.#alarm?.status;
  }

  /** Why the replica has stopped. Undefined if it has not. */
  get finding(): Finding | undefined {
    return typeof this.#alarm?.cause === 'object' ? this.#alarm.cause : undefined;
  }

  /**
   * The first entry that the app could not apply, until the replica is repaired or kept. The replica applies further
   * entries, so that it can lead a comparison. It takes no snapshot, so a restart finds that entry again.
   */
  get unappliedIndex(): number | undefined {
    return this.#unappliedIndex;
  }

  couldNotApply(index: number): void {
    if (this.#unappliedIndex !== undefined) return;
    this.#unappliedIndex = index;
    // After a restart, a noted finding is announced before the app's files are open.
    if (this.finding !== undefined) this.#announceFinding(this.finding);
  }

  /** Keeps the alarm in line with `unappliedIndex`. @param refuses whether the options let the replica stop serving. */
  announceUnapplied(refuses: boolean): void {
    const index = this.#unappliedIndex;
    if (index === undefined || this.finding !== undefined || refuses === (this.#alarm?.cause === 'unapplied')) return;
    if (refuses) this.#deps.failCalls(this.#announce('unapplied', index, UNTIL_KEPT));
    else this.#announce('outvoted', index, `Repair is switched off. ${SERVES}`);
  }

  warns(warning: Warning): boolean {
    return this.#alarm?.cause === warning;
  }

  /** Raises the alarm of a replica that keeps serving. */
  warn(index: number, text: string, warning: Warning): void {
    const replaces = this.warns('snapshot') || (this.warns('unconfirmed') && warning !== 'unconfirmed');
    if (this.status !== undefined && (!replaces || warning === 'snapshot')) return;
    this.#announce(warning, index, text);
    if (warning === 'unique') void this.#deps.snapshots?.storeState();
  }

  agrees(mark: number): void {
    // The majority may lack the same entry.
    if (this.warns('outvoted') || this.warns('snapshot') || this.#unappliedIndex !== undefined) return;
    if (mark >= (this.status?.index ?? 0)) this.end(mark, 'agrees with the majority');
  }

  /** @param foundAt the entry at which a replay finds the difference again. Without it, the finding is noted. */
  stop(finding: Finding, foundAt?: number): void {
    const { consensus, applier, host } = this.#deps;
    const { index, mark, support } = finding;
    invariant(BINDING.includes(support), 'only a binding support stops a replica');
    this.#readTo = consensus.state.divergence?.needed ?? applier.applied;
    this.#deps.step({ type: 'diverged', now: host.now(), index, mark, expected: BINDING.indexOf(support), foundAt });
    void this.#stopped(finding);
  }

  async #stopped(finding: Finding): Promise<void> {
    const { host, snapshots } = this.#deps;
    const isConfirmed = finding.support === 'majority';
    this.#deps.failCalls(this.#announceFinding(finding));
    await snapshots?.stopTaking();
    await snapshots?.saveDivergedState();
    if (snapshots === undefined || this.finding !== finding || !isConfirmed) return;
    // A replica whose code is permanently different diverges again after each repair.
    const { retryMin: min, retryMax: max } = snapshots.options;
    if (host.now() - this.#repairs.at > 2 * max) this.#repairs.count = 0;
    this.deadline = host.now() + (this.#repairs.count === 0 ? 0 : backoff({ min, max }, this.#repairs.count));
    this.#deps.wake();
  }

  /** Lets a stopped replica begin a due repair, and read its log. The group calls it between its steps. */
  update(): void {
    const { applier, consensus, failure, host } = this.#deps;
    if (this.finding === undefined || failure !== undefined) return;
    if (host.now() >= this.deadline) {
      this.deadline = Infinity;
      this.#deps.step({ type: 'repair', now: host.now() });
    }
    // After a crash during a repair, the finding is still noted, but the peer's snapshot has replaced the log's start.
    this.#readTo = Math.max(this.#readTo, consensus.state.log.baseIndex);
    if (applier.held || this.#readTo >= applier.committedIndex) return;
    this.#read(this.finding).catch((error: unknown) => this.#deps.stop(asRaftError(error, 'the log cannot be read')));
  }

  async #read(finding: Finding): Promise<void> {
    const { applier, maxApplyBytes } = this.#deps;
    let index = this.#readTo;
    this.#readTo = Infinity;
    const batch = await this.#deps.entries(index + 1, applier.committedIndex, maxApplyBytes);
    // While the applier is held, a snapshot may replace the state.
    while (index < batch.lastIndex && this.finding === finding && !applier.held) {
      const check = checkAt(batch, ++index);
      if (check !== undefined) this.#decide(finding, check, index);
    }
    this.#readTo = Math.min(this.#readTo, index);
    this.#deps.wake();
  }

  #decide(finding: Finding, check: Check, index: number): void {
    const repair = (): void => void this.#stopped({ ...finding, support: 'majority' });
    if (check.type === 'keep') {
      if (check.node === hashText(this.#deps.consensus.state.identity.node)) this.resume(index, 'its state is kept');
      else repair();
    } else if (check.type === 'report' && finding.support !== 'majority') {
      if (hasSupport(check, 'disputed')) this.resume(index, 'no majority agrees');
      else if (finding.support === 'leader' && check.mark >= finding.mark && hasSupport(check, 'majority', 'state'))
        repair();
    }
  }

  /** Lets the stopped replica continue from its own state. */
  resume(acceptedTo: number, why: string): void {
    const index = this.finding?.index ?? acceptedTo;
    this.deadline = Infinity;
    this.acceptedTo = acceptedTo;
    this.#deps.step({ type: 'divergenceEnded', now: this.#deps.host.now() });
    this.#announce('unconfirmed', index, `its replica may differ from index ${index} on, and ${why}. ${SERVES}`);
  }

  /** The app has the state of a snapshot. */
  installed(index: number): void {
    // After a restart with a noted finding, the first snapshot is the node's own.
    if (this.#deps.consensus.state.divergence !== undefined) return;
    if (this.finding !== undefined) this.#repairs = { count: this.#repairs.count + 1, at: this.#deps.host.now() };
    this.end(index, 'is repaired from the snapshot of a peer');
  }

  end(index: number, what: string): void {
    this.#unappliedIndex = undefined;
    if (this.status === undefined) return;
    this.#alarm = undefined;
    this.deadline = Infinity;
    const { group, host } = this.#deps;
    host.events.emit('repaired', { group, index, message: `${this.#subject}: its replica ${what} at index ${index}` });
  }

  #announceFinding(finding: Finding): string {
    const { snapshots } = this.#deps;
    const saved =
      snapshots === undefined
        ? 'It cannot be repaired without a snapshot store: restart it.'
        : `It saves its state in the snapshot store under ${snapshotOwnerPath(snapshots.divergedOwner)}.`;
    const consequence = `${finding.support === 'majority' ? REPAIRS : WAITS} ${saved}`;
    // An unapplied entry explains the difference.
    const text = this.#unappliedIndex === undefined ? `${finding.text} ${consequence}` : consequence;
    return this.#announce(finding, finding.index, text);
  }

  #announce(cause: Cause, index: number, text: string): string {
    const failed = this.#unappliedIndex;
    const details = failed === undefined ? `${text} ${DECIDE}` : `${unapplied(failed)} ${text} ${DECIDE_UNAPPLIED}`;
    const message = `${this.#subject}: ${details}`;
    const status = {
      index: Math.min(index, this.status?.index ?? index),
      repairing: typeof cause === 'object' || cause === 'unapplied',
      message,
    };
    this.#alarm = { status, cause };
    this.#deps.host.events.emit('diverged', { group: this.#deps.group, ...status });
    return message;
  }

  get #subject(): string {
    return `node ${this.#deps.consensus.state.identity.node}, group ${this.#deps.group}`;
  }
}
