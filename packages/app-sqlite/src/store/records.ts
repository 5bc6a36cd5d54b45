// lol's own tables in the database. They change in the transaction of the commands.
import { randomUUID } from 'node:crypto';
import { crc32 } from 'node:zlib';
import { type Meta, type TaskRecord, Tasks } from '@lolraft/app/internal';
import { type AppliedCommand, type AppliedPosition, CorruptionError, UnknownEntryError } from '@lolraft/raft-core';
import { complete, type Stepwise } from '@lolraft/raft-core/internal';
import type { Connection, NativeStatement } from '../sql/binding.js';
import { hasTable } from '../sql/schema.js';

/** Builds that can only log calls refuse the second format, and those without `Meta.keyClock` the third. */
const FORMATS = { calls: 1, changes: 2, keyClock: 3 };
/** Before each response: its index as a double, and its length. */
const HEAD_BYTES = 12;
/** The digest of a command's rows follows as a response with the negated index, which older builds ignore. */
const DIGEST_BYTES = 4;
/** Characters of tasks that are read in one step. */
const STEP_LENGTH = 16 * 1024;
const DAMAGED_TASKS = 'its timers and effects are damaged';
const TABLES = [
  'CREATE TABLE _lol_state (id INTEGER PRIMARY KEY, json TEXT NOT NULL, checksum INTEGER NOT NULL)',
  'CREATE TABLE _lol_tasks (id TEXT PRIMARY KEY, json TEXT NOT NULL)',
  'CREATE TABLE _lol_responses (last_index INTEGER PRIMARY KEY, bytes BLOB NOT NULL, checksum INTEGER NOT NULL)',
];

export type RecordWriter = Pick<Connection, 'run'>;

export interface Records {
  readonly position: AppliedPosition;
  /** The last entry of the installed snapshot, until a command gives the position an index. */
  readonly installed?: Pick<AppliedPosition, 'index' | 'term'> | undefined;
  readonly meta: Meta;
  readonly tasks: Tasks;
}

export function newPosition(): AppliedPosition {
  return { id: randomUUID(), index: 0, term: 0 };
}

export function createRecords(connection: Connection, tasks: Tasks): void {
  complete(createRecordsInSteps(connection, tasks));
}

/** The tasks must not change meanwhile. */
export function* createRecordsInSteps(connection: Connection, tasks: Tasks): Stepwise<void> {
  connection.exec(TABLES.join(';'));
  for (const id of tasks.byId.keys()) {
    saveTasks(connection, tasks, [id]);
    yield;
  }
}

export function saveTasks(connection: RecordWriter, tasks: Tasks, ids: Iterable<string>): void {
  for (const id of ids) {
    const task = tasks.byId.get(id);
    if (task === undefined) connection.run('DELETE FROM _lol_tasks WHERE id = ?', JSON.stringify(id));
    else connection.run('REPLACE INTO _lol_tasks VALUES (?, ?)', JSON.stringify(id), JSON.stringify(task));
  }
}

export function saveState(connection: RecordWriter, { position, installed, meta, tasks }: Records): void {
  const ofMode = meta.base === undefined ? FORMATS.calls : FORMATS.changes;
  const format = meta.keyClock === undefined ? ofMode : FORMATS.keyClock;
  const json = JSON.stringify({ format, position, installed, meta, taskDigest: tasks.digest });
  connection.run('REPLACE INTO _lol_state VALUES (0, ?, ?)', json, crc32(json));
}

/** SQLite has no checksums, so these records have their own. @throws {CorruptionError | UnknownEntryError} */
export function readRecords(connection: Connection): Records {
  return complete(readRecordsInSteps(connection));
}

/** No statement is open between two steps. The records must not change meanwhile. @throws as `readRecords`. */
export function* readRecordsInSteps(connection: Connection): Stepwise<Records> {
  const [[json, checksum] = []] = connection.all('SELECT json, checksum FROM _lol_state');
  if (typeof json !== 'string' || crc32(json) !== Number(checksum))
    throw new CorruptionError('its position is damaged');
  const { format, position, installed, meta, taskDigest } = JSON.parse(json) as Omit<Records, 'tasks'> & {
    format: number;
    taskDigest: number;
  };
  if (!Object.values(FORMATS).includes(format))
    throw new UnknownEntryError(`the database has format ${format}: run a newer build of lol`);
  const tasks = new Tasks();
  const statement = connection.prepare('SELECT rowid, json FROM _lol_tasks WHERE rowid > ? ORDER BY rowid');
  for (let last = readTasks(statement, 0n, tasks); last !== undefined; last = readTasks(statement, last, tasks)) yield;
  if (tasks.digest !== taskDigest) throw new CorruptionError(DAMAGED_TASKS);
  return { position, installed, meta, tasks };
}

/** Adds the tasks of one step. @returns the last rowid that it has read, unless the table has ended. */
function readTasks(statement: NativeStatement, after: bigint, tasks: Tasks): bigint | undefined {
  let length = 0;
  for (const [rowid, text] of statement.iterate(after) as Iterable<[bigint, string]>) {
    // With rowids out of order, the steps could repeat forever.
    if (rowid <= after) throw new CorruptionError(DAMAGED_TASKS);
    tasks.put(JSON.parse(text) as TaskRecord);
    length += text.length;
    if (length >= STEP_LENGTH) return rowid;
  }
  return undefined;
}

/** The comparison of replicas covers only the app's part of the schema. @throws {CorruptionError} */
export function checkInternalTables(connection: Connection): void {
  const texts = connection.all<[string]>("SELECT sql FROM sqlite_schema WHERE type = 'table'").flat();
  const sequences = hasTable(connection, 'sqlite_sequence') ? ['CREATE TABLE sqlite_sequence(name,seq)'] : [];
  if (![...TABLES, ...sequences].every((sql) => texts.includes(sql)))
    throw new CorruptionError('its schema is damaged');
}

/** Stores the responses of one transaction in one row. */
export function saveResponses(
  connection: RecordWriter,
  commands: readonly AppliedCommand[],
  responses: readonly Uint8Array[],
  changes: ReadonlyMap<number, number>,
): void {
  const bytes = Buffer.allocUnsafe(
    responses.reduce((sum, { length }) => sum + 2 * HEAD_BYTES + length + DIGEST_BYTES, 0),
  );
  let offset = 0;
  let index = 0;
  for (const [position, response] of responses.entries()) {
    ({ index } = commands[position] as AppliedCommand);
    offset = bytes.writeUInt32LE(response.length, bytes.writeDoubleLE(index, offset));
    bytes.set(response, offset);
    offset = bytes.writeUInt32LE(DIGEST_BYTES, bytes.writeDoubleLE(-index, offset + response.length));
    offset = bytes.writeUInt32LE(changes.get(index) ?? 0, offset);
  }
  connection.run('INSERT INTO _lol_responses VALUES (?, ?, ?)', BigInt(index), bytes, crc32(bytes));
}

export function deleteResponses(connection: RecordWriter, upTo: number): void {
  connection.run('DELETE FROM _lol_responses WHERE last_index <= ?', BigInt(upTo));
}

/** @param changes gets the stored digests of rows. @throws {CorruptionError} */
export function readResponses(
  connection: Connection,
  commands: readonly AppliedCommand[],
  changes: Map<number, number>,
): Uint8Array[] {
  let row = new Map<number, Uint8Array>();
  return commands.map(({ index }) => {
    if (!row.has(index)) row = readRow(connection, index);
    const response = row.get(index);
    if (response === undefined) throw new CorruptionError(`the response to entry ${index} is missing or damaged`);
    const digest = row.get(-index);
    if (digest !== undefined) changes.set(index, Buffer.from(digest).readUInt32LE());
    return response;
  });
}

function readRow(connection: Connection, index: number): Map<number, Uint8Array> {
  const sql = 'SELECT bytes, checksum FROM _lol_responses WHERE last_index >= ? ORDER BY last_index LIMIT 1';
  const [[blob, checksum] = []] = connection.all(sql, BigInt(index));
  const bytes = Buffer.from(blob instanceof Uint8Array && crc32(blob) === Number(checksum) ? blob : []);
  const responses = new Map<number, Uint8Array>();
  for (let offset = 0; offset < bytes.length; ) {
    const end = offset + HEAD_BYTES + bytes.readUInt32LE(offset + 8);
    responses.set(bytes.readDoubleLE(offset), new Uint8Array(bytes.subarray(offset + HEAD_BYTES, end)));
    offset = end;
  }
  return responses;
}
