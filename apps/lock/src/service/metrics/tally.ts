/** Upper bounds of the wait-time buckets, in seconds. The last bucket, which is unbounded, is implicit. */
export const WAIT_SECONDS = [0.001, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 300];

/** A histogram of wait times. */
export class WaitHistogram {
  /** The non-cumulative count of each bucket. There is one more bucket than there are bounds. */
  readonly counts: number[] = new Array<number>(WAIT_SECONDS.length + 1).fill(0);
  sum = 0;

  observe(seconds: number): void {
    const found = WAIT_SECONDS.findIndex((bound) => seconds <= bound);
    const bucket = found < 0 ? WAIT_SECONDS.length : found;
    this.counts[bucket] = (this.counts[bucket] ?? 0) + 1;
    this.sum += seconds;
  }

  get count(): number {
    return this.counts.reduce((total, count) => total + count, 0);
  }
}

/** A node's counters since its service started. */
export class Tally {
  /** Counted as this node applies commands, in any role. */
  grants = 0;
  expiredSessions = 0;
  closedSessions = 0;
  openedSessions = 0;
  /** Keep-alives handled by this node, counted per session and not per request. */
  keepAlives = 0;
  /** The wait times of queued requests that were granted while waiting on this node. */
  readonly waits = new WaitHistogram();
  /** How often a slow watcher received the state instead of events. */
  skippedStates = 0;
}
