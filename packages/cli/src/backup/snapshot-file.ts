import { randomBytes } from 'node:crypto';
import { type FileHandle, link, open, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { CorruptionError, InvalidArgumentError, type SnapshotPart } from '@lolraft/raft-core';
import { type GroupsContents, type ResourceHeader, verifyAnyBackup } from '@lolraft/raft-core/internal';
import { LocalFileError } from '../client/local-file-error.js';
import { errorCode, syncDirectory } from '@lolraft/storage-kit';
import { lacksHardLinks, rename, syncHandle } from '@lolraft/storage-kit/internal';
import type { StateCounts, StateReader } from './app-backup.js';
import { withFileError, readFile } from './read-file.js';
import { statIfExists, streamTarget, type StreamTarget, resolveLinks } from './stream-target.js';

export interface SavedFile {
  readonly file: string;
  readonly index: number;
  readonly size: number;
  /** The number of groups, including `main`. Undefined for the snapshot of one group, and for shards. */
  readonly groups?: number;
}

function countGroups(others: GroupsContents | undefined): Pick<SavedFile, 'groups'> {
  return others === undefined ? {} : { groups: others.saved.length + 1 };
}

/**
 * Saves a snapshot atomically: writes a temporary file in the same folder, syncs and verifies it, and renames it. A
 * symbolic link is followed and kept. Pipes, devices and standard output (`-`) get the bytes as they arrive, so their
 * reader has a complete, verified snapshot only if this resolves.
 * @param readState As for `inspectFile`.
 * @param parts Not iterated until the temporary file is open.
 * @throws {InvalidArgumentError} if the file exists and `replace` is false.
 * @throws {LocalFileError} if the file cannot be written.
 * @throws {CorruptionError | UnknownEntryError} if a cluster could not start from the received snapshot.
 */
export async function saveFile(
  file: string,
  parts: AsyncIterable<SnapshotPart>,
  readState: StateReader,
  replace: boolean,
  onProgress: (received: number, size: number) => void,
): Promise<SavedFile> {
  const stream = await streamTarget(file, replace);
  if (stream !== undefined) return { file, ...(await sendParts(stream, parts, readState, onProgress)) };
  return writeAtomically(file, replace, async (temporary) => {
    const context = `${file} cannot be written`;
    const last = await writeParts(await withFileError(context, open(temporary, 'r+')), parts, context, onProgress);
    // Reads the written file back, as a new cluster would.
    const { header, groups } = await verifyAnyBackup(readFile(temporary), readState);
    checkIndex(header, last.index);
    return { file, index: last.index, size: last.size, ...countGroups(groups) };
  });
}

/**
 * Lets `write` fill and sync an empty temporary file, which then becomes `file`.
 * @throws {InvalidArgumentError | LocalFileError} as `saveFile`.
 */
export async function writeAtomically<T>(
  file: string,
  replace: boolean,
  write: (temporary: string) => Promise<T>,
): Promise<T> {
  if (!replace && (await statIfExists(file)) !== undefined) throw fileExistsError(file);
  const target = await resolveLinks(file);
  const name = `.${path.basename(target)}.${randomBytes(6).toString('hex')}.partial`;
  const temporary = path.join(path.dirname(target), name);
  // The file is owner-only, because it contains all data of the store.
  await withFileError(`${file} cannot be written`, writeFile(temporary, '', { flag: 'wx', mode: 0o600 }));
  try {
    const result = await write(temporary);
    await commitFile(temporary, target, replace);
    return result;
  } finally {
    await rm(temporary, { force: true });
  }
}

/** Writes all parts to the target, and verifies them by reading them as a new cluster would. */
async function sendParts(
  target: StreamTarget,
  parts: AsyncIterable<SnapshotPart>,
  readState: StateReader,
  onProgress: (received: number, size: number) => void,
): Promise<Omit<SavedFile, 'file'>> {
  let last: SnapshotPart | undefined;
  let received = 0;
  async function* sent(): AsyncGenerator<Uint8Array, void, undefined> {
    for await (const part of parts) {
      await target.write(part.bytes);
      received += part.bytes.length;
      last = part;
      onProgress(received, part.size);
      yield part.bytes;
    }
  }
  try {
    const { header, groups } = await verifyAnyBackup(sent(), readState);
    // The generator assigns `last`, which the compiler cannot see.
    const { index, size } = checkComplete(last, received);
    checkIndex(header, index);
    return { index, size, ...countGroups(groups) };
  } finally {
    await target.close();
  }
}

function checkComplete(last: SnapshotPart | undefined, received: number): SnapshotPart {
  if (last === undefined || received !== last.size)
    throw new CorruptionError(`only ${received} of ${last?.size ?? 0} bytes of the snapshot arrived`);
  return last;
}

/** Writes and syncs all parts; resolves with the last one. */
async function writeParts(
  handle: FileHandle,
  parts: AsyncIterable<SnapshotPart>,
  context: string,
  onProgress: (received: number, size: number) => void,
): Promise<SnapshotPart> {
  let last: SnapshotPart | undefined;
  let received = 0;
  try {
    for await (const part of parts) {
      await withFileError(context, handle.writeFile(part.bytes));
      received += part.bytes.length;
      last = part;
      onProgress(received, part.size);
    }
    await withFileError(context, syncHandle(handle));
  } finally {
    await handle.close();
  }
  return checkComplete(last, received);
}

function checkIndex({ index }: ResourceHeader, announced: number): void {
  if (index !== announced)
    throw new CorruptionError(`the received snapshot has index ${index}, not the announced ${announced}`);
}

function fileExistsError(file: string): InvalidArgumentError {
  return new InvalidArgumentError(`${file} already exists: name another file, or pass --force`);
}

async function commitFile(temporary: string, file: string, replace: boolean): Promise<void> {
  const context = `${file} cannot be written`;
  if (replace) await withFileError(context, rename(temporary, file));
  else if (!(await tryLink(temporary, file))) await renameExclusively(temporary, file);
  await withFileError(context, syncDirectory(path.dirname(file)));
}

/** Unlike a rename, a link never replaces a file created meanwhile. Returns false if hard links are unsupported. */
async function tryLink(temporary: string, file: string): Promise<boolean> {
  try {
    await link(temporary, file);
    return true;
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    if (code === 'EEXIST') throw fileExistsError(file);
    if (lacksHardLinks(error)) return false;
    throw new LocalFileError(`${file} cannot be written`, error);
  }
}

/** Reserves the name with an empty file, so that the rename replaces no other. A crash may leave that empty file. */
async function renameExclusively(temporary: string, file: string): Promise<void> {
  const context = `${file} cannot be written`;
  await writeFile(file, '', { flag: 'wx', mode: 0o600 }).catch((error: unknown) => {
    throw errorCode(error) === 'EEXIST' ? fileExistsError(file) : new LocalFileError(context, error);
  });
  try {
    await rename(temporary, file);
  } catch (error) {
    await rm(file, { force: true });
    throw new LocalFileError(context, error);
  }
}

export interface FileInfo extends ResourceHeader {
  readonly counts: StateCounts;
}

/**
 * Reads and verifies a snapshot file, and returns its header and counts.
 * @param readState The reader of the app that owns the state.
 * @throws {LocalFileError | CorruptionError | UnknownEntryError}
 */
export async function inspectFile(file: string, readState: StateReader): Promise<FileInfo> {
  const { header, result, groups } = await verifyAnyBackup(readFile(file), readState);
  return { ...header, counts: { ...result, ...countGroups(groups) } };
}
