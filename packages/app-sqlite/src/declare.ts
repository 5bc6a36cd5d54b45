import { createHash } from 'node:crypto';
import type { DatabaseState } from '@lolraft/app';
import { AppError, InvalidArgumentError } from '@lolraft/raft-core';
import type { Database } from './database.js';
import type { SqliteDeclaration } from './sql/schema.js';
import { checkStatement } from './sql/statement-rules.js';
import { splitStatements, tokenize } from './sql/tokens.js';
import { SqliteEngine } from './store/sqlite-engine.js';

// With a plain function type, TypeScript would infer `T` only after it has checked the commands.
/** The `state` of an app whose functions get a `T`. */
export type SqliteState<T> = (() => T & DatabaseState) & { readonly database: object };

/** The name of a column may follow these tokens. */
const BEFORE_COLUMN = new Set(['(', ',', 'as', 'add', 'column', 'to']);
const RESERVED = new Set(['check', 'constraint', 'foreign', 'primary', 'select', 'unique']);

/** SQLite ignores the case of a column's name, but that name is also the key in each row that the app reads. */
function significantTokens(sql: string): string[] {
  return tokenize(sql).map(({ text, start, end }, position, all) =>
    BEFORE_COLUMN.has(all[position - 1]?.text ?? '') && !RESERVED.has(text) ? sql.slice(start, end) : text,
  );
}

/**
 * Declares SQLite as the `state` of `defineApp`. It loads no binding, so clients can import the app.
 * @param schema the statements that create the database of this version in a new cluster.
 * @param wrap makes what commands, queries and `migrate` get in place of the database, such as Drizzle's. It must
 * run no SQL itself.
 * @throws {InvalidArgumentError | AppError} `SQL_REFUSED` for a statement that replicas cannot run.
 */
export function sqlite<T extends object = Database>(
  schema: string,
  wrap?: (database: Database) => T,
): SqliteState<NoInfer<T>> {
  if (typeof schema !== 'string' || (wrap !== undefined && typeof wrap !== 'function'))
    throw new InvalidArgumentError("sqlite needs the text of a schema, such as sqlite('CREATE TABLE notes (text)')");
  // A checkout with CRLF must create the same schema.
  const text = schema.replaceAll('\r\n', '\n');
  const statements = splitStatements(text);
  for (const statement of statements) checkStatement(statement);
  const tokens = statements.map(significantTokens);
  const database: SqliteDeclaration = {
    schema: text,
    wrap,
    fingerprint: createHash('sha256').update(JSON.stringify(tokens)).digest('hex').slice(0, 12),
    createEngine: (machine, options) => new SqliteEngine(machine, options),
  };
  const state = (): never => {
    throw new AppError(
      'OUTSIDE_COMMAND',
      'only commands, queries and migrate get the database: write state: sqlite(schema)',
    );
  };
  return Object.assign(state, { database });
}
