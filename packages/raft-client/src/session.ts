import type { SessionTerms, WriteRequest } from '@lolraft/raft-core';

const TIDY_AT_LEAST = 1024;

/** A write that holds a sequence number in a session. */
interface SessionCall {
  /** Cuts short the backoff before the next attempt, if any. */
  hurry(): void;
}

/**
 * The client's side of a session: tracks the pending sequence numbers. Every attempt reports the oldest of them, so
 * that the cluster can discard earlier responses.
 */
export class Session {
  readonly id: number;
  #terms: Pick<SessionTerms, 'ttl' | 'window'>;
  /** No lower sequence number is pending. */
  #oldest = 1;
  /**
   * The pending writes, oldest first, starting at position `#gone`. Not a `Map`: under constant churn its old hash
   * tables keep each other, and their calls, in memory.
   */
  #open: (SessionCall | undefined)[] = [];
  #gone = 0;
  #isUsed = true;
  readonly #onEnd: () => void;

  /** `onEnd` is called after each write that has ended. */
  constructor(terms: SessionTerms, onEnd: () => void) {
    this.id = terms.session;
    this.#terms = terms;
    this.#onEnd = onEnd;
  }

  /** Milliseconds of log time after which an idle session expires. */
  get ttl(): number {
    return this.#terms.ttl;
  }

  /** Adopts the limits that the cluster last reported. */
  set terms(terms: Pick<SessionTerms, 'ttl' | 'window'>) {
    this.#terms = terms;
  }

  /** Adopts the window that the cluster reported when it refused a write. */
  set window(window: number) {
    this.#terms = { ...this.#terms, window };
  }

  /** Whether another write may begin. */
  get hasRoom(): boolean {
    return this.#open.length - this.#gone < this.#terms.window;
  }

  /** All numbers up to this one are settled. */
  get floor(): number {
    return this.#oldest - 1;
  }

  /** Whether any write began since the last call of this method. */
  takeUsed(): boolean {
    const isUsed = this.#isUsed;
    this.#isUsed = false;
    return isUsed;
  }

  /** @returns the write's sequence number. */
  begin(call: SessionCall): number {
    this.#isUsed = true;
    return this.#oldest + this.#open.push(call) - 1 - this.#gone;
  }

  /** Releases a sequence number. Whatever its outcome, the write is not sent again under that number. */
  end(sequence: number): void {
    this.#open[sequence - this.#oldest + this.#gone] = undefined;
    if (sequence === this.#oldest) {
      while (this.#gone < this.#open.length && this.#open[this.#gone] === undefined) {
        this.#gone++;
        this.#oldest++;
      }
      // The cluster accepts the oldest write even when it is short of capacity, and all others wait for it.
      this.#open[this.#gone]?.hurry();
      if (this.#gone >= TIDY_AT_LEAST && 2 * this.#gone >= this.#open.length) {
        this.#open = this.#open.slice(this.#gone);
        this.#gone = 0;
      }
    }
    this.#onEnd();
  }

  /** Adds the session id, the sequence number and the current window to a write. */
  stamp({ type, group, payload, acknowledge = 'apply' }: WriteRequest, sequence: number): WriteRequest {
    return { type, group, session: this.id, sequence, window: sequence - this.floor, payload, acknowledge };
  }
}
