import type { Connection } from './binding.js';
import { digestChange } from './row-digest.js';
import { type TableInfo, tablesOf } from './schema.js';
import { quoteName } from './tokens.js';

export const MAX_ROWID = 2n ** 63n - 1n;
export const ROWID_ERROR = 'the largest rowid is not allowed, because SQLite would choose random ones after it';
/**
 * SQLite reports the end of a sequence as a full disk. Ignored rows advance a sequence too, and no trigger sees that
 * before their statement ends. So sequences end earlier, by more rows than one statement can try.
 */
const MAX_SEQUENCE = 2n ** 63n - 2n ** 40n;
const SEQUENCE_ERROR = `a table with AUTOINCREMENT takes no more rows once an id exceeds ${MAX_SEQUENCE}`;
// A snapshot has each row in one string of JSON, with up to 6 characters for a byte. V8 limits that to 512 MiB.
/** @limit Bytes of one row. A larger row gets `SQLITE_CONSTRAINT`. */
const MAX_ROW_BYTES = 64 * 1024 * 1024;
export const ROW_SIZE_ERROR = 'a row may have 64 MiB at most';

/** Creates temporary triggers that limit and digest the changed rows. `position` makes their names unique. */
export function watchRows(connection: Connection, table: TableInfo, position: number, hasSequence: boolean): void {
  const { name, rowid } = table;
  const target = `main.${quoteName(name)}`;
  const refuse = (condition: string, message: string): string =>
    `SELECT RAISE(ABORT, '${message}') WHERE ${condition};`;
  const create = (timing: string, event: string, body: string): void =>
    connection.exec(
      `CREATE TEMP TRIGGER _lol_${timing}_${event}_${position} ${timing} ${event} ON ${target} BEGIN ${body} END`,
    );
  const checkRowid = rowid === undefined ? '' : refuse(`new.${rowid} = ${MAX_ROWID}`, ROWID_ERROR);
  for (const event of ['INSERT', 'UPDATE'] as const)
    create(
      'AFTER',
      event,
      checkRowid + refuse(isTooLarge(table, 'new.'), ROW_SIZE_ERROR) + digestChange(table, position, event),
    );
  create('AFTER', 'DELETE', digestChange(table, position, 'DELETE'));
  if (!hasSequence || rowid === undefined) return;
  const sequence = `SELECT seq FROM main.sqlite_sequence WHERE name = '${name.replaceAll("'", "''")}'`;
  const ids = [`new.${rowid}`, sequence, `SELECT max(${rowid}) FROM ${target}`];
  create('BEFORE', 'INSERT', refuse(ids.map((id) => `(${id}) > ${MAX_SEQUENCE}`).join(' OR '), SEQUENCE_ERROR));
}

/** Whether a virtual table keeps the values of its rows in this table. */
export function hasVirtualValues({ name, isShadow }: TableInfo): boolean {
  return isShadow && /_(content|rowid)$/.test(name);
}

/**
 * A virtual table cannot have a trigger, so each command ends with `selectLargeRow`. These indexes stay empty, and
 * save that statement a scan. Snapshots do not contain them. Their names follow from the schema, so recorded
 * statements fit every replica. A new index reads its table, so a correct one stays.
 */
export function indexLargeRows(connection: Connection): void {
  const missing = new Set(
    tablesOf(connection)
      .filter(hasVirtualValues)
      .map((table, i) => `CREATE INDEX _lol_large_${i} ON ${quoteName(table.name)} (0) WHERE ${isTooLarge(table)}`),
  );
  const present = "SELECT name, sql FROM sqlite_schema WHERE name GLOB '_lol_large_*'";
  for (const [name, sql] of connection.all<[string, string]>(present))
    if (!missing.delete(sql)) connection.exec(`DROP INDEX IF EXISTS ${name}`);
  for (const sql of missing) connection.withoutDefense(() => connection.exec(sql));
}

export function selectLargeRow(table: TableInfo): string {
  return `SELECT 1 FROM ${quoteName(table.name)} WHERE ${isTooLarge(table)} LIMIT 1`;
}

/** The SQL condition for a row that a snapshot could not copy. @param prefix `new.` in a trigger. */
function isTooLarge({ columns }: TableInfo, prefix = ''): string {
  return `${sumOf(columns.map((column) => `ifnull(octet_length(${prefix}${column}), 0)`))} > ${MAX_ROW_BYTES}`;
}

/** The SQL for a sum, nested in halves because SQLite limits the depth of an expression. */
function sumOf(terms: readonly string[]): string {
  const half = terms.length >> 1;
  return half === 0 ? terms.join() : `(${sumOf(terms.slice(0, half))} + ${sumOf(terms.slice(half))})`;
}
