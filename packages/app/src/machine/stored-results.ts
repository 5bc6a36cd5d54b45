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

/** Equal on all replicas. */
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
  readonly #unexpired = { time: -Infinity, bytes: 0, byKey: new KeySizes(MAX_BYTES_OF_SHARD_KEY) };

  /** It takes constant time. The copy is for evaluating commands, so it has no `unexpiredAt`. */
  clone(): ResultIndex {
    const copy = new ResultIndex();
    copy.bytes = this.bytes;
    copy.#byExpiry = this.#byExpiry.clone();
    copy.#bytesByKey = this.#bytesByKey.clone();
    copy.#unexpired.time = Infinity;
    return copy;
  }

  /** The result that expires first. */
  get oldest(): StoredResult | undefined {
    return this.#byExpiry.minKey() as StoredResult | undefined;
  }

  bytesOf(shardKey: string): number {
    return this.#bytesByKey.get(shardKey) ?? 0;
  }

  /** It reads only the results that expire between `time` and that of the last call. */
  unexpiredAt(time: number): { readonly bytes: number; readonly largestShardKey: number } {
    const unexpired = this.#unexpired;
    const [from, to, sign] = time < unexpired.time ? [time, unexpired.time, 1] : [unexpired.time, time, -1];
    for (const result of this.#byExpiry.values({ expires: from, id: '', key: '' })) {
      if (result.expires > to) break;
      if (result.expires > from) this.#countUnexpired(result.key, sign * bytesOf(result));
    }
    unexpired.time = time;
    return { bytes: unexpired.bytes, largestShardKey: unexpired.byKey.largest };
  }

  add(result: StoredResult): void {
    this.#byExpiry.set(result, result);
    this.#count(result, bytesOf(result));
  }

  delete(result: StoredResult): void {
    this.#byExpiry.delete(result);
    this.#count(result, -bytesOf(result));
  }

  #countUnexpired(key: string, change: number): void {
    this.#unexpired.bytes += change;
    if (key !== '') this.#unexpired.byKey.add(key, change);
  }

  #count({ key, expires }: StoredResult, change: number): void {
    if (expires > this.#unexpired.time) this.#countUnexpired(key, change);
    const bytes = this.bytesOf(key) + change;
    this.bytes += change;
    if (bytes === 0) this.#bytesByKey.delete(key);
    else this.#bytesByKey.set(key, bytes);
  }
}
