import { setTimeout } from 'node:timers/promises';

/** Milliseconds between a response and the next call. */
const INTERVAL = 5;

/** Times of `performance.now`. */
export interface TimedCall {
  readonly start: number;
  readonly end: number;
}

export interface Pause {
  /** The longest wait of a command, and of a query, in milliseconds. */
  readonly commands: number;
  readonly queries: number;
  /** The queries that began and ended during the longest wait of a command. */
  readonly served: number;
}

/** Makes one call after another, until it is stopped. */
export class Probe {
  readonly calls: TimedCall[] = [];
  readonly #ended: Promise<PromiseSettledResult<void>[]>;
  #isStopped = false;

  constructor(call: () => Promise<unknown>) {
    this.#ended = Promise.allSettled([this.#run(call)]);
  }

  async #run(call: () => Promise<unknown>): Promise<void> {
    while (!this.#isStopped) {
      const start = performance.now();
      await call();
      this.calls.push({ start, end: performance.now() });
      await setTimeout(INTERVAL);
    }
  }

  /** Waits for the outstanding call. @throws the error of a call. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    const [result] = await this.#ended;
    if (result?.status === 'rejected') throw result.reason;
  }
}

export function pauseOf(commands: readonly TimedCall[], queries: readonly TimedCall[]): Pause {
  const [command, query] = [longestOf(commands), longestOf(queries)];
  return {
    commands: durationOf(command),
    queries: durationOf(query),
    served: queries.filter(({ start, end }) => start >= command.start && end <= command.end).length,
  };
}

function durationOf({ start, end }: TimedCall): number {
  return end - start;
}

function longestOf(calls: readonly TimedCall[]): TimedCall {
  return calls.reduce((longest, call) => (durationOf(call) > durationOf(longest) ? call : longest));
}
