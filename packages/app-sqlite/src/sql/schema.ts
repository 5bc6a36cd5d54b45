import type { DeclaredApp } from '@lolraft/app';
import type { DatabaseDeclaration, SqlStep } from '@lolraft/app/internal';
import type { Database } from '../database.js';
import type { Migrations } from '../migrations.js';
import type { Connection } from './binding.js';
import { refused } from './errors.js';
import { shadowTablesOf } from './shadow-tables.js';
import { nameOf, quoteName, tokenize } from './tokens.js';

/** What `sqlite` got: one text, texts by name, or drizzle-kit's folder, whose rebuilds of tables need corrections. */
export type SchemaForm = 'text' | 'names' | 'folder';

export interface SqliteDeclaration extends DatabaseDeclaration {
  readonly form: SchemaForm;
  /** For `runDeclared`: one for each of `migrations`, in that order. */
  readonly steps: readonly SqlStep[];
  /** All statements, to search them for names. */
  readonly schema: string;
  /** Set for a folder. */
  readonly history: Migrations | undefined;
  /** The rest of `steps`, if their first statements have this fingerprint. */
  statementsAfter(fingerprint: string): readonly SqlStep[] | undefined;
  readonly wrap: ((database: Database) => object) | undefined;
}

export function declarationOf({ state }: DeclaredApp): SqliteDeclaration {
  return Reflect.get(state, 'database') as SqliteDeclaration;
}

export type SchemaObject = [type: string, name: string, sql: string];

/**
 * The app's objects: the oldest first, and triggers last. The order decides between indexes of equal cost. Shadow
 * tables are left out, because their SQL differs between nodes after a rename.
 */
export function objectsOf(connection: Connection): SchemaObject[] {
  const shadows = shadowTablesOf(connection);
  return connection
    .all<SchemaObject>(
      `SELECT type, name, sql FROM sqlite_schema WHERE name NOT GLOB 'sqlite_*' AND name NOT GLOB '_lol_*'
       ORDER BY type = 'trigger', rowid`,
    )
    .filter(([type, name]) => type !== 'table' || !shadows.includes(name));
}

export function hasTable(connection: Connection, name: string): boolean {
  return connection.all("SELECT 1 FROM sqlite_schema WHERE type = 'table' AND name = ?", name).length > 0;
}

/** Skips a shadow table that its virtual table has created. */
export function createObject(connection: Connection, [type, name, sql]: SchemaObject): void {
  if (type !== 'table' || !hasTable(connection, name)) connection.run(sql);
}

export interface TableInfo {
  readonly name: string;
  /** Whether a virtual table keeps its data in it. */
  readonly isShadow: boolean;
  /** A name of the rowid that no column hides. Undefined for a table without rowid. */
  readonly rowid: string | undefined;
  /** The rowid and all columns that are not generated, as SQL. */
  readonly columns: readonly string[];
}

/** The app's tables that store rows, by name. @throws {AppError} `SQL_REFUSED` */
export function tablesOf(connection: Connection): TableInfo[] {
  const tables = connection.all<[string, string, bigint]>(
    `SELECT name, type, wr FROM pragma_table_list WHERE schema = 'main' AND type IN ('table', 'shadow')
     AND name NOT GLOB 'sqlite_*' AND name NOT GLOB '_lol_*' ORDER BY name`,
  );
  return tables.map(([name, type, withoutRowid]) => {
    const all = connection.all<[string, bigint]>('SELECT name, hidden FROM pragma_table_xinfo(?)', name);
    const columns = all.filter(([, hidden]) => hidden === 0n).map(([column]) => quoteName(column));
    const isShadow = type === 'shadow';
    if (withoutRowid === 1n) return { name, isShadow, rowid: undefined, columns };
    const rowid = ['rowid', '_rowid_', 'oid'].find((each) => all.every(([column]) => column.toLowerCase() !== each));
    if (rowid === undefined) throw refused(`the table ${name}`, 'rename one of the columns rowid, _rowid_ and oid');
    return { name, isShadow, rowid, columns: [rowid, ...columns] };
  });
}

/** The names that a statement calls in an index or in a generated column. */
export function indexedFunctions(sql: string): string[] {
  const names = tokenize(sql).map(nameOf);
  const calls = (from: number, to: number): string[] =>
    names.slice(from, to).filter((_, i) => names[from + i + 1] === '(');
  if (names.slice(1, 3).includes('index')) return calls(names.indexOf('('), names.length);
  if (names[1] !== 'table') return [];
  return names.flatMap((name, start) => {
    if (name !== 'as' || names[start + 1] !== '(') return [];
    let end = start + 2;
    for (let depth = 1; depth > 0 && end < names.length; end++)
      depth += Number(names[end] === '(') - Number(names[end] === ')');
    return calls(start, end);
  });
}
