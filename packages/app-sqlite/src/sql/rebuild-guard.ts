// drizzle-kit rebuilds a table with the columns and indexes that its branch has. Its SQL does not tell one that was
// removed on purpose from one that another branch has added, so a comment must confirm the removal.
import type { SqlStep } from '@lolraft/app/internal';
import { AppError } from '@lolraft/raft-core';
import type { Connection } from './binding.js';
import { foldCase, nameOf, tokenize } from './tokens.js';

const NEW = '__new_';
const REMOVED_COLUMNS = `SELECT lower(name) FROM pragma_table_xinfo(?)
  EXCEPT SELECT lower(name) FROM pragma_table_xinfo(?)`;
const INDEXES = "SELECT lower(name) FROM pragma_index_list(?) WHERE origin = 'c'";

/** The names in comments such as `-- drops users.age, by_age`. A comment does not change a checksum. */
export function confirmedDrops(sql: string): string[] {
  return [...sql.matchAll(/^\s*-- drops (.+)/gm)].flatMap(([, names = '']) =>
    names.split(',').map((name) => foldCase(name.trim())),
  );
}

/** Refuses the rebuilds that would lose the work of another branch. */
export class RebuildGuard {
  readonly #connection: Connection;
  readonly #history: readonly SqlStep[];
  readonly #confirmed: readonly string[];
  /** By the table that a rebuild fills: the names in that statement. It may copy a column under another name. */
  readonly #copies = new Map<string, readonly string[]>();
  /** By name: the table of each index that a rebuild has dropped, until a later statement names it. */
  readonly #lostIndexes = new Map<string, string>();

  /** @param history all migrations of the build. */
  constructor(connection: Connection, history: readonly SqlStep[], confirmed: readonly string[]) {
    this.#connection = connection;
    this.#history = history;
    this.#confirmed = confirmed;
  }

  /** Call before each statement. @throws {AppError} */
  check(sql: string): void {
    const names = namesIn(sql);
    const [verb, noun, table = ''] = names;
    const index = objectOf(names, 'index');
    if (index !== undefined) this.#lostIndexes.delete(index);
    if (verb === 'insert' && table.startsWith(NEW)) this.#copies.set(table, names.slice(3, -1));
    const copied = verb === 'drop' && noun === 'table' ? this.#copies.get(NEW + table) : undefined;
    if (copied === undefined) return;
    this.#copies.delete(NEW + table);
    const known = [...this.#confirmed, ...this.#originalParts(table), ...copied.map((name) => `${table}.${name}`)];
    const columns = this.#connection.all<[string]>(REMOVED_COLUMNS, table, NEW + table);
    const lost = columns.map(([name]) => `${table}.${name}`).filter((name) => !known.includes(name));
    if (lost.length > 0) throw lossOf('it', table, 'column', lost.join(', '));
    for (const [name] of this.#connection.all<[string]>(INDEXES, table))
      if (!known.includes(name)) this.#lostIndexes.set(name, table);
  }

  /** Call after the last statement of `pending`. @throws {AppError} */
  finish(pending: readonly SqlStep[]): void {
    for (const [index, table] of this.#lostIndexes) {
      const step = pending.findLast(({ statements }) => statements.some((sql) => creates(namesIn(sql), NEW + table)));
      throw lossOf(`the migration ${step?.name ?? ''}`, table, 'index', index);
    }
  }

  /** The columns and indexes of the migration that has created a table. Every branch that has the table knows them. */
  #originalParts(table: string): string[] {
    for (const step of this.#history) {
      const statements = step.statements.map(namesIn);
      const definition = statements.find((names) => creates(names, table));
      if (definition === undefined) continue;
      const columns = definition.filter((_, i) => definition[i - 1] === ',' || i - 1 === definition.indexOf('('));
      const indexes = statements.flatMap((names) => objectOf(names, 'index') ?? []);
      return [...columns.map((name) => `${table}.${name}`), ...indexes];
    }
    return [];
  }
}

function namesIn(sql: string): string[] {
  return tokenize(sql).map(nameOf);
}

/** The name of the object of this type that a statement creates, alters or drops. */
function objectOf(names: readonly string[], type: 'table' | 'index'): string | undefined {
  const position = names[1] === 'unique' ? 2 : 1;
  if (names[position] !== type) return undefined;
  return names[names[position + 1] === 'if' ? names.indexOf('exists') + 1 : position + 1];
}

function creates(names: readonly string[], table: string): boolean {
  return names[0] === 'create' && objectOf(names, 'table') === table;
}

function lossOf(subject: string, table: string, kind: string, name: string): AppError {
  return new AppError(
    'INVALID_VALUE',
    `${subject} rebuilds the table ${table} without the ${kind} ${name}. If another branch has added that, generate ` +
      `this migration again from the merged schema. To remove it, add the line "-- drops ${name}" to the file`,
  );
}
