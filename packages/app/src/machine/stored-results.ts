import { hashEncoded, hashText } from '../state/digest.js';
import { compareStrings } from '../state/keys.js';
import { newTree } from '../state/tree.js';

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

function byExpiry(a: StoredResult, b: StoredResult): number {
  return a.expires - b.expires || compareStrings(a.id, b.id) || compareStrings(a.key, b.key);
}

/** The order and the sizes of the stored results. It is derived from them, and is not replicated. */
export class ResultIndex {
  bytes = 0;
  #byExpiry = newTree<StoredResult, undefined>(byExpiry);
  #bytesByKey = new Map<string, number>();

  clone(): ResultIndex {
    const copy = new ResultIndex();
    copy.bytes = this.bytes;
    copy.#byExpiry = this.#byExpiry.clone();
    copy.#bytesByKey = new Map(this.#bytesByKey);
    return copy;
  }

  /** The result that expires first. */
  get oldest(): StoredResult | undefined {
    return this.#byExpiry.minKey();
  }

  bytesOf(shardKey: string): number {
    return this.#bytesByKey.get(shardKey) ?? 0;
  }

  add(result: StoredResult): void {
    this.#byExpiry.set(result, undefined);
    this.#count(result.key, bytesOf(result));
  }

  delete(result: StoredResult): void {
    this.#byExpiry.delete(result);
    this.#count(result.key, -bytesOf(result));
  }

  #count(key: string, change: number): void {
    const bytes = this.bytesOf(key) + change;
    this.bytes += change;
    if (bytes === 0) this.#bytesByKey.delete(key);
    else this.#bytesByKey.set(key, bytes);
  }
}
