import type { DeclaredApp } from '@lolraft/app';
import { AppError, InvalidArgumentError } from '@lolraft/raft-core';
import { asAppError } from '../sql/errors.js';
import { newTrial, tryMigrations, withEmptyDatabase } from '../sql/try-migrations.js';
import { declarationOf } from '../sql/schema.js';

/** Milliseconds. */
const QUICK = 50;

/** Tries the declared schema in memory. */
export class InitialSchema {
  /** Whether that takes less time than a thread needs to load the code for it. */
  readonly isQuick: boolean;
  readonly #module: string;
  readonly #app: DeclaredApp;
  /** Whether the initial rows depend on the date, and have not been tried with a leader's date. */
  #needsDate = false;

  /** The first entry records the schema. After that entry, the nodes would refuse a corrected one. */
  constructor(module: string, app: DeclaredApp) {
    this.#module = module;
    this.#app = app;
    const startedAt = performance.now();
    const error = this.#schemaError(() => {
      this.#needsDate = true;
      return 0;
    });
    this.isQuick = error === undefined && performance.now() - startedAt < QUICK;
    // An initial row may satisfy its constraints only with the date of the entry.
    if (error !== undefined && !(this.#needsDate && error.appCode === 'SQLITE_CONSTRAINT'))
      throw new InvalidArgumentError(error.message);
  }

  checkFirstEntry(now: number): void {
    const error = this.#needsDate ? this.#schemaError(() => now) : undefined;
    if (error !== undefined) throw error;
    this.#needsDate = false;
  }

  #schemaError(date: () => number): AppError | undefined {
    const [module, app] = [this.#module, this.#app];
    const declaration = declarationOf(app);
    const environment = {
      get now(): number {
        return date();
      },
      seed: '',
    };
    try {
      withEmptyDatabase(module, (writer) => {
        // A wrapper that runs SQL has to fail now.
        writer.stateOf(app);
        tryMigrations(module, writer, newTrial(declaration, environment));
      });
      return undefined;
    } catch (thrown) {
      const error = asAppError(thrown);
      if (error === undefined) throw thrown;
      return new AppError(
        error.appCode,
        declaration.form === 'text'
          ? `correct the schema of ${app.name}: ${error.message}`
          : `the migrations of ${app.name} must also run on an empty database: ${error.message}`,
      );
    }
  }
}
