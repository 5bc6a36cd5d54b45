import { hashEncoded, hashText } from '../state/digest.js';
import { compareStrings } from '../state/keys.js';
import { newTree } from '../state/tree.js';
import { KeySizes } from './key-sizes.js';

/** The outcome of a command with an idempotency key. `Tasks` stores it beside the tasks. It never changes. */
export interface StoredResult {
  readonly kind: 'result';
  /** A hash of the idempotency key. */
  readonly id: string;
  /** On shards: the key of the command. Otherwise empty. */
  readonly key: string;
  /** A hash of the command's name and input. */
  readonly call: number;
  /** See `keyTime`. */
  readonly expires: number;
  /** The code of the error, if the command has failed. */
  readonly error?: string | undefined;
  /** The encoded result. For an error: its message and data as JSON, which may differ between correct replicas. */
  readonly text: string;
}

/** @limit Bytes of an error's message and data that an idempotency key keeps. Beyond, it keeps the message's start. */
export const MAX_STORED_ERROR = 1024;

/** @limit Bytes of the idempotency keys of one shard key: about 1,800 small results. More get `TOO_MANY_KEYS`. */
export const MAX_BYTES_OF_SHARD_KEY = 256 * 1024;

/** An upper bound for the size of a result in a move's piece, excluding `key`, `error` and `text`. */
const HEAD_BYTES = 120;

/** The bytes that a result counts for, which are equal on all replicas. */
function bytesOf({ key, error, text }: StoredResult): number {
  const outcome = error === undefined ? Buffer.byteLength(text) : error.length + MAX_STORED_ERROR;
  return HEAD_BYTES + Buffer.byteLength(JSON.stringify(key)) + outcome;
}

export function hashOfResult({ id, key, call, expires, error, text }: StoredResult): number {
  const head = hashText([id, key, call, expires, error].join());
  return error === undefined ? hashEncoded(text, head) : head;
}

type Position = Pick<StoredResult, 'expires' | 'id' | 'key'>;

function byExpiry(a: Position, b: Position): number {
  return a.expires - b.expires || compareStrings(a.id, b.id) || compareStrings(a.key, b.key);
}

/** The order and the sizes of the stored results. It is derived from them, and is not replicated. */
export class ResultIndex {
  bytes = 0;
  #byExpiry = newTree<Position, StoredResult>(byExpiry);
  #bytesByKey = newTree<string, number>(compareStrings);
  /** The sizes of the results that expire after `time`. Expired ones stay until a command deletes them. */
  #unexpired = { time: -Infinity, bytes: 0, heapBytes: 0 };
  #unexpiredByKey: KeySizes | undefined = new KeySizes(MAX_BYTES_OF_SHARD_KEY);
  #heapBytes = 0;
  readonly #heapBytesOf: (result: StoredResult) => number;

  constructor(heapBytesOf: (result: StoredResult) => number) {
    this.#heapBytesOf = heapBytesOf;
  }

  /** Copies the index in constant time. The copy is for evaluating commands, so it has no `largestShardKey`. */
  clone(): ResultIndex {
    const copy = new ResultIndex(this.#heapBytesOf);
    copy.bytes = this.bytes;
    copy.#byExpiry = this.#byExpiry.clone();
    copy.#bytesByKey = this.#bytesByKey.clone();
    copy.#heapBytes = this.#heapBytes;
    copy.#unexpired = { ...this.#unexpired };
    copy.#unexpiredByKey = undefined;
    return copy;
  }

  /** The result that expires first. */
  get oldest(): StoredResult | undefined {
    return this.#byExpiry.minKey() as StoredResult | undefined;
  }

  bytesOf(shardKey: string): number {
    return this.#bytesByKey.get(shardKey) ?? 0;
  }

  unexpiredAt(time: number): { readonly bytes: number; readonly largestShardKey: number } {
    this.advanceTo(time);
    return { bytes: this.#unexpired.bytes, largestShardKey: this.#unexpiredByKey?.largest ?? 0 };
  }

  expiredAt(time: number): { readonly bytes: number; readonly heapBytes: number } {
    this.advanceTo(time);
    return { bytes: this.bytes - this.#unexpired.bytes, heapBytes: this.#heapBytes - this.#unexpired.heapBytes };
  }

  /** Updates the unexpired sizes. It reads only the results that expire between `time` and that of the last call. */
  advanceTo(time: number): void {
    if (time === this.#unexpired.time) return;
    const unexpired = this.#unexpired;
    const [from, to, sign] = time < unexpired.time ? [time, unexpired.time, 1] : [unexpired.time, time, -1];
    for (const result of this.#byExpiry.values({ expires: from, id: '', key: '' })) {
      if (result.expires > to) break;
      if (result.expires > from) this.#countUnexpired(result, sign);
    }
    unexpired.time = time;
  }

  add(result: StoredResult): void {
    this.#byExpiry.set(result, result);
    this.#count(result, 1);
  }

  delete(result: StoredResult): void {
    this.#byExpiry.delete(result);
    this.#count(result, -1);
  }

  #countUnexpired(result: StoredResult, sign: number): void {
    const change = sign * bytesOf(result);
    this.#unexpired.bytes += change;
    this.#unexpired.heapBytes += sign * this.#heapBytesOf(result);
    if (result.key !== '') this.#unexpiredByKey?.add(result.key, change);
  }

  #count(result: StoredResult, sign: number): void {
    const { key, expires } = result;
    const change = sign * bytesOf(result);
    if (expires > this.#unexpired.time) this.#countUnexpired(result, sign);
    this.#heapBytes += sign * this.#heapBytesOf(result);
    const bytes = this.bytesOf(key) + change;
    this.bytes += change;
    if (bytes === 0) this.#bytesByKey.delete(key);
    else this.#bytesByKey.set(key, bytes);
  }
}
