import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import { resolveInstalled } from '../installed.js';
import { Connection } from './binding.js';

/** The first version in which a checkpoint may run beside a write, as major, minor and patch in base 1,000. */
const MIN_VERSION = 3_051_003;
const ADVICE =
  "pass sqlite: 'node:sqlite', " +
  "or install better-sqlite3 and pass sqlite: 'better-sqlite3' (for raftctl, as --sqlite NAME)";

export interface Binding {
  /** A name or path that `require` can load in any thread. */
  readonly module: string;
  /** See `Engine.build`. */
  readonly build: string;
}

/** @throws {InvalidArgumentError} if the binding is missing or too old. */
export function loadBinding(name: unknown): Binding {
  if (typeof name !== 'string')
    throw new InvalidArgumentError(`an app in SQLite needs the name of a binding: ${ADVICE}`);
  let connection: Connection | undefined;
  try {
    const module = name.startsWith('file:') ? fileURLToPath(name) : resolveInstalled(name);
    connection = new Connection(module, ':memory:');
    const version = String(Object.values(connection.all('SELECT sqlite_version()')[0] ?? [])[0]);
    if (version.split('.').reduce((sum, part) => sum * 1_000 + Number(part), 0) < MIN_VERSION)
      throw new InvalidArgumentError(`it has SQLite ${version}, and versions before 3.51.3 can damage their file`);
    const options = connection
      .all<[string]>('PRAGMA compile_options')
      .filter(([each]) => !each.startsWith('COMPILER='));
    const hash = createHash('sha256').update(options.join()).digest('hex').slice(0, 8);
    return {
      module,
      build: `${module === 'node:sqlite' ? module : 'better-sqlite3'}, SQLite ${version}, options ${hash}`,
    };
  } catch (error) {
    // The error for a binding of another version of Node has several lines. Lists of searched paths are left out.
    const cause = errorMessage(error)
      .replace(/\n(Require stack:| → ).*/s, '')
      .replaceAll('\n', ' ');
    throw new InvalidArgumentError(`${name} cannot be used (${cause}): ${ADVICE}`);
  } finally {
    connection?.close();
  }
}
