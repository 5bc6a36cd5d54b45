import { isUtf8 } from 'node:buffer';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { checkOptionNames } from '@lolraft/raft-core/client/internal';
import { errorMessage } from '@lolraft/raft-core/internal';

export interface MigrationsOptions {
  /**
   * The name of the last migration to read, or a unique prefix such as `'0001'`. Only a declaration that is the
   * `previous` of another needs it, for data from before 0.5.0. Default: the newest one.
   */
  readonly last?: string | undefined;
}

/** The result of {@link migrations}. */
export interface Migrations extends MigrationsOptions {
  /** The migrations, oldest first. */
  readonly files: readonly { readonly name: string; readonly sql: string }[];
}

/**
 * Reads the folder that `drizzle-kit generate` writes, as the schema for `sqlite`. A new cluster runs all migrations,
 * and a deploy runs those that the data has not had.
 * @param folder a path or a file URL.
 * @throws {InvalidArgumentError} if the folder cannot be read, has a `.sql` file that is no migration, or `last` does
 * not name one migration.
 */
export function migrations(folder: string | URL, options: MigrationsOptions = {}): Migrations {
  checkOptionNames('migrations', options, { last: true }, { only: true });
  const { last } = options;
  try {
    // A bundler may have a class URL of its own.
    const root = String(folder).startsWith('file:') ? fileURLToPath(String(folder)) : (folder as string);
    const files = listFiles(root);
    const names = files.map(([name]) => name);
    if (names.length === 0) throw new Error('there are none');
    const count = last === undefined ? names.length : positionOf(last, names) + 1;
    const read = files.slice(0, count).map(([name, file]) => ({ name, sql: readText(file) }));
    const unlisted = unlistedFiles(root, files);
    if (unlisted.length > 0) throw unlistedError(root, unlisted);
    return { last, files: read };
  } catch (error) {
    if (error instanceof InvalidArgumentError) throw error;
    throw new InvalidArgumentError(
      `cannot read the migrations in ${String(folder)} (${errorMessage(error)}): ` +
        'pass the folder that "drizzle-kit generate" writes, and deploy it with the program',
    );
  }
}

/** drizzle-kit 0.31 lists its files in a journal. Version 1.0 has a folder for each, whose name begins with a time. */
function listFiles(root: string): [name: string, file: string][] {
  const journal = journalOf(root);
  if (existsSync(journal)) return tagsOf(journal).map((tag) => [tag, path.join(root, `${tag}.sql`)]);
  return readdirSync(root)
    .sort()
    .map((name): [string, string] => [name, path.join(root, name, 'migration.sql')])
    .filter(([, file]) => existsSync(file) || existsSync(path.join(file, '..', 'snapshot.json')));
}

function journalOf(root: string): string {
  return path.join(root, 'meta', '_journal.json');
}

/** The files of either layout that are no migrations. A merge may lose an entry, or bring in the other layout. */
function unlistedFiles(root: string, listed: ReturnType<typeof listFiles>): string[] {
  const known = new Set(listed.map(([, file]) => file));
  return readdirSync(root)
    .sort()
    .map((name) => (name.endsWith('.sql') ? path.join(root, name) : path.join(root, name, 'migration.sql')))
    .filter((file) => !known.has(file) && existsSync(file));
}

function unlistedError(root: string, files: readonly string[]): InvalidArgumentError {
  const reason = existsSync(journalOf(root)) ? 'meta/_journal.json does not list it' : 'it has no folder of its own';
  return new InvalidArgumentError(
    `${files.map((file) => `${file} would never run, because ${reason}`).join('; ')}: if it is needed, put its SQL ` +
      'into a new migration from "drizzle-kit generate --custom". Then move the file out of the folder',
  );
}

/** The journal's tags in written order, as for Drizzle's migrator. A merge may disorder their numbers and times. */
function tagsOf(journal: string): string[] {
  const text = readText(journal);
  try {
    const { entries } = JSON.parse(text) as { readonly entries: readonly { readonly tag: string }[] };
    return entries.map(({ tag }) => tag);
  } catch (cause) {
    const problem = /^<{7}/m.test(text) ? 'has a merge conflict: keep the entries of both sides' : 'is damaged';
    throw new Error(`${journal} ${problem}; ${errorMessage(cause)}`, { cause });
  }
}

function positionOf(last: string, names: readonly string[]): number {
  const matches = names.includes(last) ? [last] : names.filter((name) => last !== '' && name.startsWith(last));
  const [match, other] = matches;
  if (match !== undefined && other === undefined) return names.indexOf(match);
  throw new Error(`last is "${last}", which must name one of ${(match === undefined ? names : matches).join(', ')}`);
}

/** Reads a UTF-8 file, and drops its byte order mark. */
function readText(file: string): string {
  const bytes = readFileSync(file);
  if (!isUtf8(bytes)) throw new Error(`${file} must be saved as UTF-8`);
  return new TextDecoder().decode(bytes);
}
