/** For the requests and responses in flight on all connections of a node, at most. */
export const MAX_BUDGET_BYTES = 512 * 1024 * 1024;
/** An account gets this much even if the budget is used up, so that small calls always work. */
const GUARANTEED_BYTES = 64 * 1024;
/** What a buffer costs beside its bytes. */
export const BUFFER_OVERHEAD_BYTES = 256;
/** A view may keep a buffer alive that is this many times as long. */
const MAX_VIEW_RATIO = 5;

/** The memory of one server. Each connection has two accounts with it: for requests, and for responses. */
export class MemoryBudget {
  /** The limit of one account. So the two accounts of a connection leave half of the budget to the others. */
  readonly share: number;
  /** Only accounts change it. */
  free: number;

  constructor(bytes = MAX_BUDGET_BYTES) {
    this.share = bytes / 4;
    this.free = bytes;
  }
}

/** Counts the bytes that one connection holds in one direction. */
export class MemoryAccount {
  readonly #budget: MemoryBudget;
  #bytes = 0;

  constructor(budget: MemoryBudget) {
    this.#budget = budget;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /**
   * Whether the account may grow. It stops at its share, and when it holds as much as is still free: so the largest
   * accounts are refused first. The last addition may exceed the limit, since one response may be larger than a share.
   */
  allows(bytes: number): boolean {
    const { share, free } = this.#budget;
    return this.#bytes + bytes <= GUARANTEED_BYTES || this.#bytes < Math.min(share, free);
  }

  /** @param bytes Negative to release them. */
  add(bytes: number): void {
    const budget = this.#budget;
    // One huge response costs the other connections no more than a share.
    budget.free -= Math.min(this.#bytes + bytes, budget.share) - Math.min(this.#bytes, budget.share);
    this.#bytes += bytes;
  }
}

/** Bytes that can be kept: a short view is copied, since it would keep its whole buffer alive without being counted. */
export function retainable(view: Buffer): Buffer {
  if (view.length * MAX_VIEW_RATIO >= view.buffer.byteLength) return view;
  const copy = Buffer.allocUnsafeSlow(view.length);
  copy.set(view);
  return copy;
}
