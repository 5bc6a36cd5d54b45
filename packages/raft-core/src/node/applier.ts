import type { EntryBatch } from '../model/entry-batch.js';
import { EntryCursor } from '../model/entry-cursor.js';
import { AppFailedError, RaftError, type RaftError as AnyRaftError } from '../model/errors.js';
import type { AppliedCommand, RaftApp, Steps } from '../ports/app.js';
import type { Clock } from '../ports/clock.js';
import type { Applied, SessionTable } from '../sessions/session-table.js';
import { judgeBatch, type JudgedBatch } from './judge-batch.js';
import { SLICE_MS, stepUntil } from './steps.js';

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

export interface ApplierSource {
  readonly app: RaftApp;
  readonly clock: Clock;
  readonly maxApplyBytes: number;
  readonly comparison?: ApplyObserver;
  /** Committed entries from `from` to at most `to`. Synchronous if they are cached, otherwise read from storage. */
  entries(from: number, to: number, maxBytes: number): EntryBatch | Promise<EntryBatch>;
  /** Reports the results of the entries from `firstIndex` on. An entry that cannot have a caller has `undefined`. */
  onApplied(firstIndex: number, ends: readonly (Applied | undefined)[]): void;
  /** Called after each batch, while the app is idle. */
  onBatch(batch: EntryBatch, commands: number, milliseconds: number): void;
  /** Schedules another call of `run`. */
  again(): void;
  onFailed(error: AnyRaftError): void;
}

/** A partly applied batch. */
interface Unfinished {
  readonly steps: Steps<readonly Uint8Array[]>;
  readonly firstCommand: number;
  readonly finish: (responses: readonly Uint8Array[]) => void;
}

/**
 * Applies committed entries to the app in order, one batch at a time. If the app throws, the group stops with the
 * entry's index and the app is not called again.
 */
export class Applier {
  readonly #source: ApplierSource;
  #applied: number;
  #committed: number;
  /** Log time of the entry at `#applied`. */
  #time: number;
  /** The sessions as of `#applied`, except while a batch is being applied. */
  #sessions: SessionTable;
  #busy = false;
  #held = false;
  #replacing = false;
  #atRest: (() => void)[] = [];
  #stopped = false;
  #unfinished: Unfinished | undefined;

  constructor(source: ApplierSource, applied: number, time: number, sessions: SessionTable) {
    this.#source = source;
    this.#sessions = sessions;
    this.#applied = applied;
    this.#time = time;
    this.#committed = applied;
  }

  get app(): RaftApp {
    return this.#source.app;
  }

  get applied(): number {
    return this.#applied;
  }

  get appliedTime(): number {
    return this.#time;
  }

  /** Whether queries must wait, because a batch is in progress or the state is being replaced. */
  get busy(): boolean {
    return this.#busy || this.#replacing;
  }

  get sessions(): SessionTable {
    return this.#sessions;
  }

  get held(): boolean {
    return this.#held;
  }

  /** Pauses applying until `release`. Resolves when the app is idle or the group has stopped. */
  hold(): Promise<void> {
    this.#held = true;
    return this.idle();
  }

  /** Resolves when the batch that is under way has ended, or the group has stopped. */
  idle(): Promise<void> {
    return this.#busy && !this.#stopped
      ? new Promise((resolve) => {
          this.#atRest.push(resolve);
        })
      : Promise.resolve();
  }

  /** Whether the applier is paused with no batch in progress. */
  get isAtRest(): boolean {
    return this.#held && !this.#busy;
  }

  release(): void {
    this.#held = false;
    this.#source.again();
  }

  /** Marks the app's state as invalid until `replaced` is called, if ever. The applier must be paused and idle. */
  replace(): void {
    this.#replacing = true;
  }

  /** Resumes applying after the app's state was replaced with the state at `index`. */
  replaced(index: number, time: number, sessions: SessionTable): void {
    this.#replacing = false;
    this.#sessions = sessions;
    this.#applied = index;
    this.#time = time;
    this.#committed = Math.max(this.#committed, index);
    this.release();
  }

  #tellRest(): void {
    if (this.#busy && !this.#stopped) return;
    for (const resolve of this.#atRest.splice(0)) resolve();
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
    this.#tellRest();
  }

  /** Applies what is committed, as far as it can without waiting. */
  run(): void {
    const source = this.#source;
    const end = source.clock.now() + SLICE_MS;
    this.#goOn(end);
    while (!this.#stopped && !this.busy && !this.#held && this.#applied < this.#committed) {
      if (source.comparison?.blocksApply === true) return;
      const from = this.#applied + 1;
      const batch = source.entries(from, this.#committed, source.maxApplyBytes);
      if (batch instanceof Promise) {
        this.#wait(
          batch,
          (loaded) => {
            this.#apply(loaded, source.clock.now() + SLICE_MS);
          },
          (error) => {
            this.#fail(error);
          },
        );
        return;
      }
      this.#apply(batch, end);
      if (this.#applied < this.#committed && source.clock.now() >= end) {
        source.again();
        return;
      }
    }
  }

  /** Continues the partly applied batch, if any. */
  #goOn(end: number): void {
    const unfinished = this.#unfinished;
    if (unfinished === undefined) return;
    try {
      const responses = this.#step(unfinished, end);
      if (responses === undefined) {
        this.#source.again();
        return;
      }
      this.#rest();
      unfinished.finish(responses);
    } catch (error) {
      this.#rest();
      this.#fail(error);
    }
    this.#tellRest();
  }

  #rest(): void {
    this.#unfinished = undefined;
    this.#busy = false;
  }

  #step({ steps, firstCommand }: Unfinished, end: number): readonly Uint8Array[] | undefined {
    try {
      return stepUntil(steps, this.#source.clock, end);
    } catch (error) {
      throw appFailure(firstCommand, error);
    }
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
        this.#tellRest();
        if (!this.#stopped) this.#source.again();
      },
      (error: unknown) => {
        this.#busy = false;
        this.#tellRest();
        failed(error);
      },
    );
  }

  #apply(entries: EntryBatch, end: number): void {
    const begun = this.#source.clock.now();
    try {
      const batch = this.#source.comparison?.limit(entries) ?? entries;
      // With the checks on receive and load, this ensures that the app gets exactly the proposed bytes (rule 16).
      batch.verify();
      const judged = judgeBatch(this.#sessions, batch);
      const { commands } = judged;
      const [first] = commands;
      const responses = first === undefined ? [] : this.#ask(commands, first.index);
      if ('next' in responses) {
        this.#busy = true;
        this.#unfinished = {
          steps: responses,
          firstCommand: first?.index ?? batch.firstIndex,
          finish: (values) => {
            this.#finish(batch, judged, values, begun);
          },
        };
        this.#goOn(end);
        return;
      }
      if (responses instanceof Promise) {
        this.#wait(
          responses,
          (values) => {
            this.#finish(batch, judged, values, begun);
          },
          (error) => {
            this.#fail(appFailure(first?.index ?? batch.firstIndex, error));
          },
        );
        return;
      }
      this.#finish(batch, judged, responses, begun);
    } catch (error) {
      this.#fail(error);
    }
  }

  #ask(
    commands: readonly AppliedCommand[],
    first: number,
  ): ReturnType<RaftApp['apply']> | Steps<readonly Uint8Array[]> {
    const { app } = this.#source;
    try {
      return app.applyInSteps === undefined ? app.apply(commands) : this.#withComparison(app.applyInSteps(commands));
    } catch (error) {
      throw appFailure(first, error);
    }
  }

  *#withComparison(steps: Steps<readonly Uint8Array[]>): Steps<readonly Uint8Array[]> {
    const responses = yield* { [Symbol.iterator]: () => steps };
    yield* this.#source.comparison?.prepare(responses) ?? [];
    return responses;
  }

  #finish(
    batch: EntryBatch,
    { commands, verdicts }: JudgedBatch,
    responses: readonly Uint8Array[],
    begun: number,
  ): void {
    const milliseconds = this.#source.clock.now() - begun;
    if (responses.length !== commands.length) {
      this.#fail(new Error(`apply returned ${responses.length} responses for ${commands.length} commands`));
      return;
    }
    this.#applied = batch.lastIndex;
    this.#time = batch.time(batch.lastIndex);
    // Settle the entire batch first, so that callers see a consistent session table when they are notified.
    const ends: (Applied | undefined)[] = [];
    const entry = new EntryCursor(batch);
    let next = 0;
    for (const verdict of verdicts) {
      const response = verdict.type === 'apply' ? responses[next++] : undefined;
      ends.push(this.#sessions.settle(entry, verdict, response));
      entry.index++;
    }
    this.#source.comparison?.applied(batch, commands, responses);
    this.#source.onApplied(batch.firstIndex, ends);
    this.#source.onBatch(batch, commands.length, milliseconds);
  }

  #fail(error: unknown): void {
    if (this.#stopped) return;
    this.#stopped = true;
    this.#source.onFailed(error instanceof RaftError ? error : new AppFailedError(this.#applied + 1, error));
  }
}

/** Wraps any error of the app. Blames the batch's first command, unless the app has named an entry itself. */
function appFailure(first: number, error: unknown): AppFailedError {
  return error instanceof AppFailedError ? error : new AppFailedError(first, error);
}
