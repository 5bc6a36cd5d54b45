import { setTimeout } from 'node:timers/promises';
import type { DeclaredApp } from '@lolraft/app';
import {
  type DatabaseEvaluation,
  type Environment,
  errorMessage,
  type RecordedTransaction,
} from '@lolraft/app/internal';
import { ClosedError, UnavailableError } from '@lolraft/raft-core';
import type { RecordedCommand } from '../sql/replay.js';
import { SAVEPOINT_ENTRIES, SavepointNeeded, TransactionLost, type Writer } from '../sql/writer.js';
import { type DescriptorWait, waitsForDescriptor } from './descriptor-wait.js';
import type { LockWait } from './lock-wait.js';
import { OPEN_RETRY_INTERVAL } from './open-file.js';
import type { SlowCalls } from './slow-calls.js';
import type { Store } from './store.js';

/** Entries evaluated one by one after a failed commit: enough for the stale entries of one batch, and their retries. */
const ALONE_ENTRIES = 1_000;
/** Each `resume` repeats all commands in flight. Beyond this number, or these milliseconds, a wait is faster. */
const MAX_REPEATED = 32;
const MAX_REPEATED_TIME = 4;

/** What `resume` needs to repeat the statements of a command. */
interface Run {
  readonly recorded: object;
  readonly name: string;
  readonly environment: Environment;
  /** The command's run time in milliseconds. It is 0 for a database in memory, whose test has a virtual clock. */
  readonly time: number;
}

interface EvaluationDeps {
  readonly store: Store;
  readonly lockWait: LockWait;
  readonly slowCalls: SlowCalls;
}

/** Runs the leader's commands in a transaction that is never committed. */
export class Evaluation implements DatabaseEvaluation {
  readonly #deps: EvaluationDeps;
  readonly #descriptorWait: DescriptorWait = {};
  /** The runs of the last evaluation, in order. */
  #runs: Run[] = [];
  /** The writer of the evaluation's transaction, while that is open. */
  #writer: Writer | undefined;
  #isWaiting = false;
  /** The index up to which commands get savepoints. */
  #savepointsUntil = 0;
  /** The index up to which each batch has one command. */
  #aloneUntil = 0;

  constructor(deps: EvaluationDeps) {
    this.#deps = deps;
  }

  get isOpen(): boolean {
    return this.#writer !== undefined;
  }

  /** A violated deferred key makes the rest of its batch stale. Bad calls must not do that to each retry again. */
  failedAtCommit(index: number): void {
    this.#aloneUntil = index + ALONE_ENTRIES;
  }

  /** Opens the transaction, and returns whether that worked. If not, the group is woken once a retry may succeed. */
  tryOpen(): boolean {
    const { store, lockWait } = this.#deps;
    if (this.#isWaiting) return false;
    this.#runs = [];
    try {
      const { writer } = store;
      if (store.migration !== undefined) this.#waitFor(store.migration.ended);
      else if (store.file?.tryBegin() === false)
        this.#waitFor(lockWait.while(() => store.migration === undefined && store.file?.isLocked() === true));
      else this.#writer = writer;
    } catch (error) {
      throw store.fail(error);
    }
    return this.isOpen;
  }

  begin(app: DeclaredApp, _mode: unknown, name: string, environment: Environment): RecordedTransaction {
    const { store, slowCalls } = this.#deps;
    const { index = 0 } = environment;
    const transaction = store.writer.record(app, environment, index > this.#savepointsUntil);
    const startedAt = slowCalls.begin();
    return {
      state: transaction.state,
      recorded: () => {
        const recorded = transaction.recorded();
        const time = store.file === undefined ? 0 : performance.now() - startedAt;
        if (recorded !== undefined) this.#runs.push({ recorded, name, environment, time });
        return recorded;
      },
      hasDrawn: () => transaction.hasDrawn(),
      commit: () => transaction.commit(),
      end: () => {
        try {
          transaction.end();
        } catch (error) {
          this.#endEarly(error, index);
        }
        this.#descriptorWait.openDeadline = undefined;
        slowCalls.end(name, index, startedAt);
        if (index <= this.#aloneUntil) this.end();
      },
    };
  }

  end(): void {
    const writer = this.#writer;
    this.#writer = undefined;
    writer?.rollBack();
  }

  resume(inFlight: readonly object[]): boolean {
    if (inFlight.length > MAX_REPEATED) return false;
    const runs = this.#runs.filter(({ recorded }) => inFlight.includes(recorded));
    const total = runs.reduce((sum, { time }) => sum + time, 0);
    if (runs.length < inFlight.length || total > MAX_REPEATED_TIME || !this.tryOpen()) return false;
    this.#runs = runs;
    for (const { recorded, name, environment } of runs) {
      try {
        if (this.#writer?.replay(recorded as RecordedCommand, name, environment) !== undefined) this.end();
      } catch (error) {
        this.#endEarly(error, environment.index ?? 0);
      }
    }
    return this.isOpen;
  }

  /** Ends the evaluation after an error. Earlier commands are recorded, and later ones wait until those are applied. */
  #endEarly(error: unknown, index: number): void {
    this.end();
    if (error instanceof SavepointNeeded) this.#savepointsUntil = index + SAVEPOINT_ENTRIES;
    if (error instanceof SavepointNeeded || error instanceof TransactionLost) return;
    if (!waitsForDescriptor(this.#descriptorWait, error)) throw this.#deps.store.fail(error);
    this.#waitFor(setTimeout(OPEN_RETRY_INTERVAL));
    throw new UnavailableError(`this node cannot write its database now: ${errorMessage(error)}`, 'not_applied');
  }

  #waitFor(condition: Promise<unknown>): void {
    const { store, lockWait } = this.#deps;
    this.#isWaiting = true;
    condition.then(
      () => {
        this.#isWaiting = false;
        lockWait.host?.retryEvaluation?.();
      },
      (error: unknown) => {
        // A group that has stopped evaluates nothing more.
        if (!(error instanceof ClosedError)) store.fail(error);
      },
    );
  }
}
