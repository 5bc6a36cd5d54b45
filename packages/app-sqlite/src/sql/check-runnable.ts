import { AppError } from '@lolraft/raft-core';
import type { Connection } from './binding.js';
import { errorOf } from './errors.js';
import { quoteName, tokenize, unquote } from './tokens.js';

/** SQLite resolves the names in a foreign key, view, trigger or full-text index only when a statement uses it. */
export function* checkRunnable(connection: Connection): Generator<AppError, void> {
  const keys = connection.all<[string, string]>(
    `SELECT s.name, k."table" FROM sqlite_schema s, pragma_foreign_key_list(s.name) k WHERE s.type = 'table'
     AND lower(k."table") NOT IN (SELECT lower(name) FROM sqlite_schema WHERE type = 'table') ORDER BY 1, 2`,
  );
  for (const key of keys)
    yield new AppError('SQLITE_ERROR', `a foreign key of ${key[0]} refers to the missing table ${key[1]}: correct it`);
  const objects = connection.all<[string, string, string]>(
    "SELECT type, tbl_name, sql FROM sqlite_schema WHERE type IN ('view', 'trigger') ORDER BY type DESC, name",
  );
  for (const [type, table, sql] of objects) {
    // These words are reserved, so the first one is the event of a trigger.
    const event = tokenize(sql).find(({ text }) => ['insert', 'update', 'delete'].includes(text))?.text;
    const what = type === 'view' ? `the view ${table}` : `a trigger for each ${event} on ${table}`;
    yield* check(what, () => connection.prepare(statementFor(connection, table, event)));
  }
  const virtual = "SELECT name, sql FROM sqlite_schema WHERE type = 'table' AND rootpage = 0 ORDER BY name";
  for (const [name, sql] of connection.all<[string, string]>(virtual))
    if (hasExternalContent(sql))
      yield* check(`a search in ${name}`, () => connection.prepare(`SELECT * FROM ${quoteName(name)} LIMIT 1`).get());
}

function hasExternalContent(sql: string): boolean {
  return tokenize(sql)
    .map(unquote)
    .some(
      (word, i, words) => word === 'content' && words[i + 1] === '=' && !['', ',', ')'].includes(words[i + 2] ?? ''),
    );
}

function check(what: string, run: () => unknown): Iterable<AppError> {
  return errorOf(run, (message) => `${what} cannot run (${message}): drop it, or create a corrected one`);
}

function statementFor(connection: Connection, table: string, event: string | undefined): string {
  const target = quoteName(table);
  if (event === undefined) return `SELECT * FROM ${target}`;
  if (event === 'insert') return `INSERT INTO ${target} DEFAULT VALUES`;
  if (event === 'delete') return `DELETE FROM ${target}`;
  const columns = connection.all<[string]>('SELECT name FROM pragma_table_info(?)', table);
  return `UPDATE ${target} SET ${columns.map(([name]) => `${quoteName(name)} = NULL`).join()}`;
}
