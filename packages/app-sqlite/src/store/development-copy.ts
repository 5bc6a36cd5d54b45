// For the development mode: gives a copy of a database the schema that the code has now.
import { randomUUID } from 'node:crypto';
import { copyFileSync, existsSync } from 'node:fs';
import path from 'node:path';
import type { DeclaredApp } from '@lolraft/app';
import {
  type CopyOptions,
  hasDatabase,
  type Meta,
  SCHEMA_FIELD,
  type SqlStep,
  type StoredCopy,
  withOwnNames,
} from '@lolraft/app/internal';
import { AppError } from '@lolraft/raft-core';
import { Connection } from '../sql/binding.js';
import { checkForeignKeys } from '../sql/check-database.js';
import { asAppError } from '../sql/errors.js';
import { loadBinding } from '../sql/load-binding.js';
import { createObject, declarationOf, hasTable, objectsOf, tablesOf } from '../sql/schema.js';
import { quoteName } from '../sql/tokens.js';
import { newTrial, runTrial } from '../sql/try-migrations.js';
import { Writer } from '../sql/writer.js';
import { dump } from './dump.js';
import { readRecords } from './records.js';

/** See `DatabaseDeclaration.openCopy`. */
export function openCopy({ file, folder, sqlite }: CopyOptions): StoredCopy {
  const { module } = loadBinding(sqlite);
  const copy = path.join(folder, 'old.db');
  for (const suffix of ['', '-wal']) if (existsSync(file + suffix)) copyFileSync(file + suffix, copy + suffix);
  const old = new Connection(module, copy);
  let fresh: Connection | undefined;
  let lines: ReturnType<typeof dump> | undefined;
  const close = (): void => {
    lines?.return();
    fresh?.close();
    old.close();
  };
  try {
    const { meta, tasks } = readRecords(old);
    const fitTo: StoredCopy['fitTo'] = (app, log) => {
      if (!hasDatabase(app)) throw new AppError('INVALID_VALUE', `version ${app.version} is not in SQLite`);
      const pending = pendingMigrations(app, meta);
      const changes = pending ?? appendedSteps(app, meta);
      try {
        if (pending !== undefined && pending.length > 0) runAsLeader(module, old, app, pending);
        else if (changes !== undefined) run(module, old, app, changes);
        else copyRows(module, old, (fresh = new Connection(module, path.join(folder, 'new.db'), 'load')), app, copy);
      } catch (thrown) {
        const error = asAppError(thrown);
        if (error === undefined || changes === undefined) throw error ?? thrown;
        throw new AppError(error.appCode, `a new statement fails on the old rows (${error.message}): correct that one`);
      }
      if (changes === undefined && declarationOf(app).form !== 'text')
        log('migrations that had run have changed, so the rows were copied to the new tables without running any');
      return { database: (lines = dump(fresh ?? old, 'snapshot')) };
    };
    return { meta, tasks, fitTo, [Symbol.dispose]: close };
  } catch (error) {
    close();
    throw error;
  }
}

/** The migrations yet to run. Undefined if the data has no migration names, or some that ran are edited or gone. */
function pendingMigrations(app: DeclaredApp, { migrations }: Meta): readonly SqlStep[] | undefined {
  const declaration = declarationOf(app);
  const applied = migrations && withOwnNames(migrations, declaration.migrations);
  const checksums = new Map(declaration.migrations.map(({ name, checksum }) => [name, checksum]));
  // After a merge of branches, a new migration need not be the last.
  if (applied?.every(({ name, checksum }) => checksums.get(name) === checksum) !== true) return undefined;
  return declaration.steps.filter((step) => applied.every(({ name }) => name !== step.name));
}

/** The new statements, which may rename or compute data. Undefined if statements that have run are edited or gone. */
function appendedSteps(app: DeclaredApp, { manifest }: Meta): readonly SqlStep[] | undefined {
  return declarationOf(app).statementsAfter(manifest?.fields[0]?.slice(SCHEMA_FIELD.length) ?? '');
}

/** Runs named migrations, and refuses what a cluster would refuse. */
function runAsLeader(module: string, connection: Connection, app: DeclaredApp, pending: readonly SqlStep[]): void {
  const writer = new Writer(module, connection);
  const names = pending.map(({ name }) => name);
  runTrial(module, writer, newTrial(declarationOf(app), { now: Date.now(), seed: randomUUID() }, names));
  writer.commit();
}

/** Runs `changes` with the checks of a migration. Without them, it creates the schema. */
function run(module: string, connection: Connection, app: DeclaredApp, changes?: readonly SqlStep[]): void {
  const writer = new Writer(module, connection);
  const environment = { now: Date.now(), seed: randomUUID() };
  writer.migrate([{ app, changes, run: () => undefined }], environment, changes === undefined);
  writer.commit();
}

/** Creates the schema in `fresh`, and copies the rows by the names of tables and columns. @throws {AppError} */
function copyRows(module: string, old: Connection, fresh: Connection, app: DeclaredApp, oldFile: string): void {
  run(module, fresh, app);
  const triggers = objectsOf(fresh).filter(([type]) => type === 'trigger');
  const targets = tablesOf(fresh);
  const sources = tablesOf(old);
  fresh.exec('PRAGMA foreign_keys = OFF');
  fresh.run('ATTACH ? AS old', oldFile);
  fresh.exec('BEGIN');
  for (const [, name] of triggers) fresh.exec(`DROP TRIGGER main.${quoteName(name)}`);
  for (const { name, columns, rowid } of sources) {
    const table = quoteName(name);
    const target = targets.find((each) => each.name === name);
    const hasValues = (column: string): boolean =>
      old.all(`SELECT 1 FROM ${table} WHERE ${column} IS NOT NULL LIMIT 1`).length > 0;
    if (target === undefined) {
      if (hasValues('1')) throw new AppError('INVALID_VALUE', `the table ${name} is gone`);
      continue;
    }
    const lost = columns.find((column) => column !== rowid && !target.columns.includes(column) && hasValues(column));
    if (lost !== undefined) throw new AppError('INVALID_VALUE', `the column ${lost} of ${name} is gone`);
    const common = columns.filter((column) => target.columns.includes(column)).join();
    // The schema may have inserted initial rows.
    fresh.exec(`DELETE FROM main.${table}`);
    if (common !== '') fresh.exec(`INSERT OR ABORT INTO main.${table} (${common}) SELECT ${common} FROM old.${table}`);
  }
  if (hasTable(old, 'sqlite_sequence') && hasTable(fresh, 'sqlite_sequence'))
    fresh.exec(
      `DELETE FROM main.sqlite_sequence WHERE name IN (SELECT name FROM old.sqlite_sequence);
       INSERT INTO main.sqlite_sequence SELECT * FROM old.sqlite_sequence`,
    );
  for (const trigger of triggers) createObject(fresh, trigger);
  fresh.exec('COMMIT; DETACH old');
  for (const problem of checkForeignKeys(fresh)) throw problem;
}
