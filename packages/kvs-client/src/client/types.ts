import type { KeyValue } from '../model/key-value.js';
import type { KeyRange } from '../model/requests.js';
import type { RangeResult, StatsResult } from '../model/responses.js';
import type { Watch } from '../watch/watch.js';
import type { Bytes, Range } from './keys.js';

// Public options and results that the client shares with its routing.

/** The keys to watch: one key, or a range. */
export type WatchedKeys = Range | { readonly key: Bytes };

export interface WatchKeysOptions {
  /** The first revision whose changes you want; with shards, only for keys of one shard. Default: from now on. */
  readonly fromRevision?: number;
  /** Include the previous value in each change. */
  readonly prevKv?: boolean;
  /** Only changes of this kind. */
  readonly only?: 'puts' | 'deletions';
  readonly signal?: AbortSignal;
}

/** The keys of a range at one revision, and all their changes since. */
export interface ListedKeys {
  /**
   * 0 if the store has shards. Each shard is then read at its own revision, and its changes start once you have read
   * its keys from `kvs`.
   */
  readonly revision: number;
  /** The keys, in order. As with `KvsClient.range`, they come page by page. */
  readonly kvs: AsyncGenerator<KeyValue, void, undefined>;
  readonly changes: Watch;
}

/** The size of a shard, and of its history. */
export interface ShardStats extends Omit<StatsResult, 'type'> {
  /** The shard's range of keys. */
  readonly range: KeyRange;
  /** The shard's revision. It is comparable only with other revisions of the same keys. */
  readonly revision: number;
}

/** The response of the first shard that overlaps a key range. */
export interface PartResponse {
  readonly index: number;
  readonly revision: number;
  /** Whether the response, and so its revision, comes from one shard of a sharded store. */
  readonly isOfShard: boolean;
  /** The part of the range that is in later shards. */
  readonly rest?: KeyRange | undefined;
  /** The shard's group. Undefined without shards, and for a range without keys. */
  readonly group?: string | undefined;
}

/** A page of a range. */
export interface RangePage extends PartResponse {
  readonly result: RangeResult;
}

/** The stats of the first shard that overlaps a key range. */
export interface PartStats extends PartResponse {
  readonly result: StatsResult;
}
