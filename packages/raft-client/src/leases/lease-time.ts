/**
 * The fraction of a lease's TTL that the client leaves unused, to allow for drift between its clock and the leader's.
 */
export const DRIFT_MARGIN = 1 / 50;

/**
 * How long a lease can be relied on, by the client's monotonic clock. The client counts from sending a keep-alive and
 * the leader from receiving it, so the lease expires on the client first.
 */
export class LeaseTime {
  #until: number;

  /** The request sent at `sentAt` was granted `ttl` milliseconds. */
  constructor(sentAt: number, ttl: number) {
    this.#until = endOf(sentAt, ttl);
  }

  /** The expiry time. From then on, nothing may rely on the lease. */
  get until(): number {
    return this.#until;
  }

  extend(sentAt: number, ttl: number): void {
    // Responses may arrive out of order.
    this.#until = Math.max(this.#until, endOf(sentAt, ttl));
  }

  isOver(now: number): boolean {
    return now >= this.#until;
  }
}

function endOf(sentAt: number, ttl: number): number {
  return sentAt + ttl * (1 - DRIFT_MARGIN);
}
