// The model of a program in SQL: a database of the binding, without lol.
import { createRequire } from 'node:module';
import type { Database } from '@lolraft/app-sqlite';
import { AppError } from '@lolraft/raft-core';
import { SQLITE_BINDING } from '@lolraft/tool-process-kit';
import type { Model } from './program.js';

type Binding = new (file: string) => Omit<Database, 'transaction'>;

const CONSTRAINT = 19;

/** The error that an app gets for a violated constraint. Other errors stay as they are. */
function asAppError(error: unknown): unknown {
  const { code = '', errcode = 0 } = error as { readonly code?: string; readonly errcode?: number };
  const isConstraint = code.startsWith('SQLITE_CONSTRAINT') || (errcode & 0xff) === CONSTRAINT;
  return isConstraint ? new AppError('SQLITE_CONSTRAINT', String(error)) : error;
}

export function plainDatabase(schema: string): Model<Database> {
  const module = createRequire(import.meta.url)(SQLITE_BINDING) as Binding & { readonly DatabaseSync?: Binding };
  const connection = new (module.DatabaseSync ?? module)(':memory:');
  const atomically = <T>(work: () => T): T => {
    connection.exec('SAVEPOINT work');
    try {
      const result = work();
      connection.exec('RELEASE work');
      return result;
    } catch (error) {
      connection.exec('ROLLBACK TO work; RELEASE work');
      throw asAppError(error);
    }
  };
  const state: Database = {
    prepare: (sql) => connection.prepare(sql),
    exec: (sql) => connection.exec(sql),
    transaction:
      (work) =>
      (...parameters) =>
        atomically(() => work(...parameters)),
  };
  connection.exec(`${schema}; PRAGMA foreign_keys = ON`);
  return {
    state,
    command: (work) => atomically(() => work(state)),
    migrate(migrations) {
      connection.exec('PRAGMA foreign_keys = OFF');
      try {
        atomically(() => {
          for (const { intent } of migrations) intent(state);
          if (connection.prepare('PRAGMA foreign_key_check').all().length > 0)
            throw new AppError('SQLITE_CONSTRAINT', 'a foreign key is violated');
        });
      } finally {
        connection.exec('PRAGMA foreign_keys = ON');
      }
    },
  };
}
