import { createHash } from 'node:crypto';
import { CorruptionError } from '@lolraft/raft-core';
import type { Migrations } from '../migrations.js';
import type { Connection } from '../sql/binding.js';
import { checksOf } from '../sql/check-database.js';
import { errorOf, refused } from '../sql/errors.js';
import { Functions } from '../sql/functions.js';
import { differencesFrom, withNewDatabase } from '../sql/outline.js';
import { hasTable, type SchemaObject, type SqliteDeclaration } from '../sql/schema.js';
import { refuseShadowWrites } from '../sql/shadow-tables.js';
import { checkStatement } from '../sql/statement-rules.js';
import { tokenize } from '../sql/tokens.js';
import { PULL_ADVICE } from '../steps/read-steps.js';
import { adoptColumnTypes } from './column-types.js';

type Problem = Pick<Error, 'message'>;

const OBJECTS = "SELECT type, name, sql FROM sqlite_schema WHERE name NOT GLOB 'sqlite_*' ORDER BY rowid";
const COLUMNS = 'SELECT name, dflt_value, hidden > 1 FROM pragma_table_xinfo(?)';
const MIGRATOR_TABLE = '__drizzle_migrations';
const TEXT_ADVICE = '"sqlite3 FILE .schema" prints a text that does';
const FOLDER_ADVICE = 'migrate the file first, or name its last migration with the option last';
const OWN_FILE = 'it is the database of a node: make a backup of it with backUpDatabase, and restore that';

/**
 * Gives a plain database the line ends and types of the declared schema, and returns all that lol cannot hold.
 * @param connection has the access `load` to a copy of the user's file.
 * @throws {CorruptionError}
 */
export function prepareImport(module: string, connection: Connection, schema: SqliteDeclaration): string[] {
  if (hasTable(connection, '_lol_state')) return [OWN_FILE];
  // A check may depend on the date of its row.
  connection.exec('PRAGMA ignore_check_constraints = ON');
  const unreadable = [...errorOf(() => checkIntegrity(connection))];
  const history = dropMigratorTable(connection, schema);
  const objects = connection.all<SchemaObject>(OBJECTS);
  connection.exec(
    `PRAGMA writable_schema = ON;
     UPDATE sqlite_schema SET sql = replace(sql, char(13, 10), char(10)) WHERE instr(sql, char(13, 10))`,
  );
  const unrunnable = adoptTypes(module, connection, schema);
  connection.endLoad();
  const functions = new Functions(module, connection, refused);
  for (const [, , sql] of objects) functions.addSchema(sql);
  const checks = [
    unreadable,
    ...objects.map((object) => checkObject(connection, object)),
    ...checksOf(module, connection),
    history,
    unrunnable,
    history.length + unrunnable.length > 0 ? [] : checkOutline(module, connection, schema),
  ];
  return [...new Set(messagesOf(checks))];
}

/** Returns why the declared schema cannot run, if so. */
function adoptTypes(module: string, connection: Connection, schema: SqliteDeclaration): Problem[] {
  const adopt = (): void =>
    withNewDatabase(schema, module, { now: Date.now() }, (declared) => adoptColumnTypes(connection, declared));
  const advice = schema.form === 'folder' ? `. ${PULL_ADVICE}` : '';
  return [...errorOf(adopt, (message) => `correct the schema of the app: ${message}${advice}`)];
}

/**
 * The versions of the app replace the records of Drizzle's migrator, which would become wrong. Only these records show
 * whether a migration that changes nothing but rows has run.
 */
function dropMigratorTable(connection: Connection, { schema, history }: SqliteDeclaration): Problem[] {
  if (!hasTable(connection, MIGRATOR_TABLE) || schema.includes(MIGRATOR_TABLE)) return [];
  const records = connection.all(`SELECT * FROM ${MIGRATOR_TABLE}`);
  const count = records.length;
  connection.exec(`DROP TABLE ${MIGRATOR_TABLE}`);
  if (history === undefined || count === history.files.length) return [];
  const counts = `the file has had ${count} migrations, and the app has ${history.files.length}`;
  const lacking = history.files.filter((file) => !isRecorded(file, records.flat())).map(({ name }) => name);
  const names = lacking.length > 0 ? `. It has no record of ${lacking.join(', ')}` : '';
  return [{ message: `${counts}${names}: ${FOLDER_ADVICE}. If its table ${MIGRATOR_TABLE} is wrong, drop that` }];
}

/** The migrator records the hash of a file, and since 1.0 its name. Before that, it could skip a merged one. */
function isRecorded({ name, sql }: Migrations['files'][number], values: readonly unknown[]): boolean {
  const hashes = ['\n', '\r\n'].map((end) => createHash('sha256').update(sql.replaceAll(/\r?\n/g, end)).digest('hex'));
  return [name, ...hashes].some((value) => values.includes(value));
}

/** An error of one check, such as an unknown collation, is a problem too, and does not end the others. */
function messagesOf(checks: readonly Iterable<Problem>[]): string[] {
  const messages: string[] = [];
  for (const check of checks) {
    const run = (): void => {
      for (const { message } of check) messages.push(message);
    };
    for (const { message } of errorOf(run)) messages.push(message);
  }
  return messages;
}

/** The other checks would fail on damage too, with misleading messages. */
function checkIntegrity(connection: Connection): void {
  const found = connection.all<[string]>('PRAGMA integrity_check(5)').flat();
  if (found[0] !== 'ok') throw new CorruptionError(`it is damaged (${found.join('; ').replaceAll('\n', ' ')})`);
}

/** The rules for the statement that would create this object in a migration, and for its defaults. */
function* checkObject(connection: Connection, [type, name, sql]: SchemaObject): Generator<Problem, void> {
  const named = (message: string): string => `in the ${type} ${name}, ${message}`;
  const tokens = tokenize(sql);
  yield* errorOf(() => checkStatement(sql, tokens), named);
  yield* errorOf(() => refuseShadowWrites(connection, tokens), named);
  if (type !== 'table') return;
  for (const [column, value, isGenerated] of connection.all<[string, string | null, bigint]>(COLUMNS, name)) {
    // Other errors only mean that a default is no expression, such as a bare word.
    if (value !== null)
      yield* [...errorOf(() => connection.prepare(`SELECT ${value}`).get(), named)].filter(
        ({ appCode }) => appCode === 'SQL_REFUSED',
      );
    if (isGenerated === 1n && tokens.some(({ text }) => text.includes('\r\n')))
      yield { message: named(`CR LF in a string becomes LF, which may change ${column}: write char(13, 10)`) };
  }
}

function* checkOutline(module: string, connection: Connection, schema: SqliteDeclaration): Generator<Problem, void> {
  const differences = differencesFrom(schema, module, connection, { now: Date.now() });
  const advice = schema.history === undefined ? TEXT_ADVICE : `${FOLDER_ADVICE}. ${PULL_ADVICE}`;
  if (differences.length > 0)
    yield {
      message: `the schema of the app must describe the file: ${advice}. In the file, ${differences.join(', ')}`,
    };
}
