// drizzle-kit changes a table x in four statements: it creates __new_x, copies the rows, drops x, and renames __new_x.
import { AppError } from '@lolraft/raft-core';
import type { Connection } from './binding.js';
import { hasTable, type SqliteDeclaration } from './schema.js';
import { foldCase, nameOf, quoteName, splitStatements, tokenize } from './tokens.js';

const NEW = '__new_';

/**
 * Runs all or a part of a declared schema.
 * @param run runs one statement on `connection`.
 * @throws {AppError}
 */
export function runDeclared(
  connection: Connection,
  { history }: SqliteDeclaration,
  text: string,
  run: (sql: string) => void,
): void {
  if (history !== undefined) runMigrations(connection, text, run);
  else for (const sql of splitStatements(text)) run(sql);
}

/** Corrects drizzle-kit's rebuilds of tables. */
function runMigrations(connection: Connection, text: string, run: (sql: string) => void): void {
  /** By name: the table of each trigger that a rebuild has dropped, until a later statement names it. */
  const lostTriggers = new Map<string, string>();
  for (const sql of splitStatements(text)) {
    const names = tokenize(sql).map(nameOf);
    const [verb, noun, target = ''] = names;
    if (noun === 'trigger') lostTriggers.delete(target === 'if' ? (names[names.indexOf('exists') + 1] ?? '') : target);
    if (verb === 'drop' && noun === 'table' && columnsOf(connection, NEW + target).length > 0) {
      const triggers = "SELECT name FROM sqlite_schema WHERE type = 'trigger' AND lower(tbl_name) = ?";
      for (const [name] of connection.all<[string]>(triggers, target)) lostTriggers.set(foldCase(name), target);
      keepSequence(connection, target);
    }
    // drizzle-kit 1.0 also drops an index that a rebuild has dropped already.
    if (verb === 'drop' && noun === 'index' && names.length === 3) run(`DROP INDEX IF EXISTS ${quoteName(target)}`);
    else if (!target.startsWith(NEW)) run(sql);
    else if (verb === 'create') run(withoutOwnName(sql, target));
    else if (verb === 'alter') withLegacyRename(connection, () => run(sql));
    else run(correctedCopy(connection, names) ?? sql);
  }
  for (const [name, table] of lostTriggers)
    throw new AppError(
      'INVALID_VALUE',
      `a migration rebuilds the table ${table}, which drops its trigger ${name}: ` +
        'run "drizzle-kit generate --custom", and create the trigger again in that file, ' +
        `or write DROP TRIGGER IF EXISTS ${quoteName(name)}`,
    );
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
 * drizzle-kit 0.31 also copies new and generated columns, which fails. Undefined for another statement.
 * @throws {AppError} if it also removes a column. That may be a rename, whose values must not be lost.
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
      `a migration rebuilds the table ${table} without ${removed.join(', ')}, and copies columns that are new: ` +
        'generate one migration that only renames or removes columns, and another for the rest',
    );
  const columns = kept.map(quoteName).join(', ');
  return `INSERT INTO ${quoteName(NEW + table)} (${columns}) SELECT ${columns} FROM ${quoteName(table)}`;
}

/** Otherwise AUTOINCREMENT would use the ids of the last deleted rows again. */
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

/** Otherwise SQLite refuses the rename if a view or trigger uses the dropped table. */
function withLegacyRename(connection: Connection, run: () => void): void {
  connection.exec('PRAGMA legacy_alter_table = ON');
  try {
    run();
  } finally {
    connection.exec('PRAGMA legacy_alter_table = OFF');
  }
}
