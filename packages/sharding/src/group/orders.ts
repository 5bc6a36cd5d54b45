import { ProtocolError } from '@lolraft/raft-core';
import { decodeFrame, encodeFrame } from '../frame.js';
import type { Key, KeyRange } from '../keys/key-range.js';

/** A range, and the length of its content within the bytes of a piece. */
export interface CopiedRange extends KeyRange {
  readonly length: number;
}

/** A piece of the copy of a range, in the order of keys. */
export interface CopiedPiece {
  readonly ranges: readonly CopiedRange[];
  /** Where the next piece begins. Absent: the round ends with this one. */
  readonly next?: Key | undefined;
  /** The source group's log time, in milliseconds. */
  readonly time: number;
}

/**
 * A command of a shard move, in a group's log. Orders may be duplicated or delayed: one takes effect only if it is the
 * next in sequence. `move` is the id of the move in the directory, and ids increase.
 */
export type Order =
  /** To the source: copying begins. */
  | { readonly type: 'leave'; readonly move: number; readonly range: KeyRange }
  /**
   * To the source: the target has all of the previous round. Round `round` copies the keys that were written during
   * it. With `isLast`, the source stops serving the range at this entry.
   */
  | {
      readonly type: 'round';
      readonly move: number;
      readonly round: number;
      readonly isLast: boolean;
      /** The group that the range goes to. */
      readonly to?: string | undefined;
    }
  /** To the source: the move is cancelled. */
  | { readonly type: 'keep'; readonly move: number }
  /** To the target: prepare to receive the range. */
  | { readonly type: 'come'; readonly move: number; readonly range: KeyRange }
  /** To the target: a piece of the copy. It begins at `from`. */
  | ({ readonly type: 'put'; readonly move: number; readonly round: number; readonly from: Key } & CopiedPiece)
  /**
   * To the target: bytes of an encoded `put` order that is larger than an entry. The last fragment applies it. `id` is
   * that of one encoding: two senders may have other bytes for the same piece.
   */
  | {
      readonly type: 'fragment';
      readonly move: number;
      readonly id: string;
      readonly offset: number;
      readonly isLast: boolean;
    }
  /** To the target: `round` was the last one, and from this entry on it serves the range. */
  | { readonly type: 'take'; readonly move: number; readonly round: number }
  /** Deletes a piece of the leftover copy: at the source after a move, or at the target of a cancelled one. */
  | { readonly type: 'sweep'; readonly move: number }
  /**
   * Begins a recovery, unless the group has already seen `move`. From now on only `settle` has an effect. The group
   * stops holding `drop`, but deletes nothing. With `isForced`, it serves no key until `settle`: its log may lack the
   * end of a move, so its ranges may belong to other groups.
   */
  | {
      readonly type: 'halt';
      readonly move: number;
      readonly drop: readonly KeyRange[];
      readonly isForced?: true;
      readonly recovery?: RecoveryRecord;
    }
  /**
   * A recovery ends: the group serves `held`, deletes all other keys, and takes part in no move. The bytes, if any, are
   * the app's `commandAfterRestore`.
   */
  | { readonly type: 'settle'; readonly move: number; readonly held: readonly KeyRange[] };

/** How a group was recovered after it lost its majority. The group stores it, so that a repeated run can report it. */
export interface RecoveryRecord {
  /** The id that all groups of a recovery share, also if it takes several runs. A later recovery has a higher id. */
  readonly id: number;
  /** The host of the replica from which the group was recovered, and the last entry that was kept. */
  readonly host: string;
  readonly lastIndex: number;
}

/** Queries that the sharding layer handles itself, without the app. */
export type ShardQuery =
  | { readonly type: 'standing' }
  /** To the source: the piece of this round that begins at `from`. */
  | {
      readonly type: 'copy';
      readonly move: number;
      readonly round: number;
      readonly from: Key;
      readonly maxBytes: number;
    };

/** A shard of a backup that the first group has not handed over yet: see `backup/staged-backup.ts`. */
export interface StagedShard {
  readonly range: KeyRange;
  /** Bytes in the backup. */
  readonly size: number;
}

/** A group's progress in its last move. It is the response to each order, and to the status query. */
export interface MoveStatus {
  /** The id of the last move that the group has seen, or 0. */
  readonly last: number;
  readonly leaving?: OutgoingStatus | undefined;
  readonly coming?: IncomingStatus | undefined;
  /** Whether a copy is left that has to be swept. */
  readonly isUnswept: boolean;
  /** The ranges that the group serves. If `halted.isForced`, it only claims them. */
  readonly held: readonly KeyRange[];
  /** Set only between `halt` and `settle`. `range` is the range of the interrupted move, if any. */
  readonly halted?: { readonly range?: KeyRange | undefined; readonly isForced?: true } | undefined;
  /** @internal The first shard that is staged. The group serves no key while there is one. */
  readonly staged?: StagedShard | undefined;
  /** @internal How many shards of the backup have left. Set only with `staged`. */
  readonly restoreProgress?: { readonly done: number; readonly total: number } | undefined;
  /** The group's last recovery, even after it has ended. */
  readonly recovery?: RecoveryRecord | undefined;
}

export interface OutgoingStatus {
  readonly round: number;
  readonly isReleased: boolean;
  /** The number of ranges that were written to in this round. A single key counts as one. */
  readonly touched: number;
}

export interface IncomingStatus {
  readonly round: number;
  /** Where the next piece begins. Absent: the round is complete. */
  readonly next?: Key | undefined;
}

const ORDERS: ReadonlySet<unknown> = new Set<Order['type']>([
  ...(['leave', 'round', 'keep', 'come', 'put', 'fragment', 'take', 'sweep', 'halt', 'settle'] as const),
]);

const QUERIES: ReadonlySet<unknown> = new Set<ShardQuery['type']>(['standing', 'copy']);

export const encodeOrder = encodeFrame as (order: Order, bytes?: Uint8Array) => Uint8Array;
export const encodeShardQuery = encodeFrame as (query: ShardQuery) => Uint8Array;

/** Decodes an order; undefined for a command of the app. @throws {ProtocolError} */
export function decodeOrder(payload: Uint8Array): { readonly order: Order; readonly bytes: Uint8Array } | undefined {
  const frame = decodeFrame(payload);
  if (frame === undefined) return undefined;
  const order = frame.value as Order;
  // An order that this build does not know must never be skipped: members would differ (rule 20).
  if (!ORDERS.has(order.type) || !Number.isSafeInteger(order.move) || order.move < 1)
    throw new ProtocolError(
      `this build does not know the order ${JSON.stringify(frame.value).slice(0, 100)} to a shard`,
    );
  return { order, bytes: frame.bytes };
}

/** Decodes a query of the sharding layer; undefined for a query of the app. @throws {ProtocolError} */
export function decodeShardQuery(payload: Uint8Array): ShardQuery | undefined {
  const frame = decodeFrame(payload);
  if (frame === undefined) return undefined;
  const query = frame.value as ShardQuery;
  if (!QUERIES.has(query.type)) throw new ProtocolError('this build does not know this query to a shard');
  return query;
}

/** @throws {ProtocolError} if the response does not come from a `ShardApp`. */
export function decodeShardResponse<T>(response: Uint8Array): { readonly value: T; readonly bytes: Uint8Array } {
  const frame = decodeFrame(response);
  if (frame === undefined)
    throw new ProtocolError('a group handled an order as if it were a command of its app: its app is not sharded');
  return { value: frame.value as T, bytes: frame.bytes };
}
