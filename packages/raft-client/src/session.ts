import type { SessionTerms, WriteRequest } from '@lolraft/raft-core';

const TIDY_AT_LEAST = 1024;

/** A write that has a place in a session. */
interface SessionCall {
  /** Ends a pause before its next attempt, if it is in one. */
  hurry(): void;
}

/**
 * One session with the cluster, as its client keeps count of it: which sequence numbers are under way. The oldest of them tells the
 * cluster what it may forget, so each attempt tells it anew.
 */
export class Session {
  readonly id: number;
  #terms: Pick<SessionTerms, 'ttl' | 'window'>;
  /** No number below it is under way. */
  #oldest = 1;
  /**
   * Those under way, from the oldest on, behind `#gone` places that are not used any more. Not a `Map`, whose old tables keep each other in
   * memory, with their calls, if entries come and go all the time.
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

  /** Milliseconds of log time that it lasts in silence. */
  get ttl(): number {
    return this.#terms.ttl;
  }

  /** As the cluster said last. */
  set terms(terms: Pick<SessionTerms, 'ttl' | 'window'>) {
    this.#terms = terms;
  }

  /** The cluster has refused a write because of its window, which is another one by now. */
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

  /** Whether any write began since this was asked last. */
  takeUsed(): boolean {
    const isUsed = this.#isUsed;
    this.#isUsed = false;
    return isUsed;
  }

  /** @returns the number of the write. */
  begin(call: SessionCall): number {
    this.#isUsed = true;
    return this.#oldest + this.#open.push(call) - 1 - this.#gone;
  }

  /** Whatever became of it, its writer does not ask again. */
  end(sequence: number): void {
    this.#open[sequence - this.#oldest + this.#gone] = undefined;
    if (sequence === this.#oldest) {
      while (this.#gone < this.#open.length && this.#open[this.#gone] === undefined) {
        this.#gone++;
        this.#oldest++;
      }
      // The cluster takes the oldest one however crowded it is, and all others wait for it.
      this.#open[this.#gone]?.hurry();
      if (this.#gone >= TIDY_AT_LEAST && 2 * this.#gone >= this.#open.length) {
        this.#open = this.#open.slice(this.#gone);
        this.#gone = 0;
      }
    }
    this.#onEnd();
  }

  /** The write as it is sent now. */
  stamp({ type, group, payload, acknowledge = 'apply' }: WriteRequest, sequence: number): WriteRequest {
    return { type, group, session: this.id, sequence, window: sequence - this.floor, payload, acknowledge };
  }
}
