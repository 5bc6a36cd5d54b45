// Finds the tables whose rows a migration may have made invalid. It reads the statements, because better-sqlite3 has no
// authorizer, and a virtual table cannot have a trigger.
//
// 1. The rows were valid before. Foreign keys are off, so only a statement and its triggers change rows.
// 2. A statement touches the table that it writes, creates, alters or drops, or whose unique index it drops.
// 3. A write also touches what any trigger of that table or view writes, whether or not the trigger fires.
// 4. A touched table needs a check, and so do its shadow tables, and each table that refers to one of those.
// 5. A new column changes no key that others refer to. Its table needs a check only if it has values or a foreign key.
// 6. If the target of a write is not in the schema, all tables need a check.
import type { Connection } from './binding.js';
import { shadowTablesOf } from './shadow-tables.js';
import { foldCase, splitTokens, tableAt, type Token, tokenize, writtenTables } from './tokens.js';

const TABLE_AND_TRIGGERS = `SELECT type, sql, rootpage FROM sqlite_schema
  WHERE type <> 'index' AND tbl_name = ? COLLATE NOCASE`;
const TABLE_OF_UNIQUE_INDEX = `SELECT tbl_name FROM sqlite_schema s, pragma_index_list(s.tbl_name) i
  WHERE s.type = 'index' AND s.name = ? COLLATE NOCASE AND i.name = s.name AND i."unique"`;
const REFERENCES = `SELECT s.name, k."table" FROM sqlite_schema s, pragma_foreign_key_list(s.name) k
  WHERE s.type = 'table'`;
/** Without these words, a new column is NULL in each row, and refers to nothing. */
const CHECKED_COLUMN_WORDS = ['default', 'as', 'references'];

/** Whether a check reads the rows of this table. */
export type TableFilter = (table: string) => boolean;

export class TouchedTables {
  readonly #connection: Connection;
  /** Names are in lower case. A name stays after a drop or a rename, because a foreign key may still have it. */
  readonly #touched = new Set<string>();
  /** The tables that need a check by rule 5. */
  readonly #extended = new Set<string>();
  #hasUnknownTarget = false;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  /** Call before each statement runs, because a later one may drop its triggers. */
  add(sql: string): void {
    for (const tokens of splitTokens(tokenize(sql))) {
      if (['create', 'alter', 'drop'].includes(tokens[0]?.text ?? '')) this.#addSchemaChange(tokens);
      else this.#addWrites(tokens);
    }
  }

  /** Call after the last statement. Undefined if all tables need a check. */
  filter(): TableFilter | undefined {
    if (this.#hasUnknownTarget) return undefined;
    const touched = new Set([...this.#touched, ...this.#shadowsOf(this.#touched)]);
    const checked = new Set([...touched, ...this.#extended]);
    for (const [child, parent] of this.#connection.all<[string, string]>(REFERENCES))
      if (touched.has(foldCase(parent))) checked.add(foldCase(child));
    return (table) => checked.has(foldCase(table));
  }

  #shadowsOf(tables: ReadonlySet<string>): string[] {
    return shadowTablesOf(this.#connection)
      .map(foldCase)
      .filter((name) => tables.has(name.slice(0, name.lastIndexOf('_'))));
  }

  #addWrites(tokens: readonly Token[]): void {
    // The loop also visits the names that it adds.
    const targets = new Set(writtenTables(tokens));
    for (const target of targets) {
      const objects = this.#connection.all<[string, string, bigint]>(TABLE_AND_TRIGGERS, target);
      this.#hasUnknownTarget ||= objects.length === 0;
      this.#touched.add(target);
      for (const [type, sql, rootPage] of objects) {
        if (type === 'trigger') for (const name of writtenTables(bodyOf(sql))) targets.add(name);
        // Without SQLite's defensive mode, a shadow table can have triggers.
        if (type === 'table' && rootPage === 0n) for (const name of this.#shadowsOf(targets)) targets.add(name);
      }
    }
  }

  #addSchemaChange(tokens: readonly Token[]): void {
    const words = tokens.map(({ text }) => text);
    const typePosition = words[1] === 'virtual' ? 2 : 1;
    const [verb, type] = [words[0], words[typePosition]];
    const hasCondition = verb !== 'alter' && words[typePosition + 1] === 'if';
    const start = (hasCondition ? words.indexOf('exists') : typePosition) + 1;
    const name = tableAt(tokens, start);
    if (type === 'index' && verb === 'drop')
      for (const [table] of this.#connection.all<[string]>(TABLE_OF_UNIQUE_INDEX, name))
        this.#touched.add(foldCase(table));
    if (type !== 'table') return;
    const rest = words.slice(start + (words[start + 1] === '.' ? 3 : 1));
    if (verb === 'alter' && rest[0] === 'add') {
      if (rest.some((word) => CHECKED_COLUMN_WORDS.includes(word))) this.#extended.add(name);
      return;
    }
    this.#touched.add(name);
    if (rest[0] === 'rename' && rest[1] === 'to') this.#touched.add(tableAt(tokens, tokens.length - 1));
  }
}

/** The statements of a trigger. Its head has words of writes too. */
function bodyOf(trigger: string): Token[] {
  const tokens = tokenize(trigger);
  return tokens.slice(tokens.findIndex(({ text }) => text === 'begin'));
}
