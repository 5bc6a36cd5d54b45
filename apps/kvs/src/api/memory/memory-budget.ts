/** For the requests and responses in flight on all connections of a node, at most. */
export const MAX_BUDGET_BYTES = 512 * 1024 * 1024;
/**
 * @limit Bytes that a connection may hold in each direction even if the memory for clients is used up, so that small
 * calls work. Calls that a follower forwards share one connection, so they can be `OVERLOADED`.
 */
const GUARANTEED_BYTES = 64 * 1024;
/** The memory that a buffer uses in addition to its contents, in bytes. */
export const BUFFER_OVERHEAD_BYTES = 256;
/**
 * @limit Milliseconds for which a caller may read nothing of a long response, which holds memory. Then its call fails.
 * Over HTTP/1, a client must read about 100 kB/s.
 */
export const STALL_MS = 30_000;
/** A view may keep a buffer alive that is this many times as long. */
const MAX_VIEW_RATIO = 5;

/**
 * The fraction of the budget that each kind of account leaves free for the kinds listed after it. This way, unread
 * responses cannot block requests, and clients of etcd's port cannot block the writes that other members forward.
 */
const LEFT_FREE = { responses: 1 / 4, requests: 1 / 8, nativeRequests: 0 } as const;
/** The budget is short if less than this fraction of it is available for responses. */
const SHORTAGE_FRACTION = 1 / 16;
/**
 * @limit Milliseconds in which the largest connections must release an eighth of their memory while the memory for
 * clients is short. Otherwise they are closed, or lose their unfinished requests. Open watches do not count.
 */
export const DRAIN_MS = 5_000;
const DRAIN_FRACTION = 1 / 8;
/** Closing a connection that holds less than this fraction of a share would hardly help. */
const MIN_EVICTION_FRACTION = 1 / 64;

/** The memory of one server. Each connection has accounts with it: for requests, and for responses. */
export class MemoryBudget {
  readonly bytes: number;
  /** The limit of one account. So the two accounts of a connection leave half of the budget to the others. */
  readonly share: number;
  /** The unused budget, in bytes. Only accounts change it. */
  free: number;
  /** The accounts above the guarantee that can be evicted. Only accounts change it. */
  readonly holders = new Set<MemoryAccount>();
  #isChecking = false;

  constructor(bytes = MAX_BUDGET_BYTES) {
    this.bytes = bytes;
    this.share = bytes / 4;
    this.free = bytes;
  }

  /** Positive if the budget is short. */
  get #missingBytes(): number {
    return this.bytes * (LEFT_FREE.responses + SHORTAGE_FRACTION) - this.free;
  }

  /** Called after an account has grown. If the budget stays short, stalled connections are closed. */
  check(): void {
    if (this.#isChecking || this.#missingBytes <= 0) return;
    this.#isChecking = true;
    const goals = new Map(
      Array.from(this.holders, (each) => [each, each.released + each.evictableBytes() * DRAIN_FRACTION]),
    );
    setTimeout(() => {
      this.#isChecking = false;
      this.#evict([...goals].flatMap(([each, goal]) => (this.holders.has(each) && each.released < goal ? each : [])));
      this.check();
    }, DRAIN_MS).unref();
  }

  /** The largest first, until there is half a share to spare. */
  #evict(stalled: MemoryAccount[]): void {
    let missing = this.#missingBytes;
    if (missing <= 0) return;
    missing += this.share / 2;
    const sized = stalled.map((account) => ({ account, bytes: account.evictableBytes() }));
    for (const { account, bytes } of sized.sort((a, b) => b.bytes - a.bytes)) {
      if (missing <= 0 || bytes < this.share * MIN_EVICTION_FRACTION) return;
      missing -= bytes;
      account.evict?.();
    }
  }
}

/** Counts the bytes that one connection holds in one direction. */
export class MemoryAccount {
  /** Aborts the client's unread responses or unfinished requests. */
  readonly evict: (() => void) | undefined;
  /** The number of bytes that `evict` would release. */
  readonly evictableBytes: () => number;
  readonly #budget: MemoryBudget;
  readonly #leftFree: number;
  #bytes = 0;
  #released = 0;

  /** @param evictableBytes Default: all bytes of the account. */
  constructor(budget: MemoryBudget, kind: keyof typeof LEFT_FREE, evict?: () => void, evictableBytes?: () => number) {
    this.#budget = budget;
    this.#leftFree = budget.bytes * LEFT_FREE[kind];
    this.evict = evict;
    this.evictableBytes = evictableBytes ?? (() => this.#bytes);
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** All bytes that were released so far. */
  get released(): number {
    return this.#released;
  }

  /** The remaining budget for accounts of this kind, in bytes. */
  get free(): number {
    return this.#budget.free - this.#leftFree;
  }

  /**
   * Whether the account may grow. It stops at its share, and when it holds as much as is still free: so the largest
   * accounts are refused first. The last addition may exceed the limit, since one response may be larger than a share.
   */
  allows(bytes: number): boolean {
    return this.#bytes + bytes <= GUARANTEED_BYTES || this.#bytes < Math.min(this.#budget.share, this.free);
  }

  /** @param bytes Negative to release them. */
  add(bytes: number): void {
    const budget = this.#budget;
    const before = this.#bytes;
    const after = before + bytes;
    // One huge response costs the other connections no more than a share.
    budget.free -= Math.min(after, budget.share) - Math.min(before, budget.share);
    this.#bytes = after;
    if (bytes < 0) this.#released -= bytes;
    if (after <= GUARANTEED_BYTES) {
      if (before > GUARANTEED_BYTES) budget.holders.delete(this);
      return;
    }
    if (this.evict !== undefined) budget.holders.add(this);
    budget.check();
  }
}

/** Bytes that can be kept: a short view is copied, since it would keep its whole buffer alive without being counted. */
export function retainable(view: Buffer): Buffer {
  if (view.length * MAX_VIEW_RATIO >= view.buffer.byteLength) return view;
  const copy = Buffer.allocUnsafeSlow(view.length);
  copy.set(view);
  return copy;
}
