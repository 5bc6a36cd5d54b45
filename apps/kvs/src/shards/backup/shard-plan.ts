import { firstKeyFrom } from '@lolraft/kvs-client/internal';
import type { KeyRange } from '@lolraft/sharding';
import { keyOfBytes } from '@lolraft/sharding/client';
import { KEY_BYTES } from '../../machine/state/store.js';
import type { Version } from '../../machine/tree/version.js';
import { MAX_BOUNDARY } from '../initial-split-keys.js';

/** A range, with the number and the bytes of its keys. */
export interface PlannedShard {
  readonly range: KeyRange;
  readonly size: number;
  readonly bytes: number;
}

/** Divides the keys of a store into shards, in one pass over them. */
export class ShardPlan {
  /** The split keys that no record has reached, the lowest last. `first` is undefined beyond all byte keys. */
  readonly #ahead: { readonly key: string; readonly first: Uint8Array | undefined }[];
  readonly #partBytes: number;
  readonly #shards: PlannedShard[] = [];
  #open = { from: '', size: 0, bytes: 0 };
  #lastKey: Uint8Array | undefined;
  #passedBytes = 0;
  /** The number of the part that the open shard belongs to, from 1. */
  #part = 1;

  /**
   * @param splitKeys Sorted. Each begins a shard.
   * @param bytes The size of all keys, as the quota counts them.
   * @param parts Further split keys divide the store into this many parts of about equal size.
   */
  constructor(splitKeys: readonly string[], bytes: number, parts: number) {
    this.#ahead = splitKeys.map((key) => ({ key, first: firstKeyFrom(key) })).reverse();
    this.#partBytes = Math.ceil(bytes / parts);
  }

  /** Adds the next record in the order of keys. */
  add(record: Version): void {
    for (let next = this.#ahead.at(-1); next?.first && record.compareKey(next.first) >= 0; next = this.#ahead.at(-1)) {
      this.#splitAt(next.key);
      this.#ahead.pop();
    }
    const key = record.keyBytes;
    if (this.#open.size > 0 && this.#passedBytes >= this.#part * this.#partBytes) this.#beginPart(key);
    this.#open.size++;
    this.#open.bytes += record.size;
    this.#passedBytes += record.size + KEY_BYTES;
    this.#lastKey = key;
  }

  /** The shards, which cover every key once. Call it once, after the last record. */
  finish(): PlannedShard[] {
    for (const { key } of this.#ahead.reverse()) this.#splitAt(key);
    const { from, ...totals } = this.#open;
    return [...this.#shards, { range: { from }, ...totals }];
  }

  /** Begins the next part at this key. Keys that differ only beyond the longest boundary stay together. */
  #beginPart(key: Uint8Array): void {
    const boundary = key.subarray(0, MAX_BOUNDARY);
    if (this.#lastKey === undefined || Buffer.compare(boundary, this.#lastKey) <= 0) return;
    this.#splitAt(keyOfBytes(boundary));
    this.#part++;
  }

  #splitAt(key: string): void {
    const { from, ...totals } = this.#open;
    this.#shards.push({ range: { from, to: key }, ...totals });
    this.#open = { from: key, size: 0, bytes: 0 };
  }
}
