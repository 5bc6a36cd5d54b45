// SQLite 3.53 damages an index if an UPDATE replaces a row, and the action of a foreign key then changes the row that
// is being updated. That would happen on every replica, so no peer could repair it.
import type { Connection } from './binding.js';
import { refused } from './errors.js';
import { allObjectsOf } from './schema.js';
import { tokenize, unquote } from './tokens.js';

const ADVICE = 'with foreign keys, it can damage an index. Delete the other row first, or use an upsert';

function hasPhrase(sql: string, phrase: string): boolean {
  if (!/replace/i.test(sql)) return false;
  const words = phrase.toLowerCase().split(' ');
  return tokenize(sql).some((_, start, all) => words.every((word, i) => all[start + i]?.text === word));
}

/** @throws {AppError} `SQL_REFUSED` */
export function refuseReplacingUpdate(sql: string): void {
  for (const phrase of ['UPDATE OR REPLACE', 'ON CONFLICT REPLACE'])
    if (hasPhrase(sql, phrase)) throw refused(phrase, ADVICE);
}

/** An insert passes its OR REPLACE on to the updates in triggers. @throws {AppError} `SQL_REFUSED` */
export function refuseInheritedReplace(connection: Connection, sql: string): void {
  if (!hasPhrase(sql, 'REPLACE INTO')) return;
  for (const [type, name, body] of allObjectsOf(connection))
    if (type === 'trigger' && updatesKeyOfParent(connection, body))
      throw refused(`REPLACE beside the trigger ${name}, which updates a key,`, ADVICE);
}

function updatesKeyOfParent(connection: Connection, trigger: string): boolean {
  const names = namesIn(trigger);
  return names.some((name, start) => {
    if (name !== 'set') return false;
    const keys = keysOfParent(connection, names[start - 1] ?? '');
    const clause = names.slice(start, names.indexOf(';', start));
    return clause.some((each, i) => keys.includes(each) && ['set', ',', '('].includes(clause[i - 1] ?? ''));
  });
}

/** At least the columns that the unique keys of a table depend on. None, if deleting its rows causes no action. */
function keysOfParent(connection: Connection, table: string): string[] {
  const actions = `SELECT 1 FROM sqlite_schema s, pragma_foreign_key_list(s.name) k
    WHERE s.type = 'table' AND k."table" = ? COLLATE NOCASE AND on_delete NOT IN ('NO ACTION', 'RESTRICT')`;
  if (connection.all(actions, table).length === 0) return [];
  const texts = connection.all<[string]>(
    `WITH c AS (SELECT * FROM pragma_table_xinfo(?))
     SELECT quote(name) FROM c WHERE pk > 0 OR EXISTS (SELECT 1 FROM c WHERE hidden > 1 AND name IN (
       SELECT k.name FROM pragma_index_list(?) i, pragma_index_info(i.name) k WHERE "unique"))
     UNION SELECT ifnull(s.sql, quote(k.name)) FROM pragma_index_list(?) i, pragma_index_info(i.name) k
       LEFT JOIN sqlite_schema s ON s.name = i.name WHERE "unique"`,
    table,
    table,
    table,
  );
  return [
    'rowid',
    '_rowid_',
    'oid',
    ...texts
      .flat()
      .flatMap(namesIn)
      .filter((name) => !'(,)'.includes(name)),
  ];
}

function namesIn(sql: string): string[] {
  return tokenize(sql).map(unquote);
}
