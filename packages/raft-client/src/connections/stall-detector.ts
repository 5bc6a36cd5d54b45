import type { ClientConnection, Clock, Timer } from '@lolraft/raft-core';
import type { Attempt } from '../calls/attempt.js';

/** Milliseconds without a response or a transfer after which an attempt has stalled. */
export const STALL_MS = 3_000;
/** During an upload, a node sends a keep-alive more often than this. Pongs come less often. */
const SAMPLE_MS = 500;
/** Bytes in this many consecutive samples are a transfer. Fewer may be a pong and the response to a probe. */
const TRANSFER_SAMPLES = 3;

/**
 * Finds the attempts of a connection that wait for the node, and not for the network. The network is the cause while
 * bytes keep arriving and no recent request gets a response: then all calls are behind a transfer.
 */
export class StallDetector {
  readonly #connection: ClientConnection;
  readonly #clock: Clock;
  readonly #attempts: () => readonly Attempt[];
  #timer: Timer | undefined;
  #received: number | undefined;
  #samplesWithBytes = 0;
  #lastTransferAt = -Infinity;
  /** When the newest request that has got a response was sent. */
  #respondedUpTo = -Infinity;

  constructor(connection: ClientConnection, clock: Clock, attempts: () => readonly Attempt[]) {
    this.#connection = connection;
    this.#clock = clock;
    this.#attempts = attempts;
  }

  /** Whether the node has responded to any recent request, such as a probe. */
  get isResponsive(): boolean {
    return this.#clock.now() - this.#respondedUpTo < STALL_MS;
  }

  onResponse({ sentAt }: Attempt): void {
    if (sentAt > this.#respondedUpTo) this.#respondedUpTo = sentAt;
  }

  /** Takes samples for as long as an attempt has `onStall`. */
  start(): void {
    if (this.#timer !== undefined) return;
    this.#received = this.#connection.received;
    // Deferred, so that responses that arrived while the event loop was blocked are delivered first.
    this.#timer = this.#clock.setTimer(SAMPLE_MS, () => this.#clock.defer(() => this.#sample()));
  }

  #sample(): void {
    if (this.#timer === undefined) return;
    this.#timer = undefined;
    const now = this.#clock.now();
    const watched = this.#attempts().filter(({ onStall }) => onStall !== undefined);
    const hasBytes = watched.length > 0 && this.#connection.received !== this.#received;
    this.#samplesWithBytes = hasBytes ? this.#samplesWithBytes + 1 : 0;
    const isBacklogged = now - this.#respondedUpTo >= TRANSFER_SAMPLES * SAMPLE_MS;
    if (isBacklogged && this.#samplesWithBytes >= TRANSFER_SAMPLES) this.#lastTransferAt = now;
    if (watched.length > 0) this.start();
    for (const attempt of watched)
      if (now - Math.max(attempt.sentAt, this.#lastTransferAt) >= STALL_MS) attempt.onStall?.();
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }
}
