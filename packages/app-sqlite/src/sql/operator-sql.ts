// The statements of `raftctl app sql`. `operator-sql.ts` of `@lolraft/app` has their rules.
import type { DeclaredApp } from '@lolraft/app';
import {
  ROW_COUNT_DIFFERS,
  type RunningQuery,
  SQL_COMMAND,
  type SqlCount,
  type SqlRows,
  type SqlWrite,
} from '@lolraft/app/internal';
import { AppError } from '@lolraft/raft-core';
import type { Database, SqlValue } from '../database.js';
import type { WorkerRead } from './app-database.js';
import type { Connection } from './binding.js';
import { asAppError, refused } from './errors.js';
import { digestedRows } from './row-digest.js';
import { declarationOf } from './schema.js';
import { checkStatement } from './statement-rules.js';
import { splitStatements, tokenize, unquote } from './tokens.js';
import { bind, toRow } from './values.js';

/** @limit Words, values and signs in the SQL of one `raftctl app sql`. No time limit interrupts their parsing. */
const MAX_TOKENS = 40_000;

const operatorApps = new WeakMap<DeclaredApp, DeclaredApp>();

/** See `DatabaseDeclaration.operatorApp`. */
export function operatorApp(app: DeclaredApp): DeclaredApp {
  const known = operatorApps.get(app);
  if (known !== undefined) return known;
  const state = Object.assign(() => app.state(), { database: { ...declarationOf(app), wrap: undefined } });
  const made = { ...app, state, commands: { [SQL_COMMAND]: write } };
  operatorApps.set(app, made);
  return made;
}

function write(database: Database, { sql, rows: expected }: SqlWrite): SqlCount {
  checkText(sql);
  const count = { rows: 0, direct: 0 };
  for (const [position, statement] of splitStatements(sql).entries()) {
    const before = digestedRows();
    const changes = changesOf(database, statement, position);
    count.direct += changes;
    // A virtual table has no digest.
    count.rows += Math.max(changes, digestedRows() - before);
  }
  if (count.rows === expected) return count;
  const message = `the SQL would change ${count.rows} rows now, not ${String(expected)}, so nothing was changed`;
  throw new AppError(ROW_COUNT_DIFFERS, message, { data: count });
}

/** Runs a statement and adds its number to errors: a constraint names no statement, and a foreign key no table. */
function changesOf(database: Database, statement: string, position: number): number {
  try {
    return database.prepare(statement).run().changes;
  } catch (error) {
    if (!(error instanceof AppError) || !error.appCode.startsWith('SQL')) throw error;
    throw new AppError(error.appCode, `statement ${position + 1}: ${error.message}`, { data: error.data });
  }
}

/** The rules that an operator's SQL has beyond those of a statement. */
function checkText(sql: string): void {
  const tokens = tokenize(sql, MAX_TOKENS);
  if (tokens.length > MAX_TOKENS)
    throw refused('so much SQL', 'split it into parts of a few hundred statements, as with "split -l 300 FILE"');
  if (['pragma', '.'].includes(tokens[0]?.text ?? ''))
    throw refused('a PRAGMA or a command of the shell', "select from sqlite_schema or pragma_table_info('NAME')");
  // `checkStatement` finds the usual spellings. SQLite also takes a string for a name in many other places.
  const own = tokens.find((token) => /^_lol_\w*$/.test(unquote(token)));
  if (own !== undefined) throw refused(own.text, 'it belongs to lol');
}

/** Runs one SELECT with `read`. `connection` only compiles it. @throws {RaftError} */
export async function select(
  connection: Connection,
  read: WorkerRead,
  text: string,
  now: number,
  query: RunningQuery,
): Promise<SqlRows> {
  checkText(text);
  if (splitStatements(text).length !== 1) throw refused('this text', 'a read takes one statement');
  const { kind, sql, parameters } = checkStatement(text);
  if (kind === 'schema') throw refused('a change of the schema', 'deploy a migration');
  if (kind === 'write') throw refused('a write', 'pass --write');
  const columns = columnsOf(connection, sql);
  const shape = (row: SqlValue[]): unknown => toRow(row, undefined);
  return { columns, rows: (await read(sql, bind(parameters, []), now, query, undefined, shape)) as SqlValue[][] };
}

function columnsOf(connection: Connection, sql: string): string[] {
  try {
    return connection
      .prepare(sql)
      .columns()
      .map(({ name }) => name);
  } catch (error) {
    throw asAppError(error) ?? error;
  }
}
