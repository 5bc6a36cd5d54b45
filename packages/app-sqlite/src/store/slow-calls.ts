/** Milliseconds from which a call is logged as slow, and between two such lines for one function. */
const SLOW_CALL = 100;
const LOG_INTERVAL = 10_000;
/** Reading the processor time is a system call, so calls within this many milliseconds share one sample. */
const SAMPLE_INTERVAL = 10;

/** Logs the commands and queries that block the node by their own work. */
export class SlowCalls {
  readonly #log: (line: string) => void;
  readonly #loggedAt = new Map<string, number>();
  #sampledAt = -Infinity;
  #usage: NodeJS.CpuUsage | undefined;

  constructor(log: (line: string) => void) {
    this.#log = log;
  }

  /** @returns the `startedAt` for `end`. */
  begin(): number {
    const now = performance.now();
    if (now - this.#sampledAt >= SAMPLE_INTERVAL) {
      this.#sampledAt = now;
      this.#usage = process.cpuUsage();
    }
    return now;
  }

  /** @param index undefined for a query. */
  end(name: string, index: number | undefined, startedAt: number): void {
    const now = performance.now();
    if (now - startedAt < SLOW_CALL || now - (this.#loggedAt.get(name) ?? -Infinity) < LOG_INTERVAL) return;
    const { user, system } = process.cpuUsage(this.#usage);
    // No index helps a process that has waited for a processor.
    if ((user + system) / 1000 < SLOW_CALL / 2) return;
    this.#loggedAt.set(name, now);
    const blocked = `has blocked this node for ${Math.round(now - startedAt)} ms: add an index`;
    this.#log(
      index === undefined
        ? `the query ${name} ${blocked}, or use allInWorker`
        : `the command ${name} at index ${index} ${blocked}, or split its work`,
    );
  }
}
