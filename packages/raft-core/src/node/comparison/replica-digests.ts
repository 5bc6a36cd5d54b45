import type { EntryBatch } from '../../model/entry-batch.js';
import type { AppliedCommand, SnapshotSource } from '../../ports/app.js';
import { checkAt, type Digest, type Mark, type Report, type StoredChecks } from './check-entry.js';
import type { ComparisonDeps } from './deps.js';
import { STEP_BYTES } from './hashes.js';
import { formatOf, hashInSteps, ResultDigest, type StoredResults } from './result-digest.js';
import { Round } from './round.js';
import { digestState } from './state-digest.js';

/** A replica that is further behind its log than this skips digests of the state, in milliseconds of log time. */
const MAX_STATE_LAG = 10_000;

export interface DigestListener {
  /** Whether a shutdown or a start waits for the digest of the state. */
  readonly isUrgent: boolean;
  marked(mark: number, withState: boolean): void;
  /** The report of a round is applied at `index`. Called again if the own digest of the state comes later. */
  reported(round: Round, report: Report, index: number): void;
}

/** Computes the digests of this replica as its log is applied. */
export class ReplicaDigests {
  readonly #deps: ComparisonDeps;
  readonly #stored: StoredChecks;
  readonly #listener: DigestListener;
  /** Precomputed hashes of the long responses in the current batch. */
  #hashes: WeakMap<Uint8Array, number> | undefined;
  #results: ResultDigest;
  /** The round of the last mark. A leader appends no mark before it has tried to report the previous one. */
  #round: Round | undefined;
  /** The round whose digest of the state is under way: one at a time. */
  #digesting: Round | undefined;
  #stateSize: number | undefined;
  #hasFailed = false;

  constructor(deps: ComparisonDeps, stored: StoredChecks, listener: DigestListener) {
    this.#deps = deps;
    this.#stored = stored;
    this.#listener = listener;
    this.#results = new ResultDigest(deps.consensus.state.appliedIndex);
  }

  get round(): Round | undefined {
    return this.#round;
  }

  get digesting(): Round | undefined {
    return this.#digesting;
  }

  /** Index of the first command after the last mark; Infinity if there is none. */
  get firstUnmarked(): number {
    return this.#results.firstCommand;
  }

  /** Bytes of the state when it was last digested, or of the snapshot. */
  get stateSize(): number {
    const { app, consensus } = this.#deps;
    return this.#stateSize ?? Math.max(consensus.state.snapshot.size, app.durableState?.size?.() ?? 0);
  }

  /** The part of a batch that is applied at once: the state is digested between two batches. */
  limit(batch: EntryBatch): EntryBatch {
    if (this.#deps.app.comparison?.state === undefined) return batch;
    for (let index = batch.firstIndex; index < batch.lastIndex; index++) {
      const check = checkAt(batch, index);
      if (check?.type === 'mark' && this.#digestsState(check, index, batch))
        return batch.slice(batch.firstIndex, index);
    }
    return batch;
  }

  #digestsState({ withState }: Mark, index: number, batch: EntryBatch): boolean {
    if (!withState || this.#digesting !== undefined) return false;
    if (index === this.#deps.consensus.state.divergence?.mark) return true;
    // A start would wait until all files of the app are read. The check that follows each start compares them.
    if (index <= this.#stored.lastStateMark && this.#deps.app.durableState?.applied !== undefined) return false;
    // A replay digests the last state that it can compare, and not one state for each second of its log.
    if (index <= this.#stored.lastStateMark) return index === this.#stored.lastStateMark;
    return this.#deps.consensus.state.log.lastTime - batch.time(index) <= MAX_STATE_LAG;
  }

  /** Hashes long responses before `applied`, which would do so in one step. */
  *prepare(responses: readonly Uint8Array[]): Generator<undefined, void, undefined> {
    for (const response of responses) {
      if (response.length <= STEP_BYTES) continue;
      const hash = yield* hashInSteps(response, this.#deps.app.comparison);
      (this.#hashes ??= new WeakMap()).set(response, hash);
    }
  }

  /** The app has applied a batch, and is idle. */
  applied(batch: EntryBatch, commands: readonly AppliedCommand[], responses: readonly Uint8Array[]): void {
    const { comparison } = this.#deps.app;
    const hashes = this.#hashes;
    this.#hashes = undefined;
    let next = 0;
    for (let index = batch.firstIndex; index <= batch.lastIndex; index++) {
      if (commands[next]?.index === index) {
        const response = responses[next++] as Uint8Array;
        const hash = hashes?.get(response);
        if (response === comparison?.lostResponse) this.#results = new ResultDigest(index);
        else if (hash === undefined) this.#results.add(index, response, comparison);
        else this.#results.addHash(index, hash);
        continue;
      }
      const check = checkAt(batch, index);
      if (check?.type === 'mark') this.#mark(check, index, batch);
      else if (check !== undefined) this.#report(check, index);
    }
  }

  /** For a snapshot of the state that is applied now. */
  storeResults(): StoredResults {
    return this.#results.store(this.#format);
  }

  get #format(): number {
    return formatOf(this.#deps.app.comparison);
  }

  /**
   * Forgets all digests: the state after `index` is not the result of the commands that were digested.
   * @param stored from the snapshot that the state comes from.
   */
  restartAt(index: number, stored?: StoredResults): void {
    this.cancelState();
    this.#hashes = undefined;
    this.#results = stored === undefined ? new ResultDigest(index) : ResultDigest.resume(index, this.#format, stored);
    this.#round = undefined;
  }

  cancelState(): void {
    if (this.#digesting !== undefined) this.#digesting.isCancelled = true;
  }

  #mark(check: Mark, index: number, batch: EntryBatch): void {
    const { comparison } = this.#deps.app;
    const format = this.#format;
    const round = new Round(index, this.#results.firstCommand, [this.#results.digest(format)]);
    this.#round = round;
    this.#results = new ResultDigest(index);
    const takeView = comparison?.state?.bind(comparison);
    if (takeView !== undefined && index === batch.lastIndex && this.#digestsState(check, index, batch)) {
      this.#digesting = round;
      const order = comparison?.keyOrder?.digest();
      if (order !== undefined)
        round.digests.push({ kind: 'order', format, after: 0, value: order >>> 0, support: 'unconfirmed' });
      round.stateDigest = this.#digestState(round, format, takeView);
    }
    this.#listener.marked(index, check.withState);
  }

  async #digestState(round: Round, format: number, takeView: () => SnapshotSource): Promise<void> {
    const { group, host } = this.#deps;
    const startedAt = host.now();
    const options = {
      clock: host.clock,
      isUrgent: () => this.#listener.isUrgent,
      isCancelled: () => round.isCancelled,
    };
    try {
      const hash = await digestState(takeView, options);
      if (hash !== undefined && !round.isCancelled) {
        const digest: Digest = { kind: 'state', format, after: 0, value: hash.value, support: 'unconfirmed' };
        round.digests.push(digest);
        this.#stateSize = hash.size;
        this.#hasFailed = false;
      }
    } catch (error) {
      if (!this.#hasFailed && !round.isCancelled) host.events.emit('digestFailed', { group, index: round.mark, error });
      this.#hasFailed = true;
    }
    round.duration = host.now() - startedAt;
    round.stateDigest = undefined;
    this.#digesting = undefined;
    this.#deps.wake();
  }

  #report(report: Report, index: number): void {
    const round = this.#round;
    if (round?.mark !== report.mark || round.isReported) return;
    round.isReported = true;
    // The results do not wait for a long digest of the state.
    this.#listener.reported(round, report, index);
    void round.stateDigest?.then(() => {
      const digests = report.digests.filter(({ kind }) => kind !== 'results');
      if (!round.isCancelled) this.#listener.reported(round, { ...report, digests }, index);
    });
  }
}
