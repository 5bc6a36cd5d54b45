import type { Environment } from '@lolraft/app/internal';
import { Connection } from './binding.js';
import { refused } from './errors.js';
import { Functions } from './functions.js';
import { runDeclared } from './run-migrations.js';
import { objectsOf, type SqliteDeclaration } from './schema.js';
import { changeSchema } from './shadow-tables.js';
import { hasWord, nameOf, tokenize } from './tokens.js';

/** The name of an object, column or key, and what is compared of it. */
type Part = [name: string, definition: string];

/** How the schema of `actual` differs from that of a new database. */
export function differencesFrom(
  declaration: Pick<SqliteDeclaration, 'form' | 'steps' | 'schema'>,
  module: string,
  actual: Connection,
  environment: Environment,
): string[] {
  return withNewDatabase(declaration, module, environment, (fresh) => schemaDifferences(actual, fresh));
}

/** Passes a database in memory with the declared schema to `use`. @throws {AppError} if the schema cannot run. */
export function withNewDatabase<T>(
  declaration: Pick<SqliteDeclaration, 'form' | 'steps' | 'schema'>,
  module: string,
  environment: Environment,
  use: (fresh: Connection) => T,
): T {
  const fresh = new Connection(module, ':memory:');
  try {
    const functions = new Functions(module, fresh, refused);
    functions.use(environment);
    functions.addSchema(declaration.schema);
    fresh.exec('PRAGMA foreign_keys = OFF');
    runDeclared(fresh, declaration, declaration.steps, (sql) => changeSchema(fresh, () => fresh.exec(sql)));
    return use(fresh);
  } finally {
    fresh.close();
  }
}

/** How a schema differs from the declared one. Texts cannot be compared, because `ALTER TABLE` gives other ones. */
export function schemaDifferences(actual: Connection, expected: Connection): string[] {
  const declared = outlineOf(expected);
  const present = outlineOf(actual);
  return [...new Set([...declared.keys(), ...present.keys()])].flatMap((name) => {
    const [has, wanted] = [present.get(name), declared.get(name)];
    if (has === undefined) return `the ${name} is missing`;
    if (wanted === undefined) return `the ${name} is not declared`;
    return has === wanted ? [] : `the ${name} has "${has}" instead of "${wanted}"`;
  });
}

function outlineOf(connection: Connection): Map<string, string> {
  const parts = objectsOf(connection).flatMap(([type, name, sql]): Part[] => {
    if (type !== 'table') return [[`${type} ${name}`, type === 'index' ? indexDefinition(sql) : '']];
    return [
      [`table ${name}`, optionsOf(connection, name, sql)],
      ...columnsOf(connection, name),
      ...keysOf(connection, name).map((key): Part => [`${key} of ${name}`, '']),
    ];
  });
  return new Map(parts.map(([name, definition]) => [name.toLowerCase(), definition]));
}

/** SQL without differences in case, white space and the quotes of names. */
function normalize(sql: string): string {
  return tokenize(sql).map(nameOf).join(' ');
}

function join(...words: (string | false)[]): string {
  return words.filter(Boolean).join(' ');
}

/** No pragma gives the expressions and the condition of an index. */
function indexDefinition(sql: string): string {
  const tokens = tokenize(sql).filter(({ text }) => text !== 'asc');
  const rest = tokens.slice(tokens.findIndex(({ text }) => text === 'on'));
  return join(hasWord(sql, 'unique') && 'unique', ...rest.map(nameOf));
}

function optionsOf(connection: Connection, table: string, sql: string): string {
  const module = /^create virtual table .*? (using .*)/s.exec(normalize(sql))?.[1];
  if (module !== undefined) return module;
  const [[withoutRowid, strict] = []] = connection.all('SELECT wr, strict FROM pragma_table_list(?)', table);
  return join(
    hasWord(sql, 'autoincrement') && 'autoincrement',
    withoutRowid === 1n && 'without rowid',
    strict === 1n && 'strict',
  );
}

function columnsOf(connection: Connection, table: string): Part[] {
  const columns = connection.all<[string, string, bigint, string, bigint]>(
    `SELECT name, type, "notnull", ifnull(dflt_value, 'null'), hidden FROM pragma_table_xinfo(?)`,
    table,
  );
  return columns.map(([name, type, notNull, value, hidden]) => [
    `column ${table}.${name}`,
    join(
      // The name is the key in each row that the app reads, so its case counts.
      name,
      normalize(type),
      notNull === 1n && 'not null',
      normalize(value) !== 'null' && `default ${normalize(value)}`,
      hidden > 1n && 'generated',
    ),
  ]);
}

/** A foreign key that names no column of its parent refers to the primary key. */
function keysOf(connection: Connection, table: string): string[] {
  return [
    `SELECT 'primary key (' || group_concat(name, ', ' ORDER BY pk) || ')'
     FROM pragma_table_xinfo(?) WHERE pk > 0 HAVING count(*) > 0`,
    `SELECT 'unique key (' || group_concat(c.name || iif(upper(coll) = 'BINARY', '', ' collate ' || coll), ', '
       ORDER BY seqno) || ')'
     FROM pragma_index_list(?) i, pragma_index_xinfo(i.name) c WHERE origin = 'u' AND key GROUP BY i.name`,
    `SELECT format('foreign key (%s) references %s (%s)', group_concat("from", ', ' ORDER BY seq), "table",
         group_concat(ifnull("to", parent.name), ', ' ORDER BY seq))
       || iif(on_update = 'NO ACTION', '', ' on update ' || on_update)
       || iif(on_delete = 'NO ACTION', '', ' on delete ' || on_delete)
     FROM pragma_foreign_key_list(?) k LEFT JOIN pragma_table_xinfo(k."table") parent ON pk = seq + 1 GROUP BY id`,
  ].flatMap((sql) => connection.all<[string]>(sql, table).flat());
}
