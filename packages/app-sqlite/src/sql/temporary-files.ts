import { Connection } from './binding.js';
import { isDiskError, isOpenError } from './errors.js';

/** A temporary table that exceeds its cache, so that SQLite creates a file for it. */
const PROBE = 'PRAGMA temp.cache_size = 1; CREATE TEMP TABLE probe AS SELECT zeroblob(65536)';

/** By binding: the folder that was set for its temporary files. */
const folders = new Map<string, string>();

/**
 * Lets SQLite keep its temporary files in `folder` if it cannot write one elsewhere, as on a read-only root file
 * system. That holds for all connections of the binding, in all threads. The files leave no names in the folder.
 *
 * A later folder replaces an earlier one, because the folders of a restore are deleted once the node serves.
 *
 * The pragma is deprecated, but SQLite reads `SQLITE_TMPDIR` only at its first use, which may be the program's own.
 */
export function ensureTemporaryFolder(module: string, folder: string): void {
  if (folders.get(module) === folder) return;
  const connection = new Connection(module, ':memory:');
  try {
    if (!folders.has(module) && hasTemporaryFolder(connection)) return;
    connection.exec(`PRAGMA temp_store_directory = '${folder.replaceAll("'", "''")}'`);
    folders.set(module, folder);
  } finally {
    connection.close();
  }
}

/** The variables that give a child process the folder of `ensureTemporaryFolder`, if the binding has got one. */
export function temporaryFolderEnv(module: string): NodeJS.ProcessEnv {
  const folder = folders.get(module);
  return folder === undefined ? {} : { SQLITE_TMPDIR: folder };
}

function hasTemporaryFolder(connection: Connection): boolean {
  try {
    connection.exec(PROBE);
    return true;
  } catch (error) {
    // Another folder does not help a process that lacks descriptors. Its next open reports that.
    if (isOpenError(error)) return true;
    if (isDiskError(error)) return false;
    throw error;
  }
}
