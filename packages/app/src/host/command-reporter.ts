import { FailedEntries } from '../inspect/failed-entries.js';
import type { CommandListener } from '../machine/evaluate.js';
import type { Tracing } from '../tracing.js';
import type { CallCounts } from '../group/call-counts.js';

/** Reports the commands of one group at the end of each batch, because a database may apply an entry several times. */
export class CommandReporter {
  readonly failures = new FailedEntries();
  readonly #calls: CallCounts;
  readonly #seed: string;
  readonly #tracing: Tracing | undefined;
  /** In the order of the log. */
  #batch: Parameters<CommandListener>[] = [];
  /** A repair replays the log without a restart. */
  #countedIndex = 0;

  /** @param seed that of the entries which this node has written since its start. */
  constructor(calls: CallCounts, seed: string, tracing: Tracing | undefined) {
    this.#calls = calls;
    this.#seed = seed;
    this.#tracing = tracing;
  }

  readonly ran: CommandListener = (kind, name, info, error) => {
    while ((this.#batch.at(-1)?.[2].index ?? -Infinity) >= info.index) this.#batch.pop();
    this.#batch.push([kind, name, info, error]);
  };

  endBatch(): void {
    const batch = this.#batch;
    this.#batch = [];
    for (const [kind, name, { index, now, seed, trace }, error] of batch) {
      this.failures.add(index, error?.appCode);
      if (index <= this.#countedIndex) continue;
      this.#countedIndex = index;
      if (error !== undefined) this.#calls.errors.add(kind, name, error, now);
      if (seed !== this.#seed) continue;
      this.#calls.add(kind, name, error !== undefined);
      // With a log of calls, the span follows its command. Within it, the command could store the span's id.
      if (trace !== undefined) this.#tracing?.span(kind, name, trace, (end) => end(error));
    }
  }
}
