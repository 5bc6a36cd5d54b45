import { createHash } from 'node:crypto';
import type { DatabaseState } from '@lolraft/app';
import { AppError, InvalidArgumentError } from '@lolraft/raft-core';
import type { Database } from './database.js';
import type { Migrations } from './migrations.js';
import { importFile } from './plain/import-file.js';
import { withoutSystemTables } from './plain/shell-schema.js';
import type { SqliteDeclaration } from './sql/schema.js';
import { checkStatement, isKeyPragma } from './sql/statement-rules.js';
import { splitStatements, tokenize } from './sql/tokens.js';
import { openCopy } from './store/development-copy.js';
import { SqliteEngine } from './store/sqlite-engine.js';

// With a plain function type, TypeScript would infer `T` only after it has checked the commands.
/** The `state` of an app whose functions get a `T`. */
export type SqliteState<T> = (() => T & DatabaseState) & { readonly database: object };

/** Lets `drizzle({ client })` compile if the types of better-sqlite3 are installed. No app can use these members. */
type BetterSqlite3Shape = Record<'prepare' | 'exec' | 'transaction', (unusable: never) => never> &
  Record<'memory' | 'readonly' | 'name' | 'open' | 'inTransaction' | 'pragma' | 'function' | 'aggregate', never> &
  Record<'loadExtension' | 'close' | 'defaultSafeIntegers' | 'backup' | 'table' | 'unsafeMode' | 'serialize', never>;

/** The name of a column may follow these tokens. */
const BEFORE_COLUMN = new Set(['(', ',', 'as', 'add', 'column', 'to']);
const RESERVED = new Set(['check', 'constraint', 'foreign', 'primary', 'select', 'unique']);

/** SQLite ignores the case of a column's name, but that name is also the key in each row that the app reads. */
function significantTokens(sql: string): string[] {
  return tokenize(sql).map(({ text, start, end }, position, all) =>
    BEFORE_COLUMN.has(all[position - 1]?.text ?? '') && !RESERVED.has(text) ? sql.slice(start, end) : text,
  );
}

function statementsOf(sql: string): string[] {
  // A checkout with CRLF must create the same schema.
  const statements = splitStatements(sql.replaceAll('\r\n', '\n')).filter((statement) => !isKeyPragma(statement));
  for (const statement of withoutSystemTables(statements)) checkStatement(statement);
  return statements;
}

function statementsOfFile({ name, sql }: Migrations['files'][number]): string[] {
  try {
    // Drizzle's marker also ends a statement that has no semicolon.
    return sql.split('--> statement-breakpoint').flatMap(statementsOf);
  } catch (error) {
    throw error instanceof AppError ? new AppError(error.appCode, `the migration ${name}: ${error.message}`) : error;
  }
}

function textOf(statements: readonly string[]): string {
  return withoutSystemTables(statements).join(';\n');
}

/** The fingerprint of the schema before its first statement, and after each. */
function fingerprintsOf(statements: readonly string[]): string[] {
  const hash = createHash('sha256').update('[');
  const digest = (): string => hash.copy().update(']').digest('hex').slice(0, 12);
  const fingerprints = [digest()];
  for (const [position, sql] of statements.entries()) {
    hash.update((position > 0 ? ',' : '') + JSON.stringify(significantTokens(sql)));
    fingerprints.push(digest());
  }
  return fingerprints;
}

/** See `DatabaseSchema.changesSince`. */
function changesSince({ history: old, fingerprint }: SqliteDeclaration, next: SqliteDeclaration): string | undefined {
  const { history } = next;
  if (old !== undefined && old.last === undefined)
    throw new InvalidArgumentError(
      'new migrations would change the schema of previous: ' +
        'name the last one that it was deployed with, as in migrations(folder, { last: NAME })',
    );
  if (history === undefined) return undefined;
  const changes = next.statementsAfter(fingerprint);
  // Another first migration begins a new history, to which only `migrate` leads.
  if (old === undefined || old.files[0]?.name !== history.files[0]?.name) return changes;
  const [before = [], after = []] = [old, history].map(({ files }) =>
    files.map((file) => fingerprintsOf(statementsOfFile(file)).at(-1)),
  );
  const edited = old.files.find((_, position) => before[position] !== after[position]);
  if (edited === undefined) return changes;
  throw new InvalidArgumentError(
    `the migration ${edited.name} of previous is edited or missing in this version: ` +
      'restore it, check last, and put each change into a new migration',
  );
}

/**
 * Declares SQLite as the `state` of `defineApp`. It loads no binding, so clients can import the app.
 * @param schema the statements that create the database of this version in a new cluster, or its {@link migrations}.
 * @param wrap makes what commands, queries and `migrate` get in place of the database, such as Drizzle's. It must
 * run no SQL itself.
 * @throws {InvalidArgumentError | AppError} `SQL_REFUSED` for a statement that replicas cannot run.
 */
export function sqlite<T extends object = Database>(
  schema: string | Migrations,
  wrap?: (database: Database & BetterSqlite3Shape) => T,
): SqliteState<NoInfer<T>> {
  const history = typeof schema === 'string' ? undefined : schema;
  const isSchema = typeof schema === 'string' || Array.isArray(history?.files);
  if (!isSchema || (wrap !== undefined && typeof wrap !== 'function'))
    throw new InvalidArgumentError(
      "sqlite needs the text of a schema, such as sqlite('CREATE TABLE notes (text)'), or the result of migrations",
    );
  const statements = typeof schema === 'string' ? statementsOf(schema) : schema.files.flatMap(statementsOfFile);
  const fingerprints = fingerprintsOf(statements);
  const database: SqliteDeclaration = {
    schema: textOf(statements),
    history,
    migrations: (history?.files ?? [{ name: 'schema', sql: schema as string }]).map((file) => ({
      name: file.name,
      checksum: fingerprintsOf(statementsOfFile(file)).at(-1),
    })),
    wrap: wrap as SqliteDeclaration['wrap'],
    fingerprint: fingerprints.at(-1) as string,
    statementsAfter: (fingerprint) =>
      fingerprints.includes(fingerprint) ? textOf(statements.slice(fingerprints.indexOf(fingerprint))) : undefined,
    changesSince: (previous) => changesSince(previous as SqliteDeclaration, database),
    importFile,
    createEngine: (machine, options) => new SqliteEngine(machine, options),
    openCopy,
  };
  const state = (): never => {
    throw new AppError(
      'OUTSIDE_COMMAND',
      'only commands, queries and migrate get the database: write state: sqlite(schema)',
    );
  };
  return Object.assign(state, { database });
}
