// The digest of the rows that a command changes. Its values are in logs, so the hash never changes.
import { crc32 } from 'node:zlib';
import { checkDeadline } from '@lolraft/app/internal';
import { avalanche } from '@lolraft/raft-core/internal';
import type { SqlValue } from '../database.js';
import type { Connection } from './binding.js';
import type { TableInfo } from './schema.js';

const ROWS = { INSERT: ['new'], UPDATE: ['new', 'old'], DELETE: ['old'] };
type Event = keyof typeof ROWS;

/** SQLite limits the arguments of a function, so a wide row is hashed in parts. */
const MAX_COLUMNS = 60;
/** Up to this many characters, a loop is quicker than a native call. */
const SHORT_TEXT = 64;
const numberBytes = new DataView(new ArrayBuffer(8));

/** Some bindings end a text at a NUL. Passing its bytes would double the cost, so only the scan sees the rest. */
function hashText(text: string): number {
  if (text.includes('\0')) return hashText(text.slice(0, text.indexOf('\0')));
  if (text.length > SHORT_TEXT) return crc32(text);
  let hash = 1;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash;
}

function hashValue(value: SqlValue): number {
  if (value === null) return 0;
  if (typeof value === 'string') return hashText(value);
  if (typeof value === 'object') return value.length === 0 ? 2 : crc32(value, 2);
  if (typeof value === 'bigint') numberBytes.setBigInt64(0, value);
  else numberBytes.setFloat64(0, value);
  return avalanche(numberBytes.getInt32(0) + 3) ^ numberBytes.getInt32(4);
}

function hashRow(values: readonly SqlValue[], from = 0, to = values.length): number {
  let hash = 1;
  for (let i = from; i < to; i++) hash = avalanche(hash ^ hashValue(values[i] ?? null)) | 0;
  return hash;
}

let rowCount = 0;

/** Counts the changed rows of all connections. Only its growth during a synchronous statement has a meaning. */
export function digestedRows(): number {
  return rowCount;
}

/** Defines the functions of `digestChange`. `add` gets the hash of the new row minus that of the old one. */
export function defineDigest(connection: Connection, add: (change: number) => void): void {
  const define = (event: Event, change: (values: SqlValue[]) => number): void =>
    connection.define(`_lol_${event}`, false, (...values) => {
      // This stops a statement that changes many rows.
      checkDeadline();
      rowCount++;
      add(change(values));
      return null;
    });
  define('INSERT', (values) => hashRow(values));
  define('DELETE', (values) => -hashRow(values));
  define('UPDATE', (values) => hashRow(values, 0, values.length / 2) - hashRow(values, values.length / 2));
  connection.define('_lol_hash', true, (...values) => hashRow(values));
}

/** The statement of a trigger that digests the changed row, in one call for all but wide rows. */
export function digestChange({ columns }: TableInfo, position: number, event: Event): string {
  const cellsOf = (row: string): string[] => {
    const cells = [`${position}.0`, ...columns.map((column) => `${row}.${column}`)];
    while (cells.length > MAX_COLUMNS) cells.push(`_lol_hash(${cells.splice(0, MAX_COLUMNS).join()})`);
    return cells;
  };
  return `SELECT _lol_${event}(${ROWS[event].flatMap(cellsOf).join()});`;
}
