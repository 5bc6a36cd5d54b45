// FTS5 deletes a row by adding its words again, as delete markers. Only a merge into the last level drops those.
import type { Connection } from './binding.js';
import { shadowTablesOf } from './shadow-tables.js';
import { quoteName } from './tokens.js';

/** The row of the structure record. See "Structure Record Format" in the manual of FTS5. */
const STRUCTURE_ID = 10;
const COOKIE_BYTES = 4;
/** Follows the cookie of a table with `contentless_delete`, which has no markers. */
const VERSION_2 = 0xff;

/** Removes the words of deleted rows from all FTS5 indexes. It needs a transaction, and the access `load`. */
export function mergeFullText(connection: Connection): void {
  for (const shadow of shadowTablesOf(connection).filter((name) => name.endsWith('_data'))) {
    const [table, data] = [quoteName(shadow.slice(0, -'_data'.length)), quoteName(shadow)];
    // Not `rebuild`: an index may lack its content, or cover only a part of it.
    const optimize = `INSERT INTO ${table} (${table}) VALUES ('optimize')`;
    connection.exec(optimize);
    const [[record] = []] = connection.all<[Uint8Array]>(`SELECT block FROM ${data} WHERE id = ${STRUCTURE_ID}`);
    const mergeable = record && withEmptySegment(record);
    if (mergeable === undefined) continue;
    connection.run(`UPDATE ${data} SET block = ? WHERE id = ${STRUCTURE_ID}`, mergeable);
    connection.exec(optimize);
    // If another version of SQLite reads that record differently, this fails before the commit.
    connection.exec(`INSERT INTO ${table} (${table}) VALUES ('integrity-check')`);
  }
}

/**
 * `optimize` keeps the markers if empty levels follow its result, and skips an index with one segment. So this returns
 * a structure with one level, which has that segment and an empty one. Undefined if there can be no markers.
 */
function withEmptySegment(record: Uint8Array): Uint8Array | undefined {
  if (record[COOKIE_BYTES] === VERSION_2) return undefined;
  const [, count, writeCounter = [], ...levels] = splitVarints(record.subarray(COOKIE_BYTES));
  if (count?.[0] !== 1) return undefined;
  // Each level begins with its numbers of merging and of all segments. Only one of these numbers is not 0.
  const start = levels.findIndex(([byte]) => byte !== 0) + 1;
  const segment = levels.slice(start, start + 3).flat();
  const empty = [segment[0] === 1 ? 2 : 1, 0, 0];
  return Buffer.from([...record.subarray(0, COOKIE_BYTES), 1, 2, ...writeCounter, 0, 2, ...segment, ...empty]);
}

/** The bytes of each number. All are below 2^56, so each ends with its first byte below 128. */
function splitVarints(bytes: Uint8Array): number[][] {
  const numbers: number[][] = [];
  let start = 0;
  for (const [position, byte] of bytes.entries()) {
    if (byte >= 0x80) continue;
    numbers.push([...bytes.subarray(start, position + 1)]);
    start = position + 1;
  }
  return numbers;
}
