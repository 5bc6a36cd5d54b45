import { ProtocolError, type RaftError } from '@lolraft/raft-core';
import { decodeCredit } from './messages.js';

/** More outstanding credit than this indicates a faulty app. */
const MAX_CREDIT = 2 ** 31;

/** Flow control for a stream to an app. */
export class Outflow {
  #credit: number;
  #error: RaftError | undefined;
  #waiting: (() => void) | undefined;

  constructor(window: number) {
    this.#credit = window;
  }

  /** Handles a `credit` frame. @throws {ProtocolError} */
  received(body: Uint8Array): void {
    this.#credit += decodeCredit(body);
    if (this.#credit > MAX_CREDIT) throw new ProtocolError('more credit than the limit allows');
    this.#wake();
  }

  /** Makes pending and later calls of `take` fail. */
  fail(error: RaftError): void {
    this.#error ??= error;
    this.#wake();
  }

  #wake(): void {
    const wake = this.#waiting;
    this.#waiting = undefined;
    wake?.();
  }

  /** Waits for credit, and consumes `bytes` of it. Calls must not overlap. @throws {RaftError} passed to `fail`. */
  async take(bytes: number): Promise<void> {
    while (this.#error === undefined && this.#credit <= 0)
      await new Promise<void>((resolve) => {
        this.#waiting = resolve;
      });
    if (this.#error !== undefined) throw this.#error;
    this.#credit -= bytes;
  }
}
