// Clients load this file too.
import { createHash } from 'node:crypto';
import { InvalidArgumentError } from '@lolraft/raft-core/client/internal';
import type { DeclaredApp, MigrationContext } from './declaration.js';
import { isPlainObject } from './state/check-value.js';
import { hasDatabase, type MigrationRecord } from './state/database.js';

/** A migration of a build. One in SQL has neither function: its engine knows the statements. */
export interface NamedMigration extends MigrationRecord {
  readonly change?: (state: unknown, context: MigrationContext) => unknown;
  readonly rows?: Readonly<Record<string, (row: never, key: never) => unknown>>;
  /** The properties that `rows` may lose, as `TABLE.PROPERTY` or `TABLE.*`. No checksum includes them. */
  readonly drops?: readonly string[];
}

/** @limit Named migrations of one app. */
const MAX_MIGRATIONS = 2_000;
/** @limit Characters of the name of a migration. */
const MAX_NAME = 255;
const ID_LENGTH = 5;

/** A short hash of each name, joined. They are short because each request names the migrations of its caller. */
export function idsOf(migrations: readonly MigrationRecord[]): string {
  return migrations
    .map(({ name }) => createHash('sha256').update(name).digest('base64url').slice(0, ID_LENGTH))
    .join('');
}

/** The single hashes in a result of `idsOf`. */
export function* splitIds(ids: string): Generator<string, void, undefined> {
  for (let at = 0; at < ids.length; at += ID_LENGTH) yield ids.slice(at, at + ID_LENGTH);
}

/** @param declared the option `migrations` of `defineApp`. @throws {InvalidArgumentError} */
export function readMigrations(app: DeclaredApp, declared: unknown = {}): readonly NamedMigration[] {
  if (typeof declared !== 'object' || declared === null || Array.isArray(declared) || Symbol.iterator in declared)
    throw new InvalidArgumentError('migrations must be an object with a property for each name');
  if (hasDatabase(app) && Object.keys(declared).length > 0)
    throw new InvalidArgumentError(
      `the state of ${app.name} is SQLite, so its migrations are SQL: ` +
        'write state: sqlite({ NAME: SQL, ... }) or sqlite(migrations(folder))',
    );
  checkMigrationOrder(Object.keys(declared));
  const all = hasDatabase(app) ? app.state.database.migrations : Object.entries(declared).map(readMigration);
  if (all.length > MAX_MIGRATIONS)
    throw new InvalidArgumentError(`${app.name} has ${all.length} migrations, and the limit is ${MAX_MIGRATIONS}`);
  const ids = new Set<string>();
  for (const { name } of all) {
    const id = idsOf([{ name }]);
    if (name.length === 0 || name.length > MAX_NAME || ids.has(id))
      throw new InvalidArgumentError(
        `give the migration ${JSON.stringify(name)} another name: a unique one of 1 to ${MAX_NAME} characters`,
      );
    ids.add(id);
  }
  return all;
}

/** @param names the keys of an object. @throws {InvalidArgumentError} if they may have lost their written order. */
export function checkMigrationOrder(names: readonly string[]): void {
  const integers = names.filter((name) => String(Number(name) >>> 0) === name);
  if (integers.length > 0 && integers.length < names.length)
    throw new InvalidArgumentError(
      `JavaScript lists the migration ${integers[0]} first, because it is a number: add a word`,
    );
}

function readMigration([name, value]: [string, unknown]): NamedMigration {
  if (isKind(value, 'Function') || isKind(value, 'GeneratorFunction')) return { name, change: value as () => unknown };
  const { rows, drops = [], ...others } = isPlainObject(value) ? value : {};
  const hasRows = isPlainObject(rows) && Object.values(rows).every((each) => isKind(each, 'Function'));
  if (hasRows && Object.keys(others).length === 0)
    return { name, rows: { ...(rows as NamedMigration['rows']) }, drops: readDrops(name, drops, Object.keys(rows)) };
  throw new InvalidArgumentError(
    `migrations.${name} must be a synchronous function of the state, or { rows: { TABLE: (row) => newRow } }`,
  );
}

function readDrops(name: string, drops: unknown, tables: readonly string[]): string[] {
  const isPath = (path: unknown): path is string =>
    typeof path === 'string' && tables.some((table) => path.startsWith(`${table}.`));
  if (Array.isArray(drops) && drops.every(isPath)) return [...drops];
  throw new InvalidArgumentError(
    `migrations.${name}.drops must list properties of its tables, such as ['${tables[0] ?? 'TABLE'}.email']`,
  );
}

function isKind(value: unknown, kind: string): boolean {
  return Object.prototype.toString.call(value) === `[object ${kind}]`;
}
