// SQLite deletes a cell of an R-tree by moving the later ones over it, and leaves the end of the node as it was. So ids
// and coordinates of deleted rows stay there. The boxes of inner nodes shrink at once, and stay only in such ends too.
//
// A replica must not clear them by itself. The comparison reads the nodes byte by byte, also in released builds, and
// replicas erase at different entries. Only the log may change a node.
import type { Connection } from './binding.js';
import { shadowTablesOf } from './shadow-tables.js';
import { quoteName } from './tokens.js';

const NODE_SUFFIX = '_node';
/** A node begins with the depth of the tree and its own number of cells, in two bytes each. */
const HEADER_BYTES = 4;
const COUNT_OFFSET = 2;
const ID_BYTES = 8;
const COORDINATE_BYTES = 4;

/** The names of the R-trees that may still have ids or coordinates of deleted or changed rows. */
export function rTreesWithRemains(connection: Connection): string[] {
  return shadowTablesOf(connection)
    .filter((name) => name.endsWith(NODE_SUFFIX))
    .map((name) => name.slice(0, -NODE_SUFFIX.length))
    .filter((table) => hasRemains(connection, table))
    .sort();
}

function hasRemains(connection: Connection, table: string): boolean {
  const columnCount = (name: string): number => connection.all('SELECT 1 FROM pragma_table_info(?)', name).length;
  // Auxiliary columns are not in the nodes. They follow the id and the number of the node in an ordinary table.
  const auxiliary = columnCount(`${table}_rowid`) - 2;
  const cellBytes = ID_BYTES + (columnCount(table) - 1 - auxiliary) * COORDINATE_BYTES;
  for (const [data] of connection.prepare(`SELECT data FROM ${quoteName(table + NODE_SUFFIX)}`).iterate())
    if (hasStaleCell(Buffer.from(data as Uint8Array), cellBytes)) return true;
  return false;
}

/** A cell in the unused end is harmless if it is empty, or a copy of a cell in use. */
function hasStaleCell(node: Buffer, cellBytes: number): boolean {
  const cells: Buffer[] = [];
  for (let start = HEADER_BYTES; start + cellBytes <= node.length; start += cellBytes)
    cells.push(node.subarray(start, start + cellBytes));
  const harmless = [Buffer.alloc(cellBytes), ...cells.splice(0, node.readUInt16BE(COUNT_OFFSET))];
  return cells.some((cell) => !harmless.some((each) => each.equals(cell)));
}
