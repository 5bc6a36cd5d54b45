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

/** Tracks whether a node has applied all entries that were committed when it learned of its current leader. */
export class CatchUp {
  readonly #group: RaftGroup;
  readonly #barrier: Barrier;
  #leadership: string | undefined;
  #isDone = false;
  #abort = new AbortController();
  #timer: NodeJS.Timeout | undefined;

  constructor(group: RaftGroup, barrier: Barrier) {
    this.#group = group;
    this.#barrier = barrier;
    this.checkLeader();
  }

  get isDone(): boolean {
    return this.#isDone;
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
      if (!signal.aborted) this.#isDone = true;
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
