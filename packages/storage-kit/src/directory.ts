import { chmod, mkdir, readdir, realpath, stat } from 'node:fs/promises';
import path from 'node:path';
import { StorageFailedError, StorageFormatError } from '@lolraft/raft-core';
import { errorCode } from './errors.js';
import { NOTES_FILE } from './notes-file.js';
import { syncDirectory } from './retrying.js';

const OWNER_ONLY = 0o700;
const OTHERS = 0o077;
/** Exists while `raftctl convert` converts the directory from one storage to the other. */
const CONVERSION = 'conversion';
/** Names that an empty data directory of any storage may contain. */
const ALLOWED_IN_EMPTY = new Set(['lost+found', 'snapshots', NOTES_FILE, `${NOTES_FILE}.new`]);

/**
 * Returns the canonical path, with symbolic links resolved.
 * @param create Creates the directory and its parents if they are missing.
 * @throws {StorageFormatError} if the directory is missing and `create` is false.
 */
export async function resolveDirectory(directory: string, create: boolean): Promise<string> {
  const absolute = path.resolve(directory);
  try {
    if (create) await createDurably(absolute);
    return await realpath(absolute);
  } catch (error) {
    if (errorCode(error) === 'ENOENT')
      throw new StorageFormatError(
        `${absolute} does not exist: ${create ? 'check its drive and links' : 'name the data directory of a node'}`,
      );
    throw explain(absolute, error);
  }
}

/** Creates a directory and its parents, and syncs the parent of each new one. */
async function createDurably(absolute: string): Promise<void> {
  const first = await mkdir(absolute, { recursive: true, mode: OWNER_ONLY });
  if (first === undefined) return;
  // Windows returns `first` in another spelling, so the root ends the loop too.
  for (let at = absolute; at !== path.dirname(first) && at !== path.dirname(at); at = path.dirname(at))
    await syncDirectory(path.dirname(at));
}

export async function listDirectory(root: string): Promise<ReadonlySet<string>> {
  try {
    return new Set(await readdir(root));
  } catch (error) {
    throw explain(root, error);
  }
}

/** @throws {StorageFormatError} if a conversion of the directory was interrupted. */
export function checkNoConversion(root: string, names: ReadonlySet<string>): void {
  if (names.has(CONVERSION))
    throw new StorageFormatError(
      `the conversion of ${root} was interrupted: finish it with \`raftctl convert ${root}\``,
    );
}

/**
 * @param leftovers The names that a crash of this storage may leave in an empty directory.
 * @throws {StorageFormatError} if the directory has unrelated files.
 */
export function checkEmpty(root: string, names: Iterable<string>, leftovers: readonly string[], storage: string): void {
  const foreign = [...names].filter((name) => !ALLOWED_IN_EMPTY.has(name) && !leftovers.includes(name));
  if (foreign.length === 0) return;
  throw new StorageFormatError(
    `${root} is not empty and holds no store of ${storage} (found ${foreign.slice(0, 3).join(', ')}). ` +
      'Name an empty or new directory, or the one that this node used before.',
  );
}

/**
 * Restricts the directory to its owner, because the log holds all written data. Leaves a directory of another user
 * unchanged, such as a container volume.
 */
export async function makePrivate(root: string): Promise<void> {
  const { uid, mode } = await stat(root);
  if (uid !== process.getuid?.() || (mode & OTHERS) === 0) return;
  try {
    await chmod(root, OWNER_ONLY);
  } catch (error) {
    // File systems without permissions of their own.
    if (!['EPERM', 'ENOTSUP', 'ENOSYS'].includes(errorCode(error) ?? '')) throw explain(root, error);
  }
}

/** Converts a file system error to one that states the remedy. */
export function explain(where: string, error: unknown): unknown {
  switch (errorCode(error)) {
    case 'ENOTDIR':
    case 'EEXIST':
      return new StorageFormatError(`${where} is a file, or lies below one: name a directory`, error);
    case 'EACCES':
    case 'EPERM':
    case 'EROFS':
      return new StorageFailedError(
        `${where} cannot be read and written by this process. Give the user that runs it read and write ` +
          'permission on the directory and everything in it, or run it as its owner.',
        error,
      );
    default:
      return error;
  }
}
