import type { RaftClient } from '@lolraft/raft-client';
import type { Clock } from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/internal';

/** A node that is silent for this long is probed. A healthy node sends a message every five seconds. */
const SILENCE_MS = 7_000;
/** Timeout of a probe that waits behind a transfer. The client fails it much earlier if the node is silent or stuck. */
const PROBE_MS = 60_000;

/** Aborts a stream if its node is silent and fails a probe, as a suspended process would. */
export class StreamWatchdog {
  readonly #raft: RaftClient;
  readonly #clock: Clock;
  readonly #address: string;
  readonly #controller = new AbortController();
  #receivedAt: number;
  #leaveAt = Infinity;
  #isLost = false;

  constructor(raft: RaftClient, clock: Clock, address: string) {
    this.#raft = raft;
    this.#clock = clock;
    this.#address = address;
    this.#receivedAt = clock.now();
    void this.#watch();
  }

  /** The stream's abort signal. */
  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  /** Whether the watchdog has abandoned the node. */
  get isLost(): boolean {
    return this.#isLost;
  }

  received(): void {
    this.#receivedAt = this.#clock.now();
  }

  /** Abandons the node after this delay, because it cannot serve the stream. Infinity cancels that. */
  leaveAfter(milliseconds: number): void {
    this.#leaveAt = this.#clock.now() + milliseconds;
  }

  /** Probes the node whenever it is silent for too long, until the stream ends. Never rejects. */
  async #watch(): Promise<void> {
    const { signal } = this;
    while (!signal.aborted) {
      const now = this.#clock.now();
      const left = this.#receivedAt + SILENCE_MS - now;
      if (now >= this.#leaveAt) this.#giveUp();
      else if (left > 0) await waitFor(this.#clock, left, signal);
      else if (await this.#probe()) this.received();
      else this.#giveUp();
    }
  }

  async #probe(): Promise<boolean> {
    try {
      await this.#raft.status(this.#address, { timeout: PROBE_MS, signal: this.signal });
      return true;
    } catch {
      return false;
    }
  }

  #giveUp(): void {
    if (this.signal.aborted) return;
    this.#isLost = true;
    this.#controller.abort();
  }

  /** Stops the watchdog and aborts the stream. */
  end(): void {
    this.#controller.abort();
  }
}
