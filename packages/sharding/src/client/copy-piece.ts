import { RaftError } from '@lolraft/raft-core';
import { encodeOrder, type Order, type MoveStatus } from '../group/orders.js';
import type { Key } from '../keys/key-range.js';
import type { GroupOrders } from './group-orders.js';

/** The approximate size of a piece. A single key may exceed it. */
const PIECE_BYTES = 256 * 1024;
/** If a fragment of this size is refused, an entry cannot hold any order. */
const MIN_FRAGMENT_BYTES = 256;

export interface PieceRequest {
  readonly source: string;
  readonly target: string;
  readonly move: number;
  readonly round: number;
  readonly from: Key;
}

type Orders = Pick<GroupOrders, 'give' | 'copy'>;

/**
 * Copies the next piece of a move, in entries that the target accepts. Only the target knows its size limit. So a
 * rejected piece is made smaller, and a single key that is too large is sent in fragments.
 * @returns the target's move status, or undefined if the source is in another round.
 * @throws {RaftError}
 */
export async function copyPiece(
  orders: Orders,
  { source, target, ...position }: PieceRequest,
): Promise<MoveStatus | undefined> {
  let refusedBytes = Infinity;
  for (let maxBytes = PIECE_BYTES; ; ) {
    const fetched = await orders.copy(source, { ...position, maxBytes });
    if (fetched === undefined) return undefined;
    const put: Order = { type: 'put', ...position, ...fetched.piece };
    try {
      return await orders.give(target, put, fetched.bytes);
    } catch (error) {
      if (!isTooLarge(error)) throw error;
    }
    const encoded = encodeOrder(put, fetched.bytes);
    if (maxBytes === 1) return sendFragments(orders, target, position.move, encoded);
    // If halving gains nothing, the piece has a large key, which must not be fetched again and again.
    maxBytes = encoded.length < refusedBytes ? Math.ceil(Math.min(maxBytes, encoded.length) / 2) : 1;
    refusedBytes = encoded.length;
  }
}

async function sendFragments(orders: Orders, target: string, move: number, put: Uint8Array): Promise<MoveStatus> {
  const id = crypto.randomUUID();
  let size = Math.min(PIECE_BYTES, put.length);
  for (let offset = 0; ; ) {
    const bytes = put.subarray(offset, offset + size);
    const isLast = offset + bytes.length === put.length;
    try {
      const status = await orders.give(target, { type: 'fragment', move, id, offset, isLast }, bytes);
      if (isLast) return status;
      offset += bytes.length;
    } catch (error) {
      if (!isTooLarge(error) || size <= MIN_FRAGMENT_BYTES) throw error;
      size = Math.ceil(size / 2);
    }
  }
}

export function isTooLarge(error: unknown): boolean {
  return error instanceof RaftError && error.code === 'ENTRY_TOO_LARGE';
}
