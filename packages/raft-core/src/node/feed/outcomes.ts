// What has become of the commands in the log. Only applying tells that, so a feed cannot read it from the entries.
//
// 1. The runs list every command after `start` that the app has got. A retry that its session has dropped is in no run,
//    like an entry that is no command.
// 2. Nothing is known up to `start`. Forgetting a run moves `start` to its last command, and no further. So the
//    position of that command stays valid, however many other entries are compacted after it.
// 3. The outcomes belong to the state: a snapshot stores them, and an install replaces them.
// 4. Of a refusal they keep no message, which may differ between builds, and may quote data that must be erased.
import type { Outcome } from '../../model/errors.js';
import type { AppliedCommand, RaftApp } from '../../ports/app.js';
import { errorHead } from '../app/app-responses.js';

/** Names an entry. Its log time tells apart clusters that were set up alike, and so have the same id and terms. */
export interface EntryMark {
  readonly index: number;
  readonly term: number;
  readonly time: number;
}

/** The `AppError` with which a `typedApp` has refused a command. */
export interface CommandRefusal {
  readonly appCode: string;
  /** `unknown` if the command may have changed the state anyway. */
  readonly outcome: Outcome;
}

/** Consecutive commands of one term with the same outcome. `index` and `time` are those of the last. */
export interface Run {
  readonly first: number;
  index: number;
  readonly term: number;
  time: number;
  readonly refusal: CommandRefusal | undefined;
}

/** @limit Runs of commands with the same outcome that a replica remembers for feeds. It then forgets the older half. */
const MAX_RUNS = 200_000;

export class Outcomes {
  #start: EntryMark;
  readonly #runs: Run[];

  constructor({ index, term, time }: EntryMark, runs: Run[] = []) {
    this.#start = { index, term, time };
    this.#runs = runs;
  }

  get start(): EntryMark {
    return this.#start;
  }

  get runs(): readonly Readonly<Run>[] {
    return this.#runs;
  }

  /** The last command, or `start`. The state has not changed since. */
  get last(): EntryMark {
    const { index, term, time } = this.#runs.at(-1) ?? this.#start;
    return { index, term, time };
  }

  add(app: RaftApp, commands: readonly AppliedCommand[], responses: readonly Uint8Array[]): void {
    if (app.hasPrivateLog === true) return;
    let run = this.#runs.at(-1);
    for (let i = 0; i < commands.length; i++) {
      const { index, term, time } = commands[i] as AppliedCommand;
      const response = responses[i] as Uint8Array;
      const refusal = app.isRefusal?.(response) === true ? errorHead(response) : undefined;
      if (run?.index === index - 1 && run.term === term && isSame(run.refusal, refusal)) {
        run.index = index;
        run.time = time;
      } else this.#runs.push((run = { first: index, index, term, time, refusal }));
    }
    if (this.#runs.length > MAX_RUNS) this.#forget(MAX_RUNS / 2);
  }

  /** The log has been compacted up to `index`. */
  compacted(index: number): void {
    if ((this.#runs[0]?.index ?? Infinity) <= index) this.#forget(this.#countUpTo(index));
  }

  #forget(count: number): void {
    const { index, term, time } = this.#runs.splice(0, count).at(-1) ?? this.#start;
    this.#start = { index, term, time };
  }

  /** The run of the first command after `index`, which must not be before `start`. */
  runAfter(index: number): Readonly<Run> | undefined {
    return this.#runs[this.#countUpTo(index)];
  }

  /** Copies of the runs with commands after `after`, up to `to`. */
  between(after: number, to: number): Run[] {
    const runs = this.#runs.slice(this.#countUpTo(after), this.#countUpTo(to) + 1);
    return runs.map((run) => ({ ...run }));
  }

  /** The number of runs that end at or before `index`. */
  #countUpTo(index: number): number {
    let [low, high] = [0, this.#runs.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#runs[middle] as Run).index <= index) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

function isSame(a: CommandRefusal | undefined, b: CommandRefusal | undefined): boolean {
  return a?.appCode === b?.appCode && a?.outcome === b?.outcome;
}
