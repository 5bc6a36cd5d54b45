// The table in which an export has what is not a row of the app: timers, effects, cron jobs and idempotency keys.
//
// 1. It is an ordinary table, so the file stays a plain database, and `.dump`, `VACUUM` and `.backup` keep it.
// 2. One row has the kind `header`, with the format (1), the clocks and the position in the log.
// 3. A user may delete other rows, or the table. A row that was changed is refused, because nothing else validates it.
// 4. 0.4.0 refuses a file with this table for its reserved name, so it cannot drop the tasks silently.
import { crc32 } from 'node:zlib';
import { type CarriedTasks, isTask, type TaskRecord, Tasks } from '@lolraft/app/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';
import type { Connection } from '../sql/binding.js';
import { hasTable } from '../sql/schema.js';

export const EXPORT_TABLE = '_lol_export';
const FORMAT = 1;
const HEADER = 'header';
const COLUMNS = ['kind', 'name', 'json', 'checksum'];

type Header = Omit<CarriedTasks, 'tasks'> & { readonly format: number };

function checksumOf(...cells: readonly unknown[]): bigint {
  return BigInt(crc32(cells.join('\n')));
}

function unusable(problem: string): InvalidArgumentError {
  return new InvalidArgumentError(
    `its table ${EXPORT_TABLE} ${problem}. To import only the rows of the app, drop that table`,
  );
}

export function writeExportTable(connection: Connection, { tasks, ...rest }: CarriedTasks): void {
  connection.exec(
    `BEGIN;
     CREATE TABLE ${EXPORT_TABLE} (kind TEXT NOT NULL, name TEXT, json TEXT NOT NULL, checksum INTEGER NOT NULL)`,
  );
  const insert = connection.prepare(`INSERT INTO ${EXPORT_TABLE} VALUES (?, ?, ?, ?)`);
  const add = (kind: string, name: string | null, value: Header | TaskRecord): void => {
    const json = JSON.stringify(value);
    insert.run(kind, name, json, checksumOf(kind, name, json));
  };
  add(HEADER, null, { format: FORMAT, ...rest });
  for (const record of tasks.byId.values()) add(record.kind, isTask(record) ? record.name : null, record);
  connection.exec('COMMIT');
}

/** Reads the export table. Undefined if the file has none, or an empty one. @throws {InvalidArgumentError} */
export function readExportTable(connection: Connection): CarriedTasks | undefined {
  if (!hasTable(connection, EXPORT_TABLE)) return undefined;
  const columns = connection.all<[string]>('SELECT name FROM pragma_table_info(?)', EXPORT_TABLE).flat();
  if (!COLUMNS.every((name) => columns.includes(name))) throw unusable('has other columns than an export gives it');
  const tasks = new Tasks();
  let header: Header | undefined;
  // The header comes first, because it says how to read the others.
  const rows = `SELECT ${COLUMNS.join()} FROM ${EXPORT_TABLE} WHERE kind`;
  for (const [kind, name, json, checksum] of connection
    .prepare(`${rows} IS '${HEADER}' UNION ALL ${rows} IS NOT '${HEADER}'`)
    .iterate()) {
    if (typeof json !== 'string' || checksum !== checksumOf(kind, name, json))
      throw unusable('has a row that was changed: its rows may only be deleted');
    if ((kind === HEADER) === (header !== undefined)) throw unusable(`needs exactly one row of the kind ${HEADER}`);
    header ??= JSON.parse(json) as Header;
    if (header.format !== FORMAT) throw unusable(`has format ${header.format}: run a newer build of lol`);
    if (kind !== HEADER) tasks.put(JSON.parse(json) as TaskRecord);
  }
  return header && { index: header.index, term: header.term, meta: header.meta, tasks };
}
