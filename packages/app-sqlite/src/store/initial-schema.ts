import type { DeclaredApp } from '@lolraft/app';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { asAppError } from '../sql/errors.js';
import { newTrial, tryMigrations, withEmptyDatabase } from '../sql/try-migrations.js';
import { declarationOf } from '../sql/schema.js';

/** Milliseconds within which the trial of a schema counts as quick. */
const QUICK = 50;

/**
 * Tries the declared schema in memory, so that a mistake in it stops the start.
 * @returns whether that takes less time than a thread needs to load the code for it.
 * @throws {InvalidArgumentError}
 */
export function tryInitialSchema(module: string, app: DeclaredApp): boolean {
  const declaration = declarationOf(app);
  const startedAt = performance.now();
  const date = { isRead: false };
  const environment = {
    get now(): number {
      date.isRead = true;
      return 0;
    },
    seed: '',
  };
  try {
    withEmptyDatabase(module, (writer) => {
      // A wrapper that runs SQL has to fail now.
      writer.stateOf(app);
      tryMigrations(module, writer, newTrial(declaration, environment));
    });
    return performance.now() - startedAt < QUICK;
  } catch (thrown) {
    const error = asAppError(thrown);
    if (error === undefined) throw thrown;
    // An initial row may satisfy its constraints only with the leader's date.
    if (date.isRead && error.appCode === 'SQLITE_CONSTRAINT') return false;
    throw new InvalidArgumentError(
      declaration.form === 'text'
        ? `correct the schema of ${app.name}: ${error.message}`
        : `the migrations of ${app.name} must also run on an empty database: ${error.message}`,
    );
  }
}
