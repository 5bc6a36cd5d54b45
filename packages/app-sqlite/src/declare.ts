import type { DatabaseState } from '@lolraft/app';
import { AppError, InvalidArgumentError } from '@lolraft/raft-core';
import type { Database } from './database.js';
import type { Migrations } from './migrations.js';
import { importFile } from './plain/import-file.js';
import { reportMigrations } from './report/report-migrations.js';
import { operatorApp } from './sql/operator-sql.js';
import type { SqliteDeclaration } from './sql/schema.js';
import { fingerprintsOf } from './steps/fingerprint.js';
import { trackInstalledDrizzle } from './sql/unrun-writes.js';
import { isIndexOnly } from './steps/index-only.js';
import { readSteps, runnableSteps } from './steps/read-steps.js';
import { changesSince, explainChange } from './steps/versions.js';
import { openCopy } from './store/development-copy.js';
import { SqliteEngine } from './store/sqlite-engine.js';

// With a plain function type, TypeScript would infer `T` only after it has checked the commands.
/** The `state` of an app whose functions get a `T`. */
export type SqliteState<T> = (() => T & DatabaseState) & { readonly database: object };

/** Lets `drizzle({ client })` compile if the types of better-sqlite3 are installed. No app can use these members. */
type BetterSqlite3Shape = Record<'prepare' | 'exec' | 'transaction', (unusable: never) => never> &
  Record<'memory' | 'readonly' | 'name' | 'open' | 'inTransaction' | 'pragma' | 'function' | 'aggregate', never> &
  Record<'loadExtension' | 'close' | 'defaultSafeIntegers' | 'backup' | 'table' | 'unsafeMode' | 'serialize', never>;

/**
 * Declares SQLite as the `state` of `defineApp`, with the SQL of each migration by its name. They run in this order,
 * each once. Never edit, rename or delete one that was deployed. A single text is the migration `schema`.
 * @param wrap makes what commands and queries get in place of the database. It must run no SQL itself.
 * @throws {InvalidArgumentError | AppError} `SQL_REFUSED` for a statement that replicas cannot run.
 */
export function sqlite<T extends object = Database>(
  migrations: Readonly<Record<string, string>>,
  wrap?: (database: Database & BetterSqlite3Shape) => T,
): SqliteState<NoInfer<T>>;
/**
 * Declares SQLite as the `state` of `defineApp`. It loads no binding, so clients can import the app.
 * @param schema the statements that create the database, which are the migration `schema`, or {@link migrations}.
 * @param wrap makes what commands, queries and `migrate` get in place of the database, such as Drizzle's. It must
 * run no SQL itself.
 * @throws {InvalidArgumentError | AppError} `SQL_REFUSED` for a statement that replicas cannot run.
 */
export function sqlite<T extends object = Database>(
  // eslint-disable-next-line @typescript-eslint/unified-signatures -- A union would widen `Parameters<typeof sqlite>`.
  schema: string | Migrations,
  wrap?: (database: Database & BetterSqlite3Shape) => T,
): SqliteState<NoInfer<T>>;
export function sqlite(schema: unknown, wrap?: unknown): SqliteState<object> {
  if (wrap !== undefined && typeof wrap !== 'function')
    throw new InvalidArgumentError('sqlite needs the text of a schema or its migrations, and then at most a function');
  const { form, steps: written } = readSteps(schema);
  const steps = runnableSteps(written);
  const fingerprints = fingerprintsOf(written.flatMap(({ statements }) => statements));
  const database: SqliteDeclaration = {
    form,
    steps,
    schema: steps.flatMap(({ statements }) => statements).join(';\n'),
    history: form === 'folder' ? (schema as Migrations) : undefined,
    migrations: written.map(({ name, statements }) => ({ name, checksum: fingerprintsOf(statements).at(-1) })),
    indexOnly: new Set(steps.filter(isIndexOnly).map(({ name }) => name)),
    wrap: wrap as SqliteDeclaration['wrap'],
    fingerprint: fingerprints.at(-1) as string,
    statementsAfter: (fingerprint) =>
      fingerprints.includes(fingerprint) ? runnableSteps(written, fingerprints.indexOf(fingerprint)) : undefined,
    explainChange: (fingerprint) => (form === 'text' ? undefined : explainChange(fingerprint, written)),
    changesSince: (previous) => changesSince(previous as SqliteDeclaration, database),
    operatorApp,
    importFile,
    createEngine: (machine, options) => {
      trackInstalledDrizzle();
      return new SqliteEngine(machine, options);
    },
    openCopy,
    reportMigrations: (options) => reportMigrations(database, options),
  };
  const state = (): never => {
    throw new AppError(
      'OUTSIDE_COMMAND',
      'only commands, queries and migrate get the database: write state: sqlite(schema)',
    );
  };
  return Object.assign(state, { database });
}
