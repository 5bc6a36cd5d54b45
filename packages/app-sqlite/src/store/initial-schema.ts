import type { DeclaredApp } from '@lolraft/app';
import { type Environment, type StateTransaction, versionOf } from '@lolraft/app/internal';
import { AppError, InvalidArgumentError } from '@lolraft/raft-core';
import { Connection } from '../sql/binding.js';
import { asAppError } from '../sql/errors.js';
import { newTrial, type Trial, tryMigrations, withEmptyDatabase } from '../sql/try-migrations.js';
import { Writer } from '../sql/writer.js';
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
    const app = this.#app;
    const hasNames = versionOf(app).migrations !== undefined;
    const environment = {
      get now(): number {
        return date();
      },
      seed: '',
    };
    try {
      if (hasNames) this.#tryMigrations(environment);
      else this.#inMemory(app, environment).connection.close();
      return undefined;
    } catch (thrown) {
      const error = asAppError(thrown);
      if (error === undefined) throw thrown;
      return new AppError(
        error.appCode,
        hasNames
          ? `the migrations of ${app.name} must also run on an empty database: ${error.message}`
          : `correct the schema of version ${app.version} of ${app.name}: ${error.message}`,
      );
    }
  }

  /** A new database with the schema of `app`. */
  #inMemory(app: DeclaredApp, environment: Environment): Writer {
    const writer = new Writer(this.#module, new Connection(this.#module, ':memory:'));
    try {
      writer.migrate([{ app, run: () => undefined }], environment, true);
      writer.commit();
      return writer;
    } catch (error) {
      writer.connection.close();
      throw error;
    }
  }

  #tryMigrations(environment: Trial['environment']): void {
    withEmptyDatabase(this.#module, (writer) => {
      // A wrapper that runs SQL has to fail now.
      writer.stateOf(this.#app);
      tryMigrations(this.#module, writer, newTrial(declarationOf(this.#app), environment));
    });
  }

  /** A query that arrives before the first entry reads the initial schema. */
  read(app: DeclaredApp, environment: Environment): StateTransaction {
    const writer = this.#inMemory(app, environment);
    const transaction = writer.begin(app, 'read', environment);
    return {
      ...transaction,
      end: () => {
        try {
          transaction.end();
        } finally {
          writer.connection.close();
        }
      },
    };
  }
}
