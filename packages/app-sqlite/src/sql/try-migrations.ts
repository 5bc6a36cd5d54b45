// The leader's trial of named migrations. It needs no code of the app, so any thread can run it.
import type { SqlStep } from '@lolraft/app/internal';
import { AppError } from '@lolraft/raft-core';
import { Connection } from './binding.js';
import { asAppError } from './errors.js';
import { differencesFrom } from './outline.js';
import { confirmedDrops, RebuildGuard } from './rebuild-guard.js';
import type { RecordedMigrations, Step } from './replay.js';
import { runDeclared } from './run-migrations.js';
import type { SqliteDeclaration } from './schema.js';
import { Writer } from './writer.js';

export interface Trial extends Pick<SqliteDeclaration, 'form' | 'steps' | 'schema'> {
  readonly pending: readonly SqlStep[];
  /** See `confirmedDrops`. */
  readonly confirmed: readonly string[];
  readonly environment: Omit<RecordedMigrations, 'steps'>;
}

/** @param names those that are pending. Default: all. */
export function newTrial(
  { form, steps, schema, history }: SqliteDeclaration,
  environment: Trial['environment'],
  names?: readonly string[],
): Trial {
  const isPending = ({ name }: { readonly name: string }): boolean => names?.includes(name) ?? true;
  const confirmed = history?.files.filter(isPending).flatMap(({ sql }) => confirmedDrops(sql)) ?? [];
  return { form, steps, schema, pending: steps.filter(isPending), confirmed, environment };
}

export function withEmptyDatabase<T>(module: string, work: (writer: Writer) => T): T {
  const connection = new Connection(module, ':memory:');
  try {
    return work(new Writer(module, connection));
  } finally {
    connection.close();
  }
}

/**
 * Runs the pending migrations with all checks, and undoes them.
 * @returns the JSON of `RecordedMigrations`.
 * @throws {AppError} that names the migration, or a failure of this node.
 */
export function tryMigrations(module: string, writer: Writer, trial: Trial): string {
  try {
    return runTrial(module, writer, trial);
  } finally {
    writer.rollBack();
  }
}

/** Like `tryMigrations`, but leaves the transaction open, also after an error. */
export function runTrial(module: string, writer: Writer, trial: Trial, throwIfAborted?: () => void): string {
  const { connection } = writer;
  const { pending, environment } = trial;
  const isNew = pending.length === trial.steps.length;
  const guard =
    isNew || trial.form !== 'folder' ? undefined : new RebuildGuard(connection, trial.steps, trial.confirmed);
  // `runDeclared` names the migration of a statement. The checks see only the result of all.
  let location = '';
  let steps: readonly Step[];
  try {
    steps = writer.recordMigrations(environment, (run) => {
      runDeclared(connection, trial, pending, (sql) => {
        throwIfAborted?.();
        guard?.check(sql);
        run(sql);
      });
      guard?.finish(pending);
      throwIfAborted?.();
      location = `after ${describe(pending)}: `;
      if (!isNew) checkOutline(module, connection, trial);
    });
  } catch (thrown) {
    const error = asAppError(thrown);
    throw error === undefined ? thrown : new AppError(error.appCode, location + error.message);
  }
  return JSON.stringify({ ...environment, steps } satisfies RecordedMigrations);
}

function describe(pending: readonly SqlStep[]): string {
  const [first = '', ...rest] = pending.map(({ name }) => name);
  const last = rest.at(-1);
  return last === undefined ? `the migration ${first}` : `the migrations ${first} to ${last}`;
}

/** Merged branches run in another order than in a new cluster, on which the app's tests run. */
function checkOutline(module: string, connection: Connection, trial: Trial): void {
  const problems = differencesFrom(trial, module, connection, trial.environment);
  if (problems.length > 0)
    throw new AppError(
      'INVALID_VALUE',
      `the schema differs from that of a new cluster (${problems.join(', ')}): ` +
        'write the pending migrations again, so that they follow the applied ones',
    );
}
