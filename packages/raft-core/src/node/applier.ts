import type { EntryBatch } from '../model/entry-batch.js';
import { EntryCursor } from '../model/entry-cursor.js';
import { AppFailedError, RaftError, type RaftError as AnyRaftError } from '../model/errors.js';
import type { AppliedCommand, RaftApp, Steps } from '../ports/app.js';
import type { Clock } from '../ports/clock.js';
import type { Applied, SessionTable } from '../sessions/session-table.js';
import { judgeBatch, type JudgedBatch } from './judge-batch.js';
import { SLICE_MS, stepUntil } from './steps.js';

/** What the comparison of replicas sees of applying, and how it limits it. */
export interface ApplyObserver {
  /** While true, no batch is begun. The observer wakes the group when that ends. */
  readonly blocksApply: boolean;
  /** The part of a batch to apply at once. */
  limit(batch: EntryBatch): EntryBatch;
  /** Steps that follow those of an app that works in steps, and take long work off `applied`. */
  prepare(responses: readonly Uint8Array[]): Iterable<undefined>;
  /** Called while the app is idle, before any caller has its response. */
  applied(batch: EntryBatch, commands: readonly AppliedCommand[], responses: readonly Uint8Array[]): void;
}

export interface ApplierSource {
  readonly app: RaftApp;
  readonly clock: Clock;
  readonly maxApplyBytes: number;
  readonly comparison?: ApplyObserver;
  /** Committed entries from `from` to at most `to`: at once where they are cached, otherwise from storage. */
  entries(from: number, to: number, maxBytes: number): EntryBatch | Promise<EntryBatch>;
  /** The entries from `firstIndex` on were applied; one of `ends` is undefined where nobody can have asked for its entry. */
  onApplied(firstIndex: number, ends: readonly (Applied | undefined)[]): void;
  /** A batch was applied, and the app's state is at rest. */
  onBatch(batch: EntryBatch, commands: number, milliseconds: number): void;
  /** Applying goes on when `run` is called again. */
  again(): void;
  onFailed(error: AnyRaftError): void;
}

/** A batch that the app is in the middle of. */
interface Unfinished {
  readonly steps: Steps<readonly Uint8Array[]>;
  readonly firstCommand: number;
  readonly finish: (responses: readonly Uint8Array[]) => void;
}

/**
 * Feeds the app: committed entries in order, in batches, one at a time. An app that throws is not asked again: its group
 * stops with the entry's index.
 */
export class Applier {
  readonly #source: ApplierSource;
  #applied: number;
  #committed: number;
  /** Log time of the entry at `#applied`. */
  #time: number;
  /** As of `#applied`, except while a batch is with the app. */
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

  /** Whether the app is in the middle of a batch, or without a state, so that no query may look. */
  get busy(): boolean {
    return this.#busy || this.#replacing;
  }

  get sessions(): SessionTable {
    return this.#sessions;
  }

  get held(): boolean {
    return this.#held;
  }

  /** Applies nothing more until `release`; resolves when the app is at rest, or its group has stopped. */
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

  /** Whether it is held, and nothing is under way. */
  get isAtRest(): boolean {
    return this.#held && !this.#busy;
  }

  release(): void {
    this.#held = false;
    this.#source.again();
  }

  /** The app has no state from here on, until `replaced` or for ever. Only while held and at rest. */
  replace(): void {
    this.#replacing = true;
  }

  /** The app has the state up to `index`, with these sessions, and applying goes on from there. */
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

  /** As last told. */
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

  /** Goes on with the batch that the app is in the middle of, if there is one. */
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
      // Paired with the check at receive and load: what reaches the app is what was proposed (rule 16).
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
    // All of it first: whoever is answered finds the table at rest.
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

/** Whatever an app throws is the app's failure, of whatever class; only the app itself can say at which entry of a batch. */
function appFailure(first: number, error: unknown): AppFailedError {
  return error instanceof AppFailedError ? error : new AppFailedError(first, error);
}
