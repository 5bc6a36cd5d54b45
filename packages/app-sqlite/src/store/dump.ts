// A database as lines of a snapshot: the schema, then the rows of each table with their rowids. Pages are not copied,
// so equal rows give equal bytes, and a damaged index does not reach another node.
import { isUtf8 } from 'node:buffer';
import { DATABASE } from '@lolraft/app/internal';
import { CorruptionError, InvalidArgumentError } from '@lolraft/raft-core';
import type { SqlValue } from '../database.js';
import type { Connection } from '../sql/binding.js';
import { asAppError } from '../sql/errors.js';
import { indexLargeRows } from '../sql/row-limits.js';
import { createObject, hasTable, objectsOf, type SchemaObject, type TableInfo, tablesOf } from '../sql/schema.js';
import { quoteName, tokenize } from '../sql/tokens.js';
import { type Cell, fromCell, toCell } from '../sql/cells.js';

/** Characters after which a line ends. A line is written and read in one step. */
const LINE_LENGTH = 32 * 1024;
/** For a file that is filled once, and is dropped after a crash. */
export const WITHOUT_JOURNAL = 'PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; PRAGMA cache_size = -32000';
const SEQUENCES: TableInfo = { name: 'sqlite_sequence', isShadow: false, rowid: 'rowid', columns: ['name', 'seq'] };
/** The layout of a full-text index depends on the borders of transactions. */
const FULL_TEXT_INDEX = /_(data|idx)$/;
const VALUES_PER_INSERT = 64;
const REPLACEMENT_CHARACTER = '\ufffd';

/** The connection must be in a transaction. */
export function* dump(connection: Connection, purpose: 'snapshot' | 'comparison'): Generator<Uint8Array, void> {
  const objects = objectsOf(connection);
  // Comments and white space of the schema may change without a new version.
  const words = (sql: string): string =>
    tokenize(sql)
      .map(({ text }) => text)
      .join(' ');
  yield line(
    null,
    objects.map(([type, name, sql]) => JSON.stringify([type, name, purpose === 'snapshot' ? sql : words(sql)])),
  );
  const tables = tablesOf(connection);
  if (hasTable(connection, SEQUENCES.name)) tables.push(SEQUENCES);
  for (const table of tables)
    if (purpose === 'snapshot' || !table.isShadow || !FULL_TEXT_INDEX.test(table.name))
      yield* dumpTable(connection, table);
  for (const [, name, sql] of purpose === 'comparison' ? objects : [])
    if (/^create virtual table .* using \W?fts5\b/i.test(words(sql))) yield* dumpTerms(connection, name);
}

/** The terms of an FTS5 index with their counts. Unlike its layout, they are equal on all nodes that have no damage. */
function* dumpTerms(connection: Connection, table: string): Generator<Uint8Array, void> {
  connection.exec(`CREATE VIRTUAL TABLE temp._lol_terms USING fts5vocab(main, ${quoteName(table)}, row)`);
  let rows: string[] = [];
  let work = 0;
  try {
    for (const row of connection.prepare('SELECT CAST(term AS BLOB), doc, cnt FROM temp._lol_terms').iterate()) {
      const text = JSON.stringify(row.map(dumpedCell));
      rows.push(text);
      // SQLite reads each occurrence of the term.
      work += text.length + Number(row[2] ?? row[1]);
      if (work < LINE_LENGTH) continue;
      yield line(table, rows);
      rows = [];
      work = 0;
    }
  } catch (error) {
    // A wrong use of FTS5 causes this on all nodes alike, so the comparison must decide.
    if (asAppError(error) === undefined) throw error;
    rows.push('["unreadable"]');
  } finally {
    connection.exec('DROP TABLE temp._lol_terms');
  }
  yield line(table, rows);
}

function line(table: string | null, rows: readonly string[]): Uint8Array {
  return Buffer.from(`[${[JSON.stringify(DATABASE), JSON.stringify(table), ...rows].join()}]\n`);
}

/** Whether the binding gives each valid text unchanged. Some versions of node:sqlite end a text at its first NUL. */
function keepsValidTexts(connection: Connection): boolean {
  return connection.all('SELECT char(0xfeff, 0, 0x41)')[0]?.[0] === '\ufeff\0A';
}

/** The rows of a table as JSON. */
function* rowTexts(connection: Connection, table: TableInfo): Generator<string, void> {
  const { name, columns, rowid } = table;
  // Bindings change a text that is not UTF-8. So a text is read as bytes, and a blob as a hex string.
  const cells = columns.map(
    (c) => `CASE typeof(${c}) WHEN 'text' THEN CAST(${c} AS BLOB) WHEN 'blob' THEN hex(${c}) ELSE ${c} END`,
  );
  const exact = `SELECT ${cells.join()} FROM ${quoteName(name)}`;
  const order = `ORDER BY ${orderOf(connection, table)}`;
  // Only an imported file can have another encoding.
  const [[encoding] = []] = connection.all<[string]>('PRAGMA encoding');
  if (encoding !== 'UTF-8' || columns[0] !== rowid || !keepsValidTexts(connection)) {
    const cellOf = encoding === 'UTF-8' ? dumpedCell : fromUtf16(encoding, name);
    for (const row of connection.prepare(`${exact} ${order}`).iterate()) yield JSON.stringify(row.map(cellOf));
    return;
  }
  // A buffer for each text would more than double the time. So only a row in which the binding may have replaced
  // invalid bytes is read again, by its rowid.
  for (const row of connection.prepare(`SELECT ${columns.join()} FROM ${quoteName(name)} ${order}`).iterate()) {
    const text = JSON.stringify(row.map(toCell));
    if (!text.includes(REPLACEMENT_CHARACTER)) yield text;
    else
      yield JSON.stringify(
        connection
          .all(`${exact} WHERE ${rowid} = ?`, row[0] as bigint)
          .flat()
          .map(dumpedCell),
      );
  }
}

function* dumpTable(connection: Connection, table: TableInfo): Generator<Uint8Array, void> {
  const { name } = table;
  let rows: string[] = [];
  let length = 0;
  for (const text of rowTexts(connection, table)) {
    rows.push(text);
    length += text.length;
    if (length < LINE_LENGTH) continue;
    yield line(name, rows);
    rows = [];
    length = 0;
  }
  if (length > 0) yield line(name, rows);
}

/** The order in which the table is stored, so that SQLite need not sort. */
function orderOf(connection: Connection, table: TableInfo): string {
  if (table.rowid !== undefined) return table.rowid;
  return connection
    .all<[string, string, bigint]>('SELECT name, coll, "desc" FROM pragma_index_xinfo(?) WHERE key', table.name)
    .map(([name, collation, descends]) => `${quoteName(name)} COLLATE ${collation}${descends === 1n ? ' DESC' : ''}`)
    .join();
}

/** For a value as `rowTexts` selects it exactly. */
function dumpedCell(value: SqlValue): Cell {
  if (typeof value === 'string') return toCell(Buffer.from(value, 'hex'));
  if (value === null || typeof value !== 'object') return toCell(value);
  const bytes = Buffer.from(value.buffer, value.byteOffset, value.length);
  return isUtf8(bytes) ? bytes.toString() : ['text', bytes.toString('base64')];
}

/** Like `dumpedCell`, for a database whose texts are in UTF-16. */
function fromUtf16(encoding: string | undefined, table: string): (value: SqlValue) => Cell {
  const decoder = new TextDecoder(encoding, { fatal: true, ignoreBOM: true });
  return (value) => {
    try {
      return value instanceof Uint8Array ? decoder.decode(value) : dumpedCell(value);
    } catch {
      throw new InvalidArgumentError(`a text in ${table} is not valid ${encoding}, so it has no UTF-8: correct it`);
    }
  };
}

/** A statement for each row would take half as long again. Only a few shapes are used, because each is compiled. */
function insertRows(connection: Connection, { name, columns }: TableInfo, rows: readonly Cell[][]): void {
  const isBytes = (cell: Cell): boolean => Array.isArray(cell) && cell[0] === 'text';
  const tuple = (row: readonly Cell[]): string =>
    `(${row.map((cell) => (isBytes(cell) ? 'CAST(? AS TEXT)' : '?')).join()})`;
  const insert = `INSERT OR ABORT INTO ${quoteName(name)} (${columns.join()}) VALUES `;
  const count = Math.ceil(VALUES_PER_INSERT / columns.length);
  const one = insert + tuple(columns);
  const many = one + `,${tuple(columns)}`.repeat(count - 1);
  for (let next = 0; next < rows.length; next += count) {
    const batch = rows.slice(next, next + count);
    const cells = ([] as Cell[]).concat(...batch);
    if (batch.length === count && !cells.some(isBytes)) connection.run(many, ...cells.map(fromCell));
    else for (const row of batch) connection.run(row.some(isBytes) ? insert + tuple(row) : one, ...row.map(fromCell));
  }
}

/** Fills an empty database from the lines of `dump`. Indexes grow with the rows, so that no step is long. */
export class DumpReader {
  readonly #connection: Connection;
  readonly #isPlain: boolean;
  #objects: readonly SchemaObject[] = [];
  #tables: readonly TableInfo[] = [];
  #current: TableInfo | undefined;

  /** @param target a plain file gets none of lol's own indexes. */
  constructor(connection: Connection, target: 'replica' | 'plain' = 'replica') {
    this.#connection = connection;
    this.#isPlain = target === 'plain';
    // The rows were checked when they were written, and a check may depend on that date.
    connection.exec('PRAGMA foreign_keys = OFF; PRAGMA ignore_check_constraints = ON; BEGIN');
  }

  add([name, ...rows]: readonly unknown[]): void {
    const connection = this.#connection;
    if (name === null) {
      this.#objects = rows as SchemaObject[];
      for (const object of this.#objects) if (object[0] !== 'trigger') createObject(connection, object);
      if (!this.#isPlain) indexLargeRows(connection);
      this.#tables = [...tablesOf(connection), SEQUENCES];
      return;
    }
    const table = this.#tables.find((each) => each.name === name);
    if (table === undefined) throw new CorruptionError('the snapshot of the app has rows of an unknown table');
    // SQLite itself has put rows into shadow tables and `sqlite_sequence`.
    if (table !== this.#current) connection.run(`DELETE FROM ${quoteName(table.name)}`);
    this.#current = table;
    insertRows(connection, table, rows as Cell[][]);
  }

  /** Adds the triggers, which must not fire for the copied rows, and commits. */
  finish(): void {
    // The sequences come last. There may be none, because `OR FAIL` keeps rows without recording their sequence.
    if (this.#current !== SEQUENCES && hasTable(this.#connection, SEQUENCES.name))
      this.#connection.run(`DELETE FROM ${SEQUENCES.name}`);
    for (const [type, , sql] of this.#objects) if (type === 'trigger') this.#connection.run(sql);
    this.#connection.exec('COMMIT; PRAGMA ignore_check_constraints = OFF');
  }
}
