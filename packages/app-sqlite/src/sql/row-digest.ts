// The digest of the rows that a command changes. Its values are in logs, so the hash never changes.
import { crc32 } from 'node:zlib';
import { avalanche } from '@lolraft/raft-core/internal';
import type { SqlValue } from '../database.js';
import type { TableInfo } from './schema.js';

/** SQLite limits the arguments of a function, so a wide row is hashed in parts. */
const MAX_ARGUMENTS = 100;
const numberBytes = new DataView(new ArrayBuffer(8));

function hashValue(value: SqlValue): number {
  if (value === null) return 0;
  // Some bindings end a text at a NUL. Passing its bytes would double the cost, so only the scan sees the rest.
  if (typeof value === 'string') return crc32(value.includes('\0') ? value.slice(0, value.indexOf('\0')) : value, 1);
  if (typeof value === 'object') return value.length === 0 ? 2 : crc32(value, 2);
  if (typeof value === 'bigint') numberBytes.setBigInt64(0, value);
  else numberBytes.setFloat64(0, value);
  return avalanche(numberBytes.getInt32(0) + 3) ^ numberBytes.getInt32(4);
}

/** The SQL function `_lol_hash`. */
export function hashRow(...values: SqlValue[]): number {
  let hash = 1;
  for (const value of values) hash = avalanche(hash ^ hashValue(value));
  return hash;
}

/**
 * The statement of a trigger that adds the new row to the digest, and subtracts the old one. The digest is in a row, so
 * that each kind of rollback undoes it.
 */
export function digestChange({ columns }: TableInfo, position: number, event: 'INSERT' | 'UPDATE' | 'DELETE'): string {
  const hashOf = (row: string): string => {
    const cells = columns.map((column) => `${row}.${column}`);
    let hash = String(position);
    while (cells.length > 0) hash = `_lol_hash(${hash}, ${cells.splice(0, MAX_ARGUMENTS).join()})`;
    return hash;
  };
  const [added, removed] = [event === 'DELETE' ? 0 : hashOf('new'), event === 'INSERT' ? 0 : hashOf('old')];
  return `UPDATE _lol_command SET digest = (digest + ${added} - ${removed}) & 0xffffffff;`;
}
