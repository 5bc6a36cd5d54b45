// Converts a plain SQLite file into a backup. Equal files give equal bytes, so the initial members form one cluster.
import { constants, existsSync, statSync } from 'node:fs';
import { chmod, copyFile, mkdir, realpath, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { DeclaredApp } from '@lolraft/app';
import { errorMessage, type ImportOptions, type Meta, versionOf } from '@lolraft/app/internal';
import { CorruptionError, InvalidArgumentError, RaftError } from '@lolraft/raft-core';
import { writeBackup } from '../backup.js';
import { Connection } from '../sql/binding.js';
import { isDamage, isDiskError } from '../sql/errors.js';
import { loadBinding } from '../sql/load-binding.js';
import { declarationOf } from '../sql/schema.js';
import { ensureTemporaryFolder } from '../sql/temporary-files.js';
import { importTasks } from './import-tasks.js';
import { prepareImport } from './prepare-import.js';

/** The files of a database. The WAL has the latest rows, and the journal undoes an interrupted transaction. */
const SUFFIXES = ['', '-wal', '-journal'];

/** See `DatabaseDeclaration.importFile`. */
export async function importFile(app: DeclaredApp, options: ImportOptions): Promise<string> {
  const { file, folder, database } = options;
  const { module } = loadBinding(options.sqlite);
  const [copy, backup] = [path.join(folder, 'copy.db'), path.join(folder, 'backup')];
  let connection: Connection | undefined;
  try {
    await mkdir(folder, { recursive: true, mode: 0o700 });
    ensureTemporaryFolder(module, path.resolve(folder));
    if (database === undefined) await copyDatabase(await realpath(file), copy);
    else await writeFile(copy, database(), { mode: 0o600 });
    connection = new Connection(module, copy, 'load');
    const { carried, problems: ofTasks, warning } = await importTasks(app, connection, options.tasks);
    const problems = [...prepareImport(module, connection, declarationOf(app)), ...ofTasks];
    if (problems.length > 0)
      throw new InvalidArgumentError(`correct the following, and start again\n- ${problems.join('\n- ')}`);
    connection.exec('BEGIN');
    const { manifest, migrations } = versionOf(app);
    const meta: Meta = { now: 0, sequence: 0, ...carried?.meta, manifest, inputKeys: 'used', base: '', migrations };
    await writeBackup(backup, connection, { index: 1, term: 1, ...carried, meta });
    if (warning !== undefined) options.warn?.(warning);
    return backup;
  } catch (cause) {
    if (isDamage(cause)) throw new CorruptionError(`it is damaged (${errorMessage(cause)})`, cause);
    if (!isDiskError(cause)) throw cause;
    throw new RaftError('STORAGE_FAILED', `it cannot be copied to ${folder}: ${errorMessage(cause)}`, { cause });
  } finally {
    connection?.close();
    for (const suffix of SUFFIXES) await rm(copy + suffix, { force: true });
  }
}

/** Even to read a database, SQLite may have to write to it or beside it. So it opens only a copy. */
async function copyDatabase(file: string, copy: string): Promise<void> {
  const versions = (): string =>
    SUFFIXES.map((suffix) => statSync(file + suffix, { throwIfNoEntry: false }))
      .map((stats) => `${stats?.size} ${stats?.mtimeMs}`)
      .join();
  const before = versions();
  for (const suffix of SUFFIXES.filter((each) => existsSync(file + each))) {
    await copyFile(file + suffix, copy + suffix, constants.COPYFILE_FICLONE);
    await chmod(copy + suffix, 0o600);
  }
  if (versions() !== before)
    throw new InvalidArgumentError('it has changed while it was read: stop the program that writes to it');
}
