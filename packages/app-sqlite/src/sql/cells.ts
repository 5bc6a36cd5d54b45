// Values as JSON with their types, for snapshots and entries.
import type { SqlValue } from '../database.js';

/** A number is an integer. A blob, and a text that is not UTF-8, are in base64. */
export type Cell = null | number | string | [type: 'integer' | 'real' | 'blob' | 'text', value: string];

export function toCell(value: SqlValue): Cell {
  if (value === null || typeof value === 'string') return value;
  if (typeof value === 'bigint')
    return Number.isSafeInteger(Number(value)) ? Number(value) : ['integer', String(value)];
  if (typeof value === 'number') return ['real', Object.is(value, -0) ? '-0' : String(value)];
  return ['blob', Buffer.from(value.buffer, value.byteOffset, value.length).toString('base64')];
}

export function fromCell(cell: Cell): SqlValue {
  if (!Array.isArray(cell)) return typeof cell === 'number' ? BigInt(cell) : cell;
  const [type, value] = cell;
  if (type === 'integer') return BigInt(value);
  return type === 'real' ? Number(value) : toBlob(Buffer.from(value, 'base64'));
}

/** An empty array may have no memory, which SQLite takes for NULL. */
export function toBlob(bytes: Uint8Array): Uint8Array {
  return bytes.length === 0 ? Buffer.alloc(1).subarray(0, 0) : bytes;
}
