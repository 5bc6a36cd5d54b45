import type { KeyRange, MovedKeys } from '@lolraft/kvs-client';
import type { Position } from '@lolraft/sharding';

/** Which changes of a key range a shard can deliver, from a position on. */
export type ShardCoverage =
  /** All changes after the revision `after`; only up to `gone` if some of the keys have moved away. */
  | { readonly type: 'here'; readonly after: number; readonly gone?: MovedKeys | undefined }
  /** This node has not reached the position yet. */
  | { readonly type: 'later' }
  /** The shard no longer has a record of the position. */
  | { readonly type: 'lost' };

/** The mark of a position is the last revision that was delivered. */
export type CoverageLookup = (keys: KeyRange, position: Position) => ShardCoverage;
