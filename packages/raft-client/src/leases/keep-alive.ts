import { type Clock, ProtocolError, type Timer } from '@lolraft/raft-core';

/** The lease interface that `KeepAlive` uses. */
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
export interface KeepAliveSender<L> {
  /** Resolves with the TTL of each lease in milliseconds, or 0 if the lease no longer exists. */
  send(leases: readonly L[], timeout: number): Promise<readonly number[]>;
  /** The maximum number of leases in one call. */
  readonly most: number;
}

interface Renewal<L> {
  readonly lease: L;
  /** A third of the lease's TTL. */
  readonly interval: number;
  due: number;
}

const MAX_RETRY_DELAY_MS = 1_000;

/**
 * Renews each lease of a client after a third of its TTL, batched with the leases that are due soon. A failed
 * keep-alive is retried until the lease ends.
 */
export class KeepAlive<L extends KeptLease> {
  readonly #clock: Clock;
  readonly #sender: KeepAliveSender<L>;
  readonly #renewals = new Map<L, Renewal<L>>();
  #timer: { readonly at: number; readonly timer: Timer } | undefined;

  constructor(clock: Clock, sender: KeepAliveSender<L>) {
    this.#clock = clock;
    this.#sender = sender;
  }

  get size(): number {
    return this.#renewals.size;
  }

  /** @param sentAt when the lease's first keep-alive was sent. */
  add(lease: L, sentAt: number): void {
    const interval = lease.ttl / 3;
    this.#renewals.set(lease, { lease, interval, due: sentAt + interval });
    this.#schedule();
  }

  remove(lease: L): void {
    this.#renewals.delete(lease);
    if (this.#renewals.size === 0) this.#stop();
  }

  /** Sends the lease's next keep-alive immediately. */
  hurry(lease: L): void {
    const renewal = this.#renewals.get(lease);
    if (renewal === undefined) return;
    renewal.due = this.#clock.now();
    this.#schedule();
  }

  #stop(): void {
    this.#timer?.timer.cancel();
    this.#timer = undefined;
  }

  #schedule(): void {
    let next = Infinity;
    for (const { due } of this.#renewals.values()) next = Math.min(next, due);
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
    for (const { lease } of [...this.#renewals.values()]) lease.check();
    const now = this.#clock.now();
    const due = [...this.#renewals.values()].filter((renewal) => renewal.due <= now);
    if (due.length > 0) {
      const soon = [...this.#renewals.values()].filter((renewal) => renewal.due - renewal.interval / 2 <= now);
      for (let i = 0; i < soon.length; i += this.#sender.most) void this.#renew(soon.slice(i, i + this.#sender.most));
    }
    this.#schedule();
  }

  async #renew(renewals: readonly Renewal<L>[]): Promise<void> {
    const sentAt = this.#clock.now();
    let timeout = Infinity;
    for (const renewal of renewals) {
      renewal.due = sentAt + renewal.interval;
      timeout = Math.min(timeout, renewal.interval);
    }
    try {
      const ttls = await this.#sender.send(
        renewals.map(({ lease }) => lease),
        timeout,
      );
      if (ttls.length !== renewals.length)
        throw new ProtocolError(`a keep-alive for ${renewals.length} leases returned ${ttls.length} results`);
      for (const [i, { lease }] of renewals.entries()) {
        const ttl = ttls[i] ?? 0;
        if (ttl === 0) lease.gone();
        else lease.prolong(sentAt, ttl);
      }
    } catch (error) {
      this.#failed(renewals, error);
    }
  }

  #failed(renewals: readonly Renewal<L>[], error: unknown): void {
    const now = this.#clock.now();
    for (const renewal of renewals) {
      renewal.lease.failed(error);
      renewal.due = Math.min(renewal.due, now + Math.min(MAX_RETRY_DELAY_MS, renewal.interval / 4));
    }
    this.#schedule();
  }
}
