import { isUtf8 } from 'node:buffer';
import { readFile } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import { ROW_COUNT_DIFFERS, type SqlCount, type SqlRows } from '@lolraft/app/internal';
import { EXIT } from '@lolraft/cli';
import { commandProcess, decodeText, table } from '@lolraft/cli/internal';
import { withFileError } from '@lolraft/cli/backup/internal';
import { AppError, InvalidArgumentError, RaftError } from '@lolraft/raft-core';
import type { Call } from '../../command.js';
import { valueToJson } from '../../json-values.js';
import type { RemoteApp } from './remote-app.js';

interface Flags {
  readonly file?: string;
  readonly write?: true;
  readonly yes?: true;
}

/** The characters of a value that the table shows. A longer value would pad all rows of its column. */
const MAX_CELL = 200;

export async function sql(app: RemoteApp, call: Call<Flags>, argument: string | undefined): Promise<number> {
  const text = await readText(argument, call.options.file);
  return await (call.options.write === true ? write : read)(app, call, text);
}

async function readText(argument: string | undefined, file: string | undefined): Promise<string> {
  if (file !== undefined && argument === undefined)
    return textOf(await withFileError(`${file} cannot be read`, readFile(file)));
  if (file !== undefined || argument === undefined)
    throw new InvalidArgumentError('give the SQL either as one argument in quotes, or by --file');
  return argument === '-' ? textOf(await buffer(commandProcess().stdin)) : argument;
}

/** Decodes SQL, and refuses an unknown encoding: the decoder replaces its bytes, and the SQL would store the result. */
function textOf(bytes: Uint8Array): string {
  const text = decodeText(bytes);
  if (!text.includes('\ufffd') || isUtf8(bytes)) return text;
  throw new InvalidArgumentError('the SQL is not valid UTF-8: convert it, as with "iconv -f latin1 -t utf8"');
}

async function read(app: RemoteApp, call: Call, text: string): Promise<number> {
  const { columns, rows } = await app.readSql(text).catch(throwWithoutEffect);
  call.show(
    () => table([columns, ...rows.map((row) => row.map(cellOf))]),
    () => ({ columns, rows: valueToJson(rows) }),
  );
  return EXIT.ok;
}

function cellOf(value: SqlRows['rows'][number][number]): string {
  if (value instanceof Uint8Array) return `(${value.length} bytes)`;
  const text = value === null ? 'NULL' : String(value);
  return text.length > MAX_CELL ? `${text.slice(0, MAX_CELL)}... (${text.length} characters)` : text;
}

async function write(app: RemoteApp, call: Call<Flags>, text: string): Promise<number> {
  const expected = await app.writeSql({ sql: text }).catch(countIn);
  if (!call.json) call.terminal.note(`this would change ${rowsText(expected)}`);
  // A count of 0 is no reason to stop: it lacks what triggers write to a virtual table.
  if (call.options.yes !== true && !(await call.confirm('commit it? [y/N] ', '--yes'))) {
    call.terminal.note('raftctl: nothing was changed');
    return EXIT.failed;
  }
  const count = await app.writeSql({ sql: text, rows: expected.rows });
  call.show(
    () => `changed ${rowsText(count)}`,
    () => count,
  );
  return EXIT.ok;
}

function countIn(error: unknown): SqlCount {
  if (error instanceof AppError && error.appCode === ROW_COUNT_DIFFERS) return error.data as SqlCount;
  return throwWithoutEffect(error);
}

/** Rethrows an error, and replaces an unknown outcome: neither a read nor a count changes anything. */
function throwWithoutEffect(error: unknown): never {
  if (!(error instanceof RaftError) || error.outcome !== 'unknown') throw error;
  const cause = error.code === 'DEADLINE_EXCEEDED' ? 'the SQL has not ended within --timeout' : error.message;
  const message = `${cause}. Nothing was changed`;
  throw new RaftError(error.code, message, { cause: error });
}

function rowsText({ rows, direct }: SqlCount): string {
  const indirect = rows > direct ? `, ${rows - direct} of them by triggers or foreign keys` : '';
  return `${rows} ${rows === 1 ? 'row' : 'rows'}${indirect}`;
}
