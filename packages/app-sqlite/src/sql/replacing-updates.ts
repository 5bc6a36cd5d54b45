// SQLite 3.53 damages an index if an UPDATE replaces a row, and the action of a foreign key then changes the row that
// is being updated. That would happen on every replica, so no peer could repair it.
import type { Connection } from './binding.js';
import { refused } from './errors.js';
import { tableAt, type Token } from './tokens.js';

const ADVICE = 'with foreign keys, it can damage an index. Delete the other row first, or use an upsert';
const TRIGGER_OF_TABLE = "SELECT name FROM sqlite_schema WHERE type = 'trigger' AND tbl_name = ? COLLATE NOCASE";
const DELETE_ACTION = `SELECT 1 FROM sqlite_schema s, pragma_foreign_key_list(s.name)
  WHERE s.type = 'table' AND on_delete NOT IN ('NO ACTION', 'RESTRICT') LIMIT 1`;

/** @throws {AppError} `SQL_REFUSED` */
export function refuseReplacingUpdate(tokens: readonly Token[]): void {
  for (const phrase of ['UPDATE OR REPLACE', 'ON CONFLICT REPLACE'])
    if (positionsAfter(tokens, phrase).length > 0) throw refused(phrase, ADVICE);
}

/** An insert passes its OR REPLACE on to the updates in its triggers. @throws {AppError} `SQL_REFUSED` */
export function refuseInheritedReplace(connection: Connection, tokens: readonly Token[]): void {
  for (const position of positionsAfter(tokens, 'REPLACE INTO')) {
    const [trigger] = connection.all<[string]>(TRIGGER_OF_TABLE, tableAt(tokens, position)).flat();
    if (trigger !== undefined && connection.all(DELETE_ACTION).length > 0)
      throw refused(`REPLACE into a table with the trigger ${trigger}`, ADVICE);
  }
}

function positionsAfter(tokens: readonly Token[], phrase: string): number[] {
  const words = phrase.toLowerCase().split(' ');
  const starts = [...tokens.keys()].filter((start) => words.every((word, i) => tokens[start + i]?.text === word));
  return starts.map((start) => start + words.length);
}
