import { type Clock, systemClock, type Timer } from '@lolraft/raft-core';

/** A system clock that a test can stop. No timeout expires while it is stopped. */
export class StoppableClock implements Clock {
  readonly #clock = systemClock();
  /** Milliseconds by which this clock lags the system clock. */
  #behind = 0;
  #stoppedAt: number | undefined;

  stop(): void {
    this.#stoppedAt ??= this.now();
  }

  resume(): void {
    if (this.#stoppedAt === undefined) return;
    this.#behind = this.#clock.now() - this.#stoppedAt;
    this.#stoppedAt = undefined;
  }

  now(): number {
    return this.#stoppedAt ?? this.#clock.now() - this.#behind;
  }

  random(): number {
    return this.#clock.random();
  }

  /** The timer may fire early by this clock. Its owner then checks `now` and sets it again. */
  setTimer(delay: number, callback: () => void): Timer {
    return this.#clock.setTimer(delay, callback);
  }

  defer(callback: () => void): void {
    this.#clock.defer(callback);
  }
}
