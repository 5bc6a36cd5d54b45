import {
  type Command,
  type KeyRange,
  MAX_RESPONSE_BYTES,
  type Operation,
  PAGE_BYTES,
  REQUEST_OVERHEAD_BYTES,
} from '@lolraft/kvs-client';
import { responseBytes } from '../machine/state/key-value.js';
import { boundsOf, keyBytes } from '../machine/tree/keys.js';
import type { Store } from '../machine/state/store.js';
import { CALL_MS } from '../service/local-store.js';

/** Every key counts as at least this many bytes. This covers its numeric fields, and small puts need no tracking. */
const MIN_ENTRY_BYTES = 8 * 1024;
/** A put with more bytes of key and value is remembered. */
export const SMALL_PUT_BYTES = MIN_ENTRY_BYTES / 2;
/** Recent puts are remembered by a hash of their keys, so their memory is fixed. A collision only raises a bound. */
const BUCKETS = 4_096;
const HASHED_BYTES = 64;
const SAMPLED_KEYS = 32;

function bucketOf(key: Uint8Array): number {
  let hash = key.length;
  for (let at = Math.max(0, key.length - HASHED_BYTES); at < key.length; at++) hash = (hash * 31 + (key[at] ?? 0)) | 0;
  return hash & (BUCKETS - 1);
}

/** The current size of a range in bytes, estimated from evenly spaced sample keys. */
function rangeBytes(range: KeyRange & { readonly limit?: number; readonly keysOnly?: boolean }, store: Store): number {
  const { limit = 0, keysOnly = false } = range;
  const bounds = boundsOf(range);
  const count = Math.min(store.count(bounds), limit > 0 ? limit : Infinity);
  const sampled = Math.min(count, SAMPLED_KEYS);
  if (sampled === 0) return MIN_ENTRY_BYTES;
  const first = store.live.rank(keyBytes(bounds.from));
  let bytes = 0;
  for (let i = 0; i < sampled; i++) {
    const found = store.live.at(first + Math.floor(((i + 0.5) * count) / sampled));
    if (found !== undefined) bytes += responseBytes(found, keysOnly);
  }
  return MIN_ENTRY_BYTES + Math.ceil((bytes * count) / sampled);
}

/**
 * Bounds the memory that a response holds at once, from the sizes of its keys on this node. A connection reserves
 * that before a write runs, because a write cannot be repeated if its response does not fit.
 *
 * A put that is not applied yet can make a key larger. So a key counts as at least the largest put of it that
 * this node was recently asked for. The bound is too low if such a put came through another node, or came later
 * and overtook a write that waited. For a range it is an estimate: its maximum would let a few small writes reserve
 * the whole budget.
 */
export class ResponseBounds {
  readonly #maxEntryBytes: number;
  readonly #now: () => number;
  /** The largest puts of the present period, and of the one before. A period is as long as a write can take. */
  #largest = new Uint32Array(BUCKETS);
  #largestBefore = new Uint32Array(BUCKETS);
  #periodEnd = 0;

  /** @param now Milliseconds. */
  constructor(maxValueBytes: number, now: () => number = () => performance.now()) {
    this.#maxEntryBytes = maxValueBytes + REQUEST_OVERHEAD_BYTES;
    this.#now = now;
  }

  /** @returns bytes; 0 if the response has no keys. */
  of(request: Command | Operation, store: Store): number {
    const operation = request.type === 'guarded' ? request.change : request;
    this.#notePuts(operation);
    return Math.min(this.#bound(operation, store), MAX_RESPONSE_BYTES + MIN_ENTRY_BYTES);
  }

  #notePuts(request: Command | Operation): void {
    if (request.type === 'txn') {
      for (const each of request.success) this.#notePuts(each);
      for (const each of request.failure) this.#notePuts(each);
    } else if (request.type === 'put' && request.key.length + request.value.length > SMALL_PUT_BYTES) {
      this.#advance();
      const bucket = bucketOf(request.key);
      this.#largest[bucket] = Math.max(this.#largest[bucket] ?? 0, request.key.length + request.value.length);
    }
  }

  #advance(): void {
    const now = this.#now();
    if (now < this.#periodEnd) return;
    this.#largestBefore = now < this.#periodEnd + CALL_MS ? this.#largest : new Uint32Array(BUCKETS);
    this.#largest = new Uint32Array(BUCKETS);
    this.#periodEnd = now + CALL_MS;
  }

  #bound(request: Command | Operation, store: Store): number {
    switch (request.type) {
      case 'put':
        return request.prevKv ? this.#entry(request.key, store) : 0;
      case 'deleteRange':
        if (!request.prevKv) return 0;
        return request.rangeEnd.length > 0 ? rangeBytes(request, store) : this.#entry(request.key, store);
      case 'range':
        if (request.countOnly) return 0;
        if (request.rangeEnd.length === 0)
          return request.revision === 0 ? this.#entry(request.key, store) : this.#maxEntryBytes;
        // Pages after the first are sent with backpressure.
        return Math.min(
          this.#maxEntryBytes + PAGE_BYTES,
          request.revision === 0 ? rangeBytes(request, store) : Infinity,
        );
      case 'txn': {
        const sum = (branch: readonly Operation[]): number =>
          branch.reduce((bytes, each) => bytes + this.#bound(each, store), 0);
        return Math.max(sum(request.success), sum(request.failure));
      }
      default:
        return 0;
    }
  }

  #entry(key: Uint8Array, { live }: Pick<Store, 'live'>): number {
    this.#advance();
    const bucket = bucketOf(key);
    const recent = Math.max(this.#largest[bucket] ?? 0, this.#largestBefore[bucket] ?? 0);
    return MIN_ENTRY_BYTES + Math.max(live.get(key)?.size ?? 0, recent);
  }
}
