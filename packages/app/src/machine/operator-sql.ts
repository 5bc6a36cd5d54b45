/**
 * The SQL of `raftctl app sql`. The rules:
 *
 * 1. The leader runs it only if it has the option `allowSql`, and only for a caller with the role `admin`.
 * 2. A write is a command of lol's own, so it has the rules, limits, entry and session of any command.
 * 3. That command commits only if it changes the number of rows that the caller names. Without a number, it only
 *    counts. So no transaction stays open between the count and the write.
 */
import { AppError, InvalidArgumentError } from '@lolraft/raft-core';
import type { DeclaredApp } from '../declaration.js';
import { decode, encode } from '../state/codec.js';
import { hasDatabase } from '../state/database.js';

/** The name of that command in the log and in metrics. */
export const SQL_COMMAND = '(sql)';
/** The code of its error by rule 3, whose data is a `SqlCount`. */
export const ROW_COUNT_DIFFERS = 'ROW_COUNT_DIFFERS';

export interface SqlWrite {
  readonly sql: string;
  /** See rule 3. */
  readonly rows?: number | undefined;
}

export interface SqlCount {
  /** Includes the rows that triggers and foreign keys change. */
  readonly rows: number;
  /** The rows that the statements themselves change. */
  readonly direct: number;
}

export interface SqlRows {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly (null | number | bigint | string | Uint8Array)[])[];
}

/** @throws {AppError} `SQL_REFUSED` unless this node runs an operator's SQL. */
export function checkSqlAllowed(app: DeclaredApp, isAllowed: boolean): void {
  if (!hasDatabase(app))
    throw new AppError('SQL_REFUSED', `the state of ${app.name} is in memory: query a file of "raftctl app export"`);
  if (!isAllowed)
    throw new AppError('SQL_REFUSED', 'the leader runs no SQL of operators: start all nodes with allowSql: true');
}

/** @param input that of a client's request. @throws {InvalidArgumentError} */
export function readSqlWrite(input: string): SqlWrite {
  let fields: Partial<Record<keyof SqlWrite, unknown>>;
  try {
    fields = { ...(decode(input) as object) };
  } catch (error) {
    throw new InvalidArgumentError(`the input of the request is damaged: ${String(error)}`);
  }
  const { sql, rows } = fields;
  if (typeof sql === 'string' && (rows === undefined || Number.isSafeInteger(rows)))
    return { sql, ...(typeof rows === 'number' && { rows }) };
  throw new InvalidArgumentError('the request needs the text of its SQL, and at most a number of rows');
}

/** The input of a write with only the start of its SQL, in at most `length` characters. */
export function shortenedSqlWrite(input: string, length: number): string {
  const write = readSqlWrite(input);
  let shortened = input;
  for (let kept = length; shortened.length > length; kept = Math.floor(kept * 0.9))
    shortened = encode({ ...write, sql: `${write.sql.slice(0, kept)}...` }, () => 'the SQL');
  return shortened;
}
