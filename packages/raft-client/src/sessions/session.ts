import type { ClientSessionInfo, WriteRequest } from '@lolraft/raft-core';

const MIN_PRUNE_LENGTH = 1024;

/** A write that holds a sequence number in a session. */
interface SessionCall {
  /** Cuts short the backoff before the next attempt, if any. */
  resume(): void;
}

/**
 * The client's side of a session: tracks the pending sequence numbers. Every attempt reports the oldest of them, so
 * that the cluster can discard earlier responses.
 */
export class Session {
  readonly id: number;
  #limits: Pick<ClientSessionInfo, 'ttl' | 'window'>;
  /** No lower sequence number is pending. */
  #oldest = 1;
  /**
   * The pending writes, oldest first, starting at position `#head`. Not a `Map`: under constant churn its old hash
   * tables keep each other, and their calls, in memory.
   */
  #pending: (SessionCall | undefined)[] = [];
  #head = 0;
  #isUsed = true;
  readonly #onEnd: () => void;

  /** `onEnd` is called after each write that has ended. */
  constructor(info: ClientSessionInfo, onEnd: () => void) {
    this.id = info.session;
    this.#limits = info;
    this.#onEnd = onEnd;
  }

  /** Milliseconds of log time after which an idle session expires. */
  get ttl(): number {
    return this.#limits.ttl;
  }

  /** Adopts the limits that the cluster last reported. */
  set limits(info: Pick<ClientSessionInfo, 'ttl' | 'window'>) {
    this.#limits = info;
  }

  /** Adopts the window that the cluster reported when it refused a write. */
  set window(window: number) {
    this.#limits = { ...this.#limits, window };
  }

  /** Whether another write may begin. */
  get hasCapacity(): boolean {
    return this.#pending.length - this.#head < this.#limits.window;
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
    return this.#oldest + this.#pending.push(call) - 1 - this.#head;
  }

  /** Releases a sequence number. Whatever its outcome, the write is not sent again under that number. */
  end(sequence: number): void {
    this.#pending[sequence - this.#oldest + this.#head] = undefined;
    if (sequence === this.#oldest) {
      while (this.#head < this.#pending.length && this.#pending[this.#head] === undefined) {
        this.#head++;
        this.#oldest++;
      }
      // The cluster accepts the oldest write even when it is short of capacity, and all others wait for it.
      this.#pending[this.#head]?.resume();
      if (this.#head >= MIN_PRUNE_LENGTH && 2 * this.#head >= this.#pending.length) {
        this.#pending = this.#pending.slice(this.#head);
        this.#head = 0;
      }
    }
    this.#onEnd();
  }

  /** Adds the session id, the sequence number and the current window to a write. */
  stamp({ type, group, payload, acknowledge = 'apply' }: WriteRequest, sequence: number): WriteRequest {
    return { type, group, session: this.id, sequence, window: sequence - this.floor, payload, acknowledge };
  }
}
