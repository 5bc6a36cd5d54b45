import type { MaybePromise } from '@lolraft/raft-core';
import type { DeclaredApp } from '../declaration.js';
import type { Request } from '../machine/messages.js';
import type { ReplicatedState } from '../machine/replicated-state.js';
import type { ReadSet } from '../state/read-set.js';
import { storeState } from '../state/stored-state.js';
import type { CallCounts } from './call-counts.js';

export interface QueryOptions {
  /** See `RunningQuery.timeLeft`. */
  readonly timeLeft?: (() => number) | undefined;
  /** For a watch: gets what the query reads. */
  readonly reads?: ReadSet | undefined;
  /** See `QueryCall.lacksIndexes`. */
  readonly lacksIndexes?: boolean;
}

/** Runs and counts the queries that a mode has admitted. */
export class Queries {
  readonly #machine: ReplicatedState;
  readonly #calls: CallCounts;
  readonly #date: () => number;

  /** @param date returns milliseconds since 1970. */
  constructor(machine: ReplicatedState, calls: CallCounts, date: () => number) {
    this.#machine = machine;
    this.#calls = calls;
    this.#date = date;
  }

  /** Returns the encoded result. @throws {RaftError} */
  run(app: DeclaredApp, { name, key }: Request, input: string, options: QueryOptions): MaybePromise<string> {
    const { timeLeft, reads, lacksIndexes } = options;
    const { rules, state, meta, runner } = this.#machine;
    const engine = this.#machine.engineOf(app);
    const stored = rules === undefined && engine === undefined ? storeState(app.state()) : state;
    const now = Math.max(this.#date(), meta.now);
    if (reads !== undefined && rules?.timedQueries.includes(name) === true) reads.now();
    const run = (): MaybePromise<string> =>
      runner.query(app, stored, { name, input, key, now, timeLeft, engine, reads, lacksIndexes });
    return this.#calls.query(name, run, now, reads !== undefined);
  }
}
