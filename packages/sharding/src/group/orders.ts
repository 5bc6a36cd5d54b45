import { ProtocolError } from '@lolraft/raft-core';
import { decodeFrame, encodeFrame } from '../frame.js';
import type { Key, KeyRange } from '../keys/key-range.js';

/** A range, and how many of the bytes that come with it are its content. */
export interface CopiedRange extends KeyRange {
  readonly length: number;
}

/** A piece of the copy of a range, in the order of keys. */
export interface CopiedPiece {
  readonly ranges: readonly CopiedRange[];
  /** Where the next piece begins. Absent: the round ends with this one. */
  readonly next?: Key | undefined;
  /** Log time of the group that it comes from, in milliseconds. */
  readonly time: number;
}

/**
 * What a group is told about a move, by an entry of its log. Each order may come several times, and late: it has an effect only where it is
 * the next one. `move` is the number of the move in the directory. Numbers grow.
 */
export type Order =
  /** To the source: copying begins. */
  | { readonly type: 'leave'; readonly move: number; readonly range: KeyRange }
  /**
   * To the source: the target has all of the last round. In this one, `round`, what was written since then is copied. With `isLast`, the source
   * serves the range no longer from this entry on.
   */
  | {
      readonly type: 'round';
      readonly move: number;
      readonly round: number;
      readonly isLast: boolean;
      /** The group that the range goes to. */
      readonly to?: string | undefined;
    }
  /** To the source: the move is given up. */
  | { readonly type: 'keep'; readonly move: number }
  /** To the target: the range will come. */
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
  /** To the source after the move, or to the target of one that is given up: a piece of the copy that is left goes. */
  | { readonly type: 'sweep'; readonly move: number }
  /**
   * A recovery begins, unless the group has heard of `move`: only `settle` has an effect from now on. The group stops
   * to hold `drop`, and deletes nothing. With `isForced`, it serves no key until `settle`: its log may lack the end of
   * a move, so its ranges may belong to other groups.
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

/** How a group went on after the loss of its majority. The group keeps it, so that a repeated run can report it. */
export interface RecoveryRecord {
  /** The same for all groups of a recovery, also if that takes several runs. A later recovery has a higher one. */
  readonly id: number;
  /** The host of the replica from which the group went on, and the last entry that was kept. */
  readonly host: string;
  readonly lastIndex: number;
}

/** The cluster version since which there are the orders `halt` and `settle`. */
export const RECOVERY_SINCE = 5;

/** Questions to a group, beside those of the app. */
export type Question =
  | { readonly type: 'standing' }
  /** To the source: the piece of this round that begins at `from`. */
  | {
      readonly type: 'copy';
      readonly move: number;
      readonly round: number;
      readonly from: Key;
      readonly maxBytes: number;
    };

/** How far a group is with its last move: the answer to each order, and to `standing`. */
export interface Standing {
  /** Number of the last move that it has heard of; 0: none. */
  readonly last: number;
  readonly leaving?: LeavingStanding | undefined;
  readonly coming?: ComingStanding | undefined;
  /** Whether a copy is left that has to be swept. */
  readonly isUnswept: boolean;
  /** What it serves, unless `halted.isForced`: then it only claims these ranges. */
  readonly held: readonly KeyRange[];
  /** Only between `halt` and `settle`: the range of the move that it has stopped in, if any. */
  readonly halted?: { readonly range?: KeyRange | undefined; readonly isForced?: true } | undefined;
  /** Of its last recovery, also after that has ended. */
  readonly recovery?: RecoveryRecord | undefined;
}

export interface LeavingStanding {
  readonly round: number;
  readonly isReleased: boolean;
  /** Ranges that were written to in this round; a single key is one. */
  readonly touched: number;
}

export interface ComingStanding {
  readonly round: number;
  /** Where the next piece begins. Absent: the round is complete. */
  readonly next?: Key | undefined;
}

const ORDERS: ReadonlySet<unknown> = new Set<Order['type']>([
  ...(['leave', 'round', 'keep', 'come', 'put', 'fragment', 'take', 'sweep', 'halt', 'settle'] as const),
]);

const QUESTIONS: ReadonlySet<unknown> = new Set<Question['type']>(['standing', 'copy']);

export const encodeOrder = encodeFrame as (order: Order, bytes?: Uint8Array) => Uint8Array;
export const encodeQuestion = encodeFrame as (question: Question) => Uint8Array;

/** Undefined for a command of the app. @throws {ProtocolError} */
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

/** Undefined for a query of the app. @throws {ProtocolError} */
export function decodeQuestion(payload: Uint8Array): Question | undefined {
  const frame = decodeFrame(payload);
  if (frame === undefined) return undefined;
  const question = frame.value as Question;
  if (!QUESTIONS.has(question.type)) throw new ProtocolError('this build does not know this question to a shard');
  return question;
}

/** @throws {ProtocolError} where somebody else has answered. */
export function decodeAnswer<T>(answer: Uint8Array): { readonly value: T; readonly bytes: Uint8Array } {
  const frame = decodeFrame(answer);
  if (frame === undefined)
    throw new ProtocolError('a group answered an order as if it were a command of its app: its app is not sharded');
  return { value: frame.value as T, bytes: frame.bytes };
}
