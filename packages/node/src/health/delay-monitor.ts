import { randomFill } from 'node:crypto';
// Without this import, Bun's `performance` has no `eventLoopUtilization`.
import { performance } from 'node:perf_hooks';
import { MAX_DISK_WAIT } from '@lolraft/raft-client/internal';
import type { RaftHost } from '@lolraft/raft-core';
import type { Check } from './check.js';

/** Milliseconds between two samples. */
const INTERVAL = 250;
/** Milliseconds by which a sample must be late to count as a block of the event loop. */
const MIN_LATENESS = 100;
/** A cause is a problem while its delays in the last `WINDOW` milliseconds add up to `MAX_DELAY`. */
const WINDOW = 10_000;
const MAX_DELAY = 2_000;
/** Milliseconds from which a write is slow, as with the default election timeout. */
const SLOW_WRITE = 500;
/** A write that stays pending during this many samples without a delay waits for its disk. */
const CLEAR_SAMPLES = 4;

const TEXTS = {
  eventLoop:
    'its event loop was blocked within the last 10 seconds, which delays calls, writes and heartbeats: find the ' +
    'long synchronous work in its log or with a profile, and split it or move it to a worker thread. Or the ' +
    'process lacks processor time (docs/process.md)',
  threadPool:
    "the thread pool of its process is full, so the log's writes wait: run fewer hashes, compressions, lookups and " +
    'file operations at a time, or raise UV_THREADPOOL_SIZE (docs/process.md). If the program runs none, check ' +
    'whether a volume hangs',
} as const;

type Cause = keyof typeof TEXTS;

interface Delay {
  readonly cause: Cause;
  readonly endedAt: number;
  readonly milliseconds: number;
}

/**
 * Finds the delays that a node's process causes, and that would look like a slow disk. A late timer shows a blocked
 * event loop. A job that needs no disk, and is still pending at a punctual timer, shows a full thread pool.
 */
export class DelayMonitor implements Disposable {
  /** Each is an error while its cause makes a write hang. `diskProblems` then does not blame the disk. */
  readonly checks = [this.#check('eventLoop'), this.#check('threadPool')];
  readonly #host: RaftHost;
  readonly #timer = setInterval(() => this.#sample(), INTERVAL).unref();
  #delays: readonly Delay[] = [];
  /** The times of the latest samples without a delay. */
  #clearTimes: readonly number[] = [];
  #sampledAt = performance.now();
  #activeTime = performance.eventLoopUtilization().active;
  #isJobPending = false;
  /** Of the oldest pending write. It is read at most once for each sample, because a host may have many groups. */
  #writeBeganAt: number | undefined;

  constructor(host: RaftHost) {
    this.#host = host;
  }

  #sample(): void {
    const now = performance.now();
    const { active } = performance.eventLoopUtilization();
    const isLate = now - this.#sampledAt >= INTERVAL + MIN_LATENESS;
    const delays = this.#delays.filter(({ endedAt }) => now - endedAt < WINDOW);
    // The timer of a suspended process is late too, but its event loop was idle.
    const busy = active - this.#activeTime;
    if (isLate && busy >= MIN_LATENESS) delays.push({ cause: 'eventLoop', endedAt: now, milliseconds: busy });
    else if (!isLate && this.#isJobPending) delays.push({ cause: 'threadPool', endedAt: now, milliseconds: INTERVAL });
    else this.#clearTimes = [...this.#clearTimes, now].slice(-CLEAR_SAMPLES);
    this.#delays = delays;
    this.#sampledAt = now;
    this.#activeTime = active;
    this.#writeBeganAt = undefined;
    if (this.#isJobPending) return;
    this.#isJobPending = true;
    // Only the time of the callback matters.
    randomFill(new Uint8Array(1), () => (this.#isJobPending = false));
  }

  #check(cause: Cause): Check {
    let severity: Check['severity'];
    return {
      name: cause,
      kind: cause,
      get severity() {
        return severity;
      },
      problem: () => {
        severity = this.#severityOf(cause);
        return severity && TEXTS[cause];
      },
    };
  }

  #severityOf(cause: Cause): Check['severity'] {
    const now = performance.now();
    // After a block, a request for the status may come before the timer.
    if (now - this.#sampledAt >= INTERVAL + MIN_LATENESS) {
      this.#sample();
      this.#timer.refresh();
    }
    const delays = this.#delays.filter((delay) => delay.cause === cause);
    const total = sumOf(delays);
    // The jobs of a full pool also make some timers late.
    const isMainCause = 2 * total >= sumOf(this.#delays);
    const waited = isMainCause ? now - (this.#delayedWrite(delays.at(-1)) ?? now) : 0;
    if (waited >= MAX_DISK_WAIT) return 'error';
    return waited >= SLOW_WRITE || total >= MAX_DELAY ? 'warning' : undefined;
  }

  /** When the oldest pending write began, if `delay` explains its wait. */
  #delayedWrite(delay: Delay | undefined): number | undefined {
    const clearSince = this.#clearTimes.at(-CLEAR_SAMPLES) ?? -Infinity;
    if (delay === undefined || delay.endedAt < clearSince) return undefined;
    const now = performance.now();
    this.#writeBeganAt ??= this.#host
      .status()
      .reduce((first, { disk, failure }) => (disk && !failure ? Math.min(first, now - disk.oldest) : first), now);
    return clearSince <= this.#writeBeganAt && this.#writeBeganAt < delay.endedAt ? this.#writeBeganAt : undefined;
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }
}

function sumOf(delays: readonly Delay[]): number {
  return delays.reduce((sum, { milliseconds }) => sum + milliseconds, 0);
}
