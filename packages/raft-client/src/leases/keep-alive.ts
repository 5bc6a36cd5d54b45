import { type Clock, ProtocolError, type Timer } from '@lolraft/raft-core';

/** What `KeepAlive` needs of a lease. */
export interface KeptLease {
  /** Milliseconds that the lease lives after a keep-alive. */
  readonly ttl: number;
  /** Extends the lease to `ttl` milliseconds after `sentAt`. */
  prolong(sentAt: number, ttl: number): void;
  /** Called when the cluster reports that the lease no longer exists. */
  gone(): void;
  /** Called when a keep-alive fails. */
  failed(error: unknown): void;
  /** Checks the clock, and ends the lease if it may have expired. */
  check(): boolean;
}

/** Sends keep-alives to the cluster. */
export interface SignsOfLife<L> {
  /** Resolves with the TTL of each lease in milliseconds, or 0 if the lease no longer exists. */
  send(leases: readonly L[], timeout: number): Promise<readonly number[]>;
  /** The maximum number of leases in one call. */
  readonly most: number;
}

interface Place<L> {
  readonly lease: L;
  /** A third of the lease's TTL. */
  readonly interval: number;
  due: number;
}

const MAX_RETRY_PAUSE = 1_000;

/**
 * Renews each lease of a client after a third of its TTL, batched with the leases that are due soon. A failed
 * keep-alive is retried until the lease ends.
 */
export class KeepAlive<L extends KeptLease> {
  readonly #clock: Clock;
  readonly #signs: SignsOfLife<L>;
  readonly #places = new Map<L, Place<L>>();
  #timer: { readonly at: number; readonly timer: Timer } | undefined;

  constructor(clock: Clock, signs: SignsOfLife<L>) {
    this.#clock = clock;
    this.#signs = signs;
  }

  get size(): number {
    return this.#places.size;
  }

  /** @param sentAt when the lease's first keep-alive was sent. */
  add(lease: L, sentAt: number): void {
    const interval = lease.ttl / 3;
    this.#places.set(lease, { lease, interval, due: sentAt + interval });
    this.#schedule();
  }

  remove(lease: L): void {
    this.#places.delete(lease);
    if (this.#places.size === 0) this.#stop();
  }

  /** Sends the lease's next keep-alive immediately. */
  hurry(lease: L): void {
    const place = this.#places.get(lease);
    if (place === undefined) return;
    place.due = this.#clock.now();
    this.#schedule();
  }

  #stop(): void {
    this.#timer?.timer.cancel();
    this.#timer = undefined;
  }

  #schedule(): void {
    let next = Infinity;
    for (const { due } of this.#places.values()) next = Math.min(next, due);
    if (this.#timer !== undefined && this.#timer.at <= next) return;
    this.#stop();
    if (next === Infinity) return;
    const timer = this.#clock.setTimer(Math.max(0, next - this.#clock.now()), () => {
      this.#timer = undefined;
      this.#fire();
    });
    this.#timer = { at: next, timer };
  }

  #fire(): void {
    // After a process pause this timer may fire before the leases' own timers. Report expired leases first.
    for (const { lease } of [...this.#places.values()]) lease.check();
    const now = this.#clock.now();
    const due = [...this.#places.values()].filter((place) => place.due <= now);
    if (due.length > 0) {
      const soon = [...this.#places.values()].filter((place) => place.due - place.interval / 2 <= now);
      for (let i = 0; i < soon.length; i += this.#signs.most) void this.#round(soon.slice(i, i + this.#signs.most));
    }
    this.#schedule();
  }

  async #round(places: readonly Place<L>[]): Promise<void> {
    const sentAt = this.#clock.now();
    let timeout = Infinity;
    for (const place of places) {
      place.due = sentAt + place.interval;
      timeout = Math.min(timeout, place.interval);
    }
    try {
      const ttls = await this.#signs.send(
        places.map(({ lease }) => lease),
        timeout,
      );
      if (ttls.length !== places.length)
        throw new ProtocolError(`a keep-alive for ${places.length} leases returned ${ttls.length} results`);
      for (const [i, { lease }] of places.entries()) {
        const ttl = ttls[i] ?? 0;
        if (ttl === 0) lease.gone();
        else lease.prolong(sentAt, ttl);
      }
    } catch (error) {
      this.#failed(places, error);
    }
  }

  #failed(places: readonly Place<L>[], error: unknown): void {
    const now = this.#clock.now();
    for (const place of places) {
      place.lease.failed(error);
      place.due = Math.min(place.due, now + Math.min(MAX_RETRY_PAUSE, place.interval / 4));
    }
    this.#schedule();
  }
}
