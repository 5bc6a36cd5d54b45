// drizzle-kit changes a table x in four statements: it creates __new_x, copies the rows, drops x, and renames __new_x.
import type { SqlStep } from '@lolraft/app/internal';
import { AppError } from '@lolraft/raft-core';
import type { Connection } from './binding.js';
import { asAppError } from './errors.js';
import { hasTable, type SchemaForm, type SqliteDeclaration } from './schema.js';
import { legacyRenameOf } from './statement-rules.js';
import { foldCase, nameOf, quoteName, tokenize } from './tokens.js';

const NEW = '__new_';

/** By name: each trigger that a rebuild has dropped, until a later statement names it. */
type LostTriggers = Map<string, { readonly table: string; readonly migration: string }>;

/**
 * Runs all or some steps of a declared schema. Pass all steps of a deploy at once: one may repair an earlier one.
 * @param run runs one statement on `connection`.
 * @throws {AppError} that names the migration. A failure of this node is thrown as it is.
 */
export function runDeclared(
  connection: Connection,
  { form }: Pick<SqliteDeclaration, 'form'>,
  steps: Iterable<SqlStep>,
  run: (sql: string) => void,
): void {
  const lost: LostTriggers = new Map();
  for (const { name, statements } of steps) {
    // The pragma ends with its migration, whose result must not depend on the others of the same deploy.
    let isLegacy = false;
    for (const sql of statements) {
      const runOne = (): void => (form === 'folder' ? runCorrected(connection, sql, run, name, lost) : run(sql));
      const setting = legacyRenameOf(sql);
      try {
        if (setting !== undefined) isLegacy = setting;
        else if (isLegacy) withLegacyRename(connection, runOne);
        else runOne();
      } catch (thrown) {
        const error = asAppError(thrown);
        // The running call may hold this error too, so it is changed in place.
        if (error !== undefined) error.message = locationOf(form, name, sql) + error.message;
        throw error ?? thrown;
      }
    }
  }
  for (const [name, { table, migration }] of lost)
    throw new AppError(
      'INVALID_VALUE',
      `the migration ${migration} rebuilds the table ${table}, which drops its trigger ${name}: ` +
        'run "drizzle-kit generate --custom", and create the trigger again in that file, ' +
        `or write DROP TRIGGER IF EXISTS ${quoteName(name)}`,
    );
}

/** The prefix that locates this statement in an error message. */
export function locationOf(form: SchemaForm, migration: string, sql: string): string {
  const head = tokenize(sql).slice(0, 9).map(nameOf).join('\n');
  const object = /^(?:create|alter)\n(?:\w+\n)??(table|index|view|trigger)\n(?:if\nnot\nexists\n)?([^\n]+)/.exec(head);
  return (form === 'text' ? '' : `the migration ${migration}: `) + (object ? `in the ${object[1]} ${object[2]}, ` : '');
}

/** Whether this statement copies the rows in a rebuild of drizzle-kit. */
export function isRebuildCopy(sql: string): boolean {
  const [verb, , target = ''] = tokenize(sql).map(nameOf);
  return verb === 'insert' && target.startsWith(NEW);
}

/** Corrects drizzle-kit's rebuilds of tables. */
function runCorrected(
  connection: Connection,
  sql: string,
  run: (sql: string) => void,
  migration: string,
  lost: LostTriggers,
): void {
  const names = tokenize(sql).map(nameOf);
  const [verb, noun, target = ''] = names;
  if (noun === 'trigger') lost.delete(target === 'if' ? (names[names.indexOf('exists') + 1] ?? '') : target);
  if (verb === 'drop' && noun === 'table' && columnsOf(connection, NEW + target).length > 0) {
    const triggers = "SELECT name FROM sqlite_schema WHERE type = 'trigger' AND lower(tbl_name) = ?";
    for (const [name] of connection.all<[string]>(triggers, target))
      lost.set(foldCase(name), { table: target, migration });
    keepSequence(connection, target);
  }
  // drizzle-kit 1.0 also drops an index that a rebuild has dropped already.
  if (verb === 'drop' && noun === 'index' && names.length === 3) run(`DROP INDEX IF EXISTS ${quoteName(target)}`);
  else if (!target.startsWith(NEW)) run(sql);
  else if (verb === 'create') run(withoutOwnName(sql, target));
  else if (verb === 'alter') withLegacyRename(connection, () => run(sql));
  else run(correctedCopy(connection, names) ?? sql);
}

/** A CHECK or a foreign key may use the temporary name of its table, which the legacy rename would leave there. */
function withoutOwnName(sql: string, table: string): string {
  return tokenize(sql).reduceRight((text, token, position, all) => {
    const [previous, next] = [all[position - 1], all[position + 1]];
    if (nameOf(token) !== table) return text;
    const head = text.slice(0, token.start);
    if (next?.text === '.') return head + text.slice(next.end);
    return previous?.text === 'references' ? head + text.slice(token.start).replace(NEW, '') : text;
  }, sql);
}

/** The columns that are not generated. */
function columnsOf(connection: Connection, table: string): string[] {
  return connection.all<[string]>('SELECT lower(name) FROM pragma_table_info(?)', table).flat();
}

/**
 * A rebuild's copy without new and generated columns, on which drizzle-kit 0.31 fails. Undefined for other statements.
 * @throws {AppError} if the rebuild also removes a column. That may be a rename, whose values must not be lost.
 */
function correctedCopy(connection: Connection, names: readonly string[]): string | undefined {
  const table = names.at(-1) ?? '';
  const list = names.slice(4, names.indexOf(')'));
  const copy = ['insert', 'into', NEW + table, '(', ...list, ')', 'select', ...list, 'from', table];
  if (names.join() !== copy.join()) return undefined;
  const old = connection.all<[string]>('SELECT lower(name) FROM pragma_table_xinfo(?)', table).flat();
  const stored = columnsOf(connection, NEW + table).filter((name) => list.includes(name));
  const kept = stored.filter((name) => old.includes(name));
  const removed = columnsOf(connection, table).filter((name) => !list.includes(name));
  if (kept.length < stored.length && removed.length > 0)
    throw new AppError(
      'INVALID_VALUE',
      `it rebuilds the table ${table} without ${removed.join(', ')}, and copies columns that are new: ` +
        'generate one migration that only renames or removes columns, and another for the rest',
    );
  const columns = kept.map(quoteName).join(', ');
  return `INSERT INTO ${quoteName(NEW + table)} (${columns}) SELECT ${columns} FROM ${quoteName(table)}`;
}

/** Keeps the sequence of a rebuilt table, or AUTOINCREMENT would use the ids of the last deleted rows again. */
function keepSequence(connection: Connection, table: string): void {
  if (!hasTable(connection, 'sqlite_sequence')) return;
  const highest = 'SELECT max(seq) FROM sqlite_sequence WHERE lower(name) IN (?, ?)';
  connection.run(
    `UPDATE sqlite_sequence SET seq = (${highest}) WHERE lower(name) = ?`,
    table,
    NEW + table,
    NEW + table,
  );
}

/** Runs with `legacy_alter_table`. Without it, SQLite refuses a rename if a view or trigger uses the dropped table. */
function withLegacyRename(connection: Connection, run: () => void): void {
  connection.exec('PRAGMA legacy_alter_table = ON');
  try {
    run();
  } finally {
    connection.exec('PRAGMA legacy_alter_table = OFF');
  }
}
