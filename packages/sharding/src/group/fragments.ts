import type { Order } from './orders.js';

export type FragmentOrder = Extract<Order, { type: 'fragment' }>;

/** The first fragments of a `put` order, as a snapshot keeps them. */
export interface Fragments {
  readonly id: string;
  /** Bytes of all chunks together. */
  readonly length: number;
  /** The bytes of each fragment, in base64. */
  readonly chunks: readonly string[];
}

/** Appends a fragment. Returns undefined if it neither begins an order nor continues the current one. */
export function withFragment(
  present: Fragments | undefined,
  { id, offset }: FragmentOrder,
  bytes: Uint8Array,
): Fragments | undefined {
  const before = offset === 0 ? { id, length: 0, chunks: [] } : present;
  if (before?.id !== id || before.length !== offset) return undefined;
  return { id, length: offset + bytes.length, chunks: [...before.chunks, Buffer.from(bytes).toString('base64')] };
}

export function joinFragments({ chunks }: Fragments): Uint8Array {
  return Buffer.concat(chunks.map((chunk) => Buffer.from(chunk, 'base64')));
}
