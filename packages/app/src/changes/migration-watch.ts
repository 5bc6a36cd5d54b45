// Keeps a named migration in memory from doing only a part of its work. The rules:
//
// 1. A migration that creates a promise, a timeout or a microtask fails. Nothing is lost by that, so a logger gets no
//    exception. Ticks and immediates pass, because each write to a stream may schedule one.
// 2. Its state and its tasks can be used only during its steps. Any other use, as by a timer, throws.
// 3. Such a use fails the migration while it is being recorded. Later it is reported, as for a command.
// 4. No getter sees a late change of a row or object that the migration already has. All nodes, also the leader, take
//    their state from the recorded lines, so such a change reaches all of them or none.
import type { AppError } from '@lolraft/raft-core';
import type { Stepwise } from '@lolraft/raft-core/internal';
import type { MigrationContext } from '../declaration.js';
import { handlePromises, lateUse, type LateUseListener } from '../dropped-promises.js';
import { bugError, errorMessage, stackFrames } from '../errors.js';
import { observeCallbacks } from '../machine/late-changes.js';
import type { Runner } from '../machine/runner.js';
import type { FieldValues } from '../state/fields.js';

export type LateReports = Pick<Runner, 'log' | 'lateErrors'>;

const ADVICE = 'do all of its work synchronously, without async functions, then() or timers';
/** The resource types of `node:async_hooks` that rule 1 refuses beside promises. */
const DEFERRED = ['Timeout', 'Microtask'];

/** Runs each step of `work` inside of `around`. */
export function* aroundSteps<T>(work: Stepwise<T>, around: <S>(step: () => S) => S): Stepwise<T> {
  for (;;) {
    const step = around(() => work.next());
    if (step.done === true) return step.value;
    yield;
  }
}

/** Watches one migration. On shards, that has a run for each key. */
export class MigrationWatch implements LateUseListener {
  /** The first late use. */
  lateError: AppError | undefined;
  /** Set once a late use can no longer fail the migration. */
  isRecorded = false;
  readonly #name: string;
  readonly #reports: LateReports | undefined;
  #isRunning = false;
  #hasRejection = false;

  constructor(name: string, reports?: LateReports) {
    this.#name = name;
    this.#reports = reports;
  }

  /** Runs one step of the migration, and enforces rule 1. @throws {AppError} `ASYNC_FUNCTION` */
  step<T>(run: () => T): T {
    const promises: Promise<unknown>[] = [];
    this.#isRunning = true;
    try {
      const created = new Set<string>();
      const observed = (): T => observeCallbacks(run, (type) => created.add(type));
      const result = handlePromises(observed, (error) => this.#onRejected(error), promises);
      if (DEFERRED.some((type) => created.has(type)))
        throw bugError('ASYNC_FUNCTION', `it scheduled a callback: ${ADVICE}`);
      if (promises.length > 0) throw bugError('ASYNC_FUNCTION', `it created a promise: ${ADVICE}`);
      return result;
    } finally {
      this.#isRunning = false;
    }
  }

  /** A migration may create a promise for each row, so only the first error is logged. */
  #onRejected(error: unknown): void {
    if (this.#hasRejection) return;
    this.#hasRejection = true;
    this.#reports?.log(
      `a promise of the migration ${this.#name} has failed: ${errorMessage(error)}${stackFrames(error)}`,
    );
  }

  onLateUse(error: AppError): void {
    if (this.lateError !== undefined) return;
    this.lateError = error;
    if (!this.isRecorded) return;
    this.#reports?.lateErrors.set(this.#name, error);
    this.#reports?.log(`the migration ${this.#name} lacks the changes of a late callback: ${errorMessage(error)}`);
  }

  #refuse(what: string): never {
    throw lateUse(`${what} was used after the migration ${this.#name} had returned`, this);
  }

  /** Rule 2 for the tasks. */
  guard({ tasks }: MigrationContext): MigrationContext {
    const guarded =
      <P extends unknown[], R>(use: (...parameters: P) => R) =>
      (...parameters: P): R =>
        this.#isRunning ? use(...parameters) : this.#refuse('a task');
    function* list(): ReturnType<MigrationContext['tasks'][typeof Symbol.iterator]> {
      for (const task of tasks)
        yield { ...task, rewrite: guarded(task.rewrite.bind(task)), drop: guarded(task.drop.bind(task)) };
    }
    return { tasks: { [Symbol.iterator]: guarded(list) } };
  }

  /**
   * Rule 2 for a state whose function has returned, also for the fields that it has added or has yet to add.
   * @returns an object with its former properties, for lol's own checks.
   */
  revoke(state: FieldValues): FieldValues {
    const former = Object.defineProperties({}, Object.getOwnPropertyDescriptors(state));
    const refuse = (): never => this.#refuse('the state');
    for (const name of Object.keys(state)) Reflect.defineProperty(state, name, { get: refuse, set: refuse });
    // An assignment to a missing property goes to the prototype.
    Reflect.setPrototypeOf(state, new Proxy({}, { set: refuse }));
    return former;
  }
}
