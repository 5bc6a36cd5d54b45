import { backoff } from '../../internal/backoff.js';
import type { DivergenceStatus } from '../../model/service.js';
import { snapshotOwnerPath } from '../../ports/snapshot-names.js';
import { type Digest, fingerprint } from './check-entry.js';
import type { ComparisonDeps } from './deps.js';
import type { ReplicaDigests } from './replica-digests.js';

/** A difference found by a comparison. */
export interface Finding {
  readonly kind: Digest['kind'];
  /** The first index at which the replicas may differ. */
  readonly index: number;
  /** The digests were taken at this mark. */
  readonly mark: number;
  /** The fingerprint of the digest in the report. */
  readonly expected: number;
  /** Whether a majority of the voters has another digest than this node. Otherwise no majority agrees. */
  readonly isOutvoted: boolean;
  /** Whether the report was in the log when this node started. */
  readonly isReplay: boolean;
}

const ADVICE =
  'Check that all nodes run the same code, and that apply uses no clock, random numbers or outside state. ' +
  'See docs/comparison.md.';
const REPLAY_ADVICE =
  'If the code has changed, start the previous code again: a change of behaviour needs a new version of the app. ' +
  'During development, delete the data folder instead. See docs/comparison.md.';
/** A shutdown takes no snapshot of a diverged replica, because that would prevent a rollback to the previous code. */
const KEEP =
  'take a snapshot on this node with "raftctl snapshot save --node ADDRESS FILE". ' +
  'Without it, the next start finds the difference again.';
const ACCEPT = `To keep the state of this node as it is, set consensus.repair to false, and then ${KEEP}`;

/** Reports that this replica differs, and has it repaired if its app wants that (rule 23). */
export class Divergence {
  readonly #deps: ComparisonDeps;
  readonly #digests: ReplicaDigests;
  #status: DivergenceStatus | undefined;
  #finding: Finding | undefined;
  #isReplaying = false;
  /** When the node will request a snapshot. Infinity if no request is scheduled. */
  #repairAt = Infinity;
  /** Repairs in a row, each soon after the previous one, and when the last one ended. */
  #repairs = 0;
  #repairedAt = -Infinity;

  constructor(deps: ComparisonDeps, digests: ReplicaDigests) {
    this.#deps = deps;
    this.#digests = digests;
  }

  get status(): DivergenceStatus | undefined {
    return this.#status;
  }

  get deadline(): number {
    return this.#repairAt;
  }

  /** Whether the replica was outvoted before the start, and its replay may still prove that it agrees now. */
  get isReplaying(): boolean {
    return this.#isReplaying;
  }

  /**
   * The replica was outvoted before the start. It replays its log up to the mark of that finding, because a start with
   * the previous code must cure it without a peer.
   */
  resume(index: number): void {
    const message = `${this.#subject}: ${describeNoted(index)}. It replays its log to see whether it still does.`;
    this.#status = { index, repairing: true, message };
    this.#isReplaying = true;
  }

  /** Only the majority's digest ends the divergence: a replay that has no comparable digest proves nothing. */
  #checkReplay(index: number, mark: number, expected: number): void {
    const { applier, host } = this.#deps;
    const { round, digesting } = this.#digests;
    if (applier.applied < mark || digesting !== undefined) return;
    if (round?.mark === mark && round.digests.some((digest) => fingerprint(digest) === expected)) {
      this.#deps.step({ type: 'divergenceEnded', now: host.now() });
      this.#end(mark, 'agrees with the majority');
    } else this.#resumeRepair(index);
    this.#deps.wake();
  }

  #resumeRepair(index: number): void {
    this.#isReplaying = false;
    const what = `${describeNoted(index)}, and its replay does not show that it agrees now`;
    this.#refuseCalls(index, `${what}. It serves no calls until it has the snapshot of a peer. ${REPLAY_ADVICE}`);
    void this.#deps.snapshots?.stopTaking();
    this.#repairAt = this.#deps.host.now();
  }

  #refuseCalls(index: number, text: string): void {
    this.#announce(index, true, `${text} ${ACCEPT}`);
    this.#deps.failCalls(this.#status?.message ?? '');
  }

  /** @param mayRepair whether the app and the settings want a repair. */
  found(finding: Finding, mayRepair: boolean): void {
    const { consensus, host, snapshots } = this.#deps;
    const repairing = mayRepair && finding.isOutvoted;
    const isKnown =
      this.#status !== undefined && !repairing && (this.#finding?.isOutvoted !== false || !finding.isOutvoted);
    const index = Math.min(finding.index, this.#status?.index ?? Infinity);
    // A replay that is outvoted at an earlier mark is wrong, whatever digest it would have at the noted one.
    if (repairing && this.#isReplaying) this.#resumeRepair(index);
    if (isKnown || consensus.state.divergence !== undefined) return;
    this.#finding = finding;
    const advice = finding.isReplay ? REPLAY_ADVICE : ADVICE;
    if (!repairing) {
      const keep = finding.isReplay ? ` To keep the new results, ${KEEP}` : '';
      const text = `${describe(finding)}. Nothing is overwritten, and it goes on serving. ${advice}${keep}`;
      this.#announce(index, false, text);
      return;
    }
    this.#deps.step({ type: 'diverged', now: host.now(), index, mark: finding.mark, expected: finding.expected });
    const repair =
      snapshots === undefined
        ? 'It serves no calls, and cannot be repaired without a snapshot store: restart it.'
        : 'It serves no calls until it has the snapshot of a peer, and keeps its own state in the snapshot store ' +
          `under ${snapshotOwnerPath(snapshots.divergedOwner)}.`;
    this.#refuseCalls(index, `${describe(finding)}. ${repair} ${advice}`);
    void this.#prepareRepair();
  }

  async #prepareRepair(): Promise<void> {
    const { consensus, host, snapshots } = this.#deps;
    const { divergence } = consensus.state;
    if (snapshots === undefined || divergence === undefined) return;
    await snapshots.stopTaking();
    if (consensus.state.divergence !== divergence) return;
    await snapshots.keepDivergedState();
    if (consensus.state.divergence !== divergence) return;
    // A replica whose code is permanently different diverges again after each repair.
    const { retryMin, retryMax } = snapshots.options;
    if (host.now() - this.#repairedAt > 2 * retryMax) this.#repairs = 0;
    this.#repairAt = host.now() + (this.#repairs === 0 ? 0 : backoff({ min: retryMin, max: retryMax }, this.#repairs));
    this.#deps.wake();
  }

  /** The group calls it between its steps. */
  update(mayRepair: boolean): void {
    const { consensus, host } = this.#deps;
    const status = this.#status;
    const { divergence } = consensus.state;
    if (status?.repairing !== true || divergence === undefined) return;
    if (!mayRepair) {
      this.#isReplaying = false;
      this.#repairAt = Infinity;
      this.#deps.step({ type: 'divergenceEnded', now: host.now() });
      const what = `its replica may differ from index ${status.index} on, and repair is switched off`;
      this.#announce(status.index, false, `${what}. It serves its own state. To keep that, ${KEEP}`);
    } else if (this.#isReplaying) {
      this.#checkReplay(divergence.index, divergence.mark, divergence.expected);
    } else if (host.now() >= this.#repairAt) {
      this.#repairAt = Infinity;
      this.#deps.step({ type: 'repair', now: host.now() });
    }
  }

  /** This replica agrees with the majority at `mark`. That ends a dispute, but not a known difference. */
  agrees(mark: number): void {
    if (this.#finding?.isOutvoted === false && mark >= this.#finding.mark) this.#end(mark, 'agrees with the majority');
  }

  /** The app has the state of a snapshot. */
  installed(index: number): void {
    // After a restart in the middle of a repair, the first snapshot is the node's own.
    if (this.#status === undefined || this.#deps.consensus.state.divergence !== undefined) return;
    this.#repairs++;
    this.#repairedAt = this.#deps.host.now();
    this.#repairAt = Infinity;
    this.#end(index, 'is repaired from the snapshot of a peer');
  }

  #end(index: number, what: string): void {
    this.#status = undefined;
    this.#finding = undefined;
    this.#isReplaying = false;
    const { group, host } = this.#deps;
    host.events.emit('repaired', { group, index, message: `${this.#subject}: its replica ${what} at index ${index}` });
  }

  #announce(index: number, repairing: boolean, text: string): void {
    this.#status = { index, repairing, message: `${this.#subject}: ${text}` };
    this.#deps.host.events.emit('diverged', { group: this.#deps.group, ...this.#status });
  }

  get #subject(): string {
    return `node ${this.#deps.consensus.state.identity.node}, group ${this.#deps.group}`;
  }
}

function describeNoted(index: number): string {
  return `its replica differed from the majority before the restart, from index ${index} at the earliest`;
}

function describe({ kind, index, mark, isOutvoted, isReplay }: Finding): string {
  const what = kind === 'state' ? 'another state' : 'other results';
  const range = `between index ${index} and ${mark}`;
  if (isReplay) return `the replay of its log gives ${what} than the log records, ${range}`;
  if (isOutvoted) return `its replica has ${what} than the majority, ${range}`;
  return `the replicas differ in their ${kind} ${range}, and no majority agrees`;
}
