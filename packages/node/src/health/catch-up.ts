import { RaftError, type RaftGroup } from '@lolraft/raft-core';

/**
 * A cheap linearizable read that succeeds in any state of the app. It resolves once this node has applied everything
 * that was committed when the read began.
 */
export type Barrier = (
  group: RaftGroup,
  options: { readonly signal: AbortSignal; readonly timeout: number },
) => Promise<unknown>;

/** The timeout of one read, and the delay after a failed one. */
const READ_TIMEOUT_MS = 5_000;
const RETRY_DELAY_MS = 100;
const COMPARISON_TIMEOUT_MS = 5_000;

/** Tracks whether a node has applied all entries that were committed when it learned of its current leader. */
export class CatchUp {
  readonly #group: RaftGroup;
  readonly #barrier: Barrier;
  #leadership: string | undefined;
  #isDone = false;
  /** Whether the node may run new code, and has not caught up yet. */
  #isRestarted: boolean;
  /** The commands up to `index` must be compared. The wait ends at `until`, because a leader may write no reports. */
  #awaited = { index: 0, until: 0 };
  #abort = new AbortController();
  #timer: NodeJS.Timeout | undefined;

  constructor(group: RaftGroup, barrier: Barrier) {
    this.#group = group;
    this.#barrier = barrier;
    this.#isRestarted = group.status().lastIndex > 0;
    this.checkLeader();
  }

  get isDone(): boolean {
    return this.#isDone;
  }

  /** Whether a follower's first results after a restart or a repair are not compared yet. A deploy waits for that. */
  get awaitsComparison(): boolean {
    return this.#group.firstUnreported <= this.#awaited.index && performance.now() < this.#awaited.until;
  }

  awaitComparison(): void {
    const { role, commitIndex } = this.#group.status();
    if (role !== 'leader') this.#awaited = { index: commitIndex, until: performance.now() + COMPARISON_TIMEOUT_MS };
  }

  /** Call whenever the leader may have changed. */
  checkLeader(): void {
    const { leader, term } = this.#group.status();
    const leadership = leader === undefined ? undefined : `${leader} ${term}`;
    if (leadership === this.#leadership) return;
    this.stop();
    this.#leadership = leadership;
    this.#isDone = false;
    if (leadership === undefined) return;
    this.#abort = new AbortController();
    void this.#runBarrier(this.#abort.signal);
  }

  async #runBarrier(signal: AbortSignal): Promise<void> {
    try {
      await this.#barrier(this.#group, { signal, timeout: READ_TIMEOUT_MS });
      if (signal.aborted) return;
      this.#isDone = true;
      if (this.#isRestarted) this.awaitComparison();
      this.#isRestarted = false;
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
      if (signal.aborted || this.#group.failure !== undefined) return;
      this.#timer = setTimeout(() => {
        void this.#runBarrier(signal);
      }, RETRY_DELAY_MS);
      this.#timer.unref();
    }
  }

  stop(): void {
    this.#abort.abort();
    clearTimeout(this.#timer);
    this.#leadership = undefined;
  }
}
