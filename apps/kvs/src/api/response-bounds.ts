import {
  type Command,
  MAX_RESPONSE_BYTES,
  type Operation,
  PAGE_BYTES,
  REQUEST_OVERHEAD_BYTES,
} from '@lolraft/kvs-client';
import type { Store } from '../state/store.js';
import { CALL_MS } from './store-calls.js';

/** Every key counts as at least so large. This covers its numbers, and small puts need not be remembered. */
const MIN_ENTRY_BYTES = 8 * 1024;
/** Recent puts are remembered by a hash of their keys, so their memory is fixed. A collision only raises a bound. */
const BUCKETS = 4_096;
const HASHED_BYTES = 64;

function bucketOf(key: Uint8Array): number {
  let hash = key.length;
  for (let at = Math.max(0, key.length - HASHED_BYTES); at < key.length; at++) hash = (hash * 31 + (key[at] ?? 0)) | 0;
  return hash & (BUCKETS - 1);
}

/**
 * Says how much the response to a request can hold at once, by what its keys have on this node. A connection reserves
 * that before a write runs, because a write cannot be repeated if its response does not fit.
 *
 * A put that is not applied yet can make a key larger. So a key counts as at least the largest put of it that
 * this node was recently asked for. The bound is too low if such a put came through another node, or came later
 * and overtook a write that waited.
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
  of(request: Command | Operation, store: Pick<Store, 'live'>): number {
    const operation = request.type === 'guarded' ? request.change : request;
    this.#notePuts(operation);
    return Math.min(this.#bound(operation, store), MAX_RESPONSE_BYTES + MIN_ENTRY_BYTES);
  }

  #notePuts(request: Command | Operation): void {
    if (request.type === 'txn') {
      for (const each of request.success) this.#notePuts(each);
      for (const each of request.failure) this.#notePuts(each);
    } else if (request.type === 'put' && request.key.length + request.value.length > MIN_ENTRY_BYTES / 2) {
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

  #bound(request: Command | Operation, store: Pick<Store, 'live'>): number {
    switch (request.type) {
      case 'put':
        return request.prevKv ? this.#entry(request.key, store) : 0;
      case 'deleteRange':
        if (!request.prevKv) return 0;
        return request.rangeEnd.length > 0 ? Infinity : this.#entry(request.key, store);
      case 'range':
        if (request.countOnly) return 0;
        // What is beyond the first page is sent with backpressure.
        if (request.rangeEnd.length > 0) return this.#maxEntryBytes + PAGE_BYTES;
        return request.revision === 0 ? this.#entry(request.key, store) : this.#maxEntryBytes;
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
