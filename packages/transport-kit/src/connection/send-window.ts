import type { Channel } from './channel.js';

/** The window in bytes while the rate is unknown. A link of 1 Mbit/s carries it in half an election timeout. */
const INITIAL_BYTES = 64 * 1024;
const MIN_BYTES = 16 * 1024;
/** Milliseconds that a heartbeat may wait in the buffers of the path. On a longer link, it is one round trip. */
const QUEUE_DELAY = 200;
/** A shaped link lets a short burst pass at full speed, so the window is at most this many times a sample. */
const MAX_GROWTH = 5;
/** Milliseconds for which a measured rate is trusted. The link may be congested by the next transfer. */
const SAMPLE_LIFETIME = 2_000;
/** Milliseconds without any pong after which there is no limit. */
const FIRST_PONG_TIMEOUT = 2_000;
/** Fewer than `MAX_GROWTH`, so that the window also grows if it is never full. That makes pings rare. */
const PINGS_PER_WINDOW = 4;

/** Bytes that were written before a ping. Its pong acknowledges them. */
interface Span {
  readonly bytes: number;
  readonly firstSentAt: number;
  readonly pingedAt: number;
  /** All unacknowledged bytes at the ping, and the milliseconds over which they were written. */
  readonly inFlight: number;
  readonly sendTime: number;
  readonly isAcknowledged: () => boolean;
}

/**
 * Limits the unacknowledged bytes of entries and snapshots to what the link carries in a round trip and `QUEUE_DELAY`.
 * A heartbeat overtakes the queue of this process, but not the buffers of the kernel and the network, which take
 * megabytes.
 */
export class SendWindow {
  readonly #challenge: () => () => boolean;
  readonly #now: () => number;
  readonly #spans: Span[] = [];
  /** The recent results, each smaller and newer than the one before. The first is the window. */
  #samples: { readonly bytes: number; readonly at: number }[] = [];
  /** The round trip without a queue of this connection, in milliseconds. */
  #baseDelay = Infinity;
  #inFlight = 0;
  /** Bytes since the last ping, and when the first of them was written. */
  #unpinged = 0;
  #unpingedAt: number;

  /** @param now a monotonic clock, in milliseconds. */
  constructor(challenge: NonNullable<Channel['challenge']>, now = (): number => performance.now()) {
    this.#challenge = challenge;
    this.#now = now;
    this.#ping((this.#unpingedAt = now()));
  }

  get #size(): number {
    return this.#samples[0]?.bytes ?? INITIAL_BYTES;
  }

  /** A proxy that drops pings must not stop replication. */
  get #lacksPongs(): boolean {
    return this.#baseDelay === Infinity && this.#now() - (this.#spans[0] as Span).pingedAt > FIRST_PONG_TIMEOUT;
  }

  /**
   * The most bytes that the next frame may have; 0 until a pong frees some.
   * @param queued The bytes that wait. If all fit, none is split, because the receiver would have to copy its pieces.
   */
  capacity(queued: number): number {
    if (this.#lacksPongs) return Infinity;
    const now = this.#now();
    while (now - (this.#samples[0]?.at ?? now) > SAMPLE_LIFETIME) this.#samples.shift();
    if (this.#unpinged > 0 && now - this.#unpingedAt > QUEUE_DELAY) this.#endSlowSpan(now);
    if (this.#inFlight + queued <= this.#size) return Infinity;
    if (this.#inFlight < this.#size) return Math.floor(this.#size / PINGS_PER_WINDOW);
    if (this.#unpinged > 0) this.#ping(now);
    return 0;
  }

  /** Call it after the frame was written. */
  onSent(bytes: number): void {
    if (this.#lacksPongs) return;
    if (this.#unpinged === 0) this.#unpingedAt = this.#now();
    this.#unpinged += bytes;
    this.#inFlight += bytes;
    if (this.#unpinged >= Math.floor(this.#size / PINGS_PER_WINDOW)) this.#ping(this.#now());
  }

  /** A few bytes fill no queue, and need no ping. Their age would lower the measured rate of the next transfer. */
  #endSlowSpan(now: number): void {
    if (this.#unpinged >= MIN_BYTES) this.#ping(now);
    this.#inFlight -= this.#unpinged;
    this.#unpinged = 0;
  }

  #ping(now: number): void {
    this.#spans.push({
      bytes: this.#unpinged,
      firstSentAt: this.#unpingedAt,
      pingedAt: now,
      inFlight: this.#inFlight,
      sendTime: now - (this.#spans[0]?.firstSentAt ?? this.#unpingedAt),
      isAcknowledged: this.#challenge(),
    });
    this.#unpinged = 0;
  }

  onPong(): void {
    for (let span = this.#spans[0]; span?.isAcknowledged() === true; span = this.#spans[0]) {
      this.#spans.shift();
      this.#inFlight -= span.bytes;
      this.#measure(span, this.#now());
    }
  }

  get #targetDelay(): number {
    return this.#baseDelay + Math.max(QUEUE_DELAY, this.#baseDelay);
  }

  #measure({ pingedAt, inFlight, sendTime }: Span, now: number): void {
    const delay = now - pingedAt;
    // A delay that remains with the smallest window has another cause: a new route, other traffic, or a busy peer.
    const isSmallest = this.#size === MIN_BYTES && inFlight <= MIN_BYTES + MIN_BYTES / PINGS_PER_WINDOW;
    if (delay < this.#baseDelay || (delay > this.#targetDelay && isSmallest)) this.#baseDelay = delay;
    const isCongested = delay > this.#targetDelay;
    const measured = inFlight * Math.min(MAX_GROWTH, this.#targetDelay / Math.max(delay, sendTime));
    // Without a queue, a low rate only shows that there was little to send.
    const bytes = Math.max(measured, isCongested ? MIN_BYTES : Math.min(this.#size, INITIAL_BYTES));
    this.#samples = isCongested ? [] : this.#samples.filter((sample) => sample.bytes > bytes);
    this.#samples.push({ bytes, at: now });
  }
}
