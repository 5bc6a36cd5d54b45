import { isBytes } from '../../internal/is-bytes.js';
import { badResponse } from '../app/own-response.js';
import type { EntryBatch } from '../../model/entry-batch.js';
import { EntryCursor } from '../../model/entry-cursor.js';
import { AppFailedError, RaftError, type RaftError as AnyRaftError } from '../../model/errors.js';
import type { AppliedCommand, RaftApp, Steps } from '../../ports/app.js';
import type { Clock } from '../../ports/clock.js';
import type { Applied, SessionTable } from '../../sessions/session-table.js';
import { classifyBatch, type ClassifiedBatch } from './classify-batch.js';
import { Outcomes } from '../feed/outcomes.js';
import { SLICE_MS, stepUntil } from '../app/steps.js';

const NO_BYTES = 'the command was applied, but apply must respond with a Uint8Array: encode it, or use typedApp';

/** The hooks by which replica comparison observes and limits the applier. */
export interface ApplyObserver {
  /** While true, no batch is begun. The observer wakes the group when that ends. */
  readonly blocksApply: boolean;
  /** The part of a batch to apply at once. */
  limit(batch: EntryBatch): EntryBatch;
  /** Extra steps after those of `applyInSteps`, which do slow work ahead of `applied`. */
  prepare(responses: readonly Uint8Array[]): Iterable<undefined>;
  /** Called while the app is idle, before any caller has its response. */
  applied(batch: EntryBatch, commands: readonly AppliedCommand[], responses: readonly Uint8Array[]): void;
}

export interface ApplierDeps {
  readonly app: RaftApp;
  readonly clock: Clock;
  readonly maxApplyBytes: number;
  readonly comparison?: ApplyObserver;
  /** The last index that may be applied. Later entries wait, although they are committed. */
  readonly applyLimit?: number;
  /** While true, no batch is begun. The code that ends the pause wakes the group. */
  readonly pausesApply?: boolean;
  /** Committed entries from `from` to at most `to`. Synchronous if they are cached, otherwise read from storage. */
  entries(from: number, to: number, maxBytes: number): EntryBatch | Promise<EntryBatch>;
  /** Reports the results of the entries from `firstIndex` on. An entry that cannot have a caller has `undefined`. */
  onApplied(firstIndex: number, results: readonly (Applied | undefined)[]): void;
  /** Called after each batch, while the app is idle. */
  onBatch(batch: EntryBatch, commands: number, milliseconds: number): void;
  /** Schedules another call of `run`. */
  again(): void;
  onFailed(error: AnyRaftError): void;
}

/** A partly applied batch. */
interface PartialBatch {
  readonly steps: Steps<readonly Uint8Array[]>;
  readonly firstCommand: number;
  readonly finish: (responses: readonly Uint8Array[]) => void;
}

/**
 * Applies committed entries to the app in order, one batch at a time. If the app throws, the group stops with the
 * entry's index and the app is not called again.
 */
export class Applier {
  readonly #deps: ApplierDeps;
  #applied: number;
  #committed: number;
  /** Log time of the entry at `#applied`. */
  #time: number;
  /** The sessions as of `#applied`, except while a batch is being applied. */
  #sessions: SessionTable;
  #outcomes: Outcomes;
  #workTime = 0;
  #busy = false;
  #paused = false;
  #replacing = false;
  #idleWaiters: (() => void)[] = [];
  #stopped = false;
  /** The batch that the app is applying. */
  #current: EntryBatch | undefined;
  #unfinished: PartialBatch | undefined;
  /** The entries that `ApplyObserver.limit` has left, so that they are not read again. */
  #rest: EntryBatch | undefined;

  constructor(deps: ApplierDeps, applied: number, time: number, sessions: SessionTable) {
    // An applier that begins after a snapshot gets its outcomes with the install.
    this.#outcomes = new Outcomes({ index: applied, term: 0, time });
    this.#deps = deps;
    this.#sessions = sessions;
    this.#applied = applied;
    this.#time = time;
    this.#committed = applied;
  }

  get app(): RaftApp {
    return this.#deps.app;
  }

  get applied(): number {
    return this.#applied;
  }

  get appliedTime(): number {
    return this.#time;
  }

  /**
   * The total milliseconds of applying, as a replay would need them again. The pauses between slices do not count. The
   * wait for an asynchronous `apply` does, since another process may do its work.
   */
  get workTime(): number {
    return this.#workTime;
  }

  /** Whether queries must wait, because a batch is in progress or the state is being replaced. */
  get busy(): boolean {
    return this.#busy || this.#replacing;
  }

  get sessions(): SessionTable {
    return this.#sessions;
  }

  /** What has become of the commands up to `applied`. */
  get outcomes(): Outcomes {
    return this.#outcomes;
  }

  get held(): boolean {
    return this.#paused;
  }

  /** Pauses applying until `release`. Resolves when the app is idle or the group has stopped. */
  hold(): Promise<void> {
    this.#paused = true;
    return this.idle();
  }

  /** Resolves when the batch that is under way has ended, or the group has stopped. */
  idle(): Promise<void> {
    return this.#busy && !this.#stopped
      ? new Promise((resolve) => {
          this.#idleWaiters.push(resolve);
        })
      : Promise.resolve();
  }

  /** Whether the applier is paused with no batch in progress. */
  get isAtRest(): boolean {
    return this.#paused && !this.#busy;
  }

  release(): void {
    this.#paused = false;
    this.#deps.again();
  }

  /** Marks the app's state as invalid until `replaced` is called, if ever. The applier must be paused and idle. */
  replace(): void {
    this.#replacing = true;
  }

  /** Resumes applying after the app's state was replaced with the state at `index`. */
  replaced(index: number, time: number, sessions: SessionTable, outcomes: Outcomes): void {
    this.#outcomes = outcomes;
    this.#replacing = false;
    this.#sessions = sessions;
    this.#applied = index;
    this.#time = time;
    this.#committed = Math.max(this.#committed, index);
    this.release();
  }

  #notifyIdle(): void {
    if (this.#busy && !this.#stopped) return;
    for (const resolve of this.#idleWaiters.splice(0)) resolve();
  }

  /** The last index passed to `committed`. */
  get committedIndex(): number {
    return this.#committed;
  }

  committed(index: number): void {
    this.#committed = index;
  }

  stop(): void {
    this.#stopped = true;
    this.#unfinished = undefined;
    this.#notifyIdle();
  }

  /** Applies as many committed entries as it can without waiting. */
  run(): void {
    const deps = this.#deps;
    const deadline = deps.clock.now() + SLICE_MS;
    this.#continueBatch(deadline);
    while (!this.#stopped && !this.busy && !this.#paused && this.#applied < this.#committed) {
      if (deps.comparison?.blocksApply === true) return;
      if (deps.pausesApply === true) return;
      const from = this.#applied + 1;
      const to = Math.min(this.#committed, deps.applyLimit ?? Infinity);
      if (from > to) return;
      const batch = this.#rest?.firstIndex === from ? this.#rest : deps.entries(from, to, deps.maxApplyBytes);
      if (batch instanceof Promise) {
        this.#wait(
          batch,
          (loaded) => {
            this.#apply(loaded, deps.clock.now() + SLICE_MS);
          },
          (error) => {
            this.#fail(error);
          },
        );
        return;
      }
      this.#apply(batch, deadline);
      if (this.#applied < this.#committed && deps.clock.now() >= deadline) {
        deps.again();
        return;
      }
    }
  }

  /** Continues the partly applied batch, if any. */
  #continueBatch(deadline: number): void {
    const unfinished = this.#unfinished;
    if (unfinished === undefined) return;
    try {
      const responses = this.#step(unfinished, deadline);
      if (responses === undefined) {
        this.#deps.again();
        return;
      }
      this.#markIdle();
      unfinished.finish(responses);
    } catch (error) {
      this.#markIdle();
      this.#fail(error);
    }
    this.#notifyIdle();
  }

  /** The checksum of the entry at `index`. Undefined unless the app is applying that entry. */
  checksumOf(index: number): number | undefined {
    const batch = this.#current;
    return batch === undefined || index < batch.firstIndex || index > batch.lastIndex
      ? undefined
      : batch.checksum(index);
  }

  #markIdle(): void {
    this.#unfinished = undefined;
    this.#busy = false;
  }

  #step({ steps, firstCommand }: PartialBatch, deadline: number): readonly Uint8Array[] | undefined {
    const startedAt = this.#deps.clock.now();
    try {
      return stepUntil(steps, this.#deps.clock, deadline);
    } catch (error) {
      throw appFailure(firstCommand, error);
    } finally {
      this.#countWork(startedAt);
    }
  }

  #countWork(startedAt: number): void {
    this.#workTime += this.#deps.clock.now() - startedAt;
  }

  #wait<T>(promise: Promise<T>, then: (value: T) => void, failed: (error: unknown) => void): void {
    this.#busy = true;
    promise.then(
      (value) => {
        this.#busy = false;
        try {
          if (!this.#stopped) then(value);
        } catch (error) {
          this.#fail(error);
        }
        this.#notifyIdle();
        if (!this.#stopped) this.#deps.again();
      },
      (error: unknown) => {
        this.#busy = false;
        this.#notifyIdle();
        failed(error);
      },
    );
  }

  #apply(entries: EntryBatch, deadline: number): void {
    const startedAt = this.#deps.clock.now();
    try {
      const batch = this.#deps.comparison?.limit(entries) ?? entries;
      this.#rest = batch === entries ? undefined : entries.slice(batch.lastIndex + 1, entries.lastIndex);
      // With the checks on receive and load, this one ensures that the app gets exactly the proposed bytes (rule 16).
      batch.verify();
      this.#current = batch;
      const classified = classifyBatch(this.#sessions, batch);
      const { commands } = classified;
      const [first] = commands;
      const responses = first === undefined ? [] : this.#callApp(commands, first.index);
      if (!(responses instanceof Promise)) this.#countWork(startedAt);
      if ('next' in responses) {
        this.#busy = true;
        this.#unfinished = {
          steps: responses,
          firstCommand: first?.index ?? batch.firstIndex,
          finish: (values) => {
            this.#finish(batch, classified, values, startedAt);
          },
        };
        this.#continueBatch(deadline);
        return;
      }
      if (responses instanceof Promise) {
        this.#wait(
          responses,
          (values) => {
            this.#countWork(startedAt);
            this.#finish(batch, classified, values, startedAt);
          },
          (error) => {
            this.#fail(appFailure(first?.index ?? batch.firstIndex, error));
          },
        );
        return;
      }
      this.#finish(batch, classified, responses, startedAt);
    } catch (error) {
      this.#fail(error);
    }
  }

  #callApp(
    commands: readonly AppliedCommand[],
    first: number,
  ): ReturnType<RaftApp['apply']> | Steps<readonly Uint8Array[]> {
    const { app } = this.#deps;
    try {
      return app.applyInSteps === undefined ? app.apply(commands) : this.#withComparison(app.applyInSteps(commands));
    } catch (error) {
      throw appFailure(first, error);
    }
  }

  *#withComparison(steps: Steps<readonly Uint8Array[]>): Steps<readonly Uint8Array[]> {
    let step = steps.next();
    for (; step.done !== true; step = steps.next()) yield;
    yield* this.#deps.comparison?.prepare(step.value) ?? [];
    return step.value;
  }

  #finish(
    batch: EntryBatch,
    { commands, decisions }: ClassifiedBatch,
    responses: readonly Uint8Array[],
    startedAt: number,
  ): void {
    const milliseconds = this.#deps.clock.now() - startedAt;
    if (responses.length !== commands.length) {
      this.#fail(new Error(`apply returned ${responses.length} responses for ${commands.length} commands`));
      return;
    }
    this.#current = undefined;
    this.#applied = batch.lastIndex;
    this.#time = batch.time(batch.lastIndex);
    // Settle the entire batch first, so that callers see a consistent session table when they are notified.
    const results: (Applied | undefined)[] = [];
    const entry = new EntryCursor(batch);
    let next = 0;
    for (const decision of decisions) {
      const response = decision.type === 'apply' ? responses[next++] : undefined;
      const result = this.#sessions.settle(entry, decision, response);
      results.push(decision.type !== 'apply' || isBytes(response) ? result : badResponse(NO_BYTES));
      entry.index++;
    }
    this.#outcomes.add(this.#deps.app, commands, responses);
    this.#deps.comparison?.applied(batch, commands, responses);
    this.#deps.onApplied(batch.firstIndex, results);
    this.#deps.onBatch(batch, commands.length, milliseconds);
  }

  #fail(error: unknown): void {
    if (this.#stopped) return;
    this.#stopped = true;
    const failure = error instanceof RaftError ? error : new AppFailedError(this.#applied + 1, error);
    this.#deps.onFailed(
      failure instanceof AppFailedError
        ? new AppFailedError(failure.index, failure.cause, this.checksumOf(failure.index))
        : failure,
    );
  }
}

/** Wraps any error of the app. Blames the batch's first command, unless the app has named an entry itself. */
function appFailure(first: number, error: unknown): AppFailedError {
  return error instanceof AppFailedError ? error : new AppFailedError(first, error);
}
