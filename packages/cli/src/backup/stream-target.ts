import { constants, type Stats } from 'node:fs';
import { type FileHandle, open, readlink, stat } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { commandProcess } from '../client/command-process.js';
import { LocalFileError } from '../client/local-file-error.js';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { withFileError } from './read-file.js';

/** The file name that means standard output. */
export const STANDARD_OUTPUT = '-';

const READER_TIMEOUT_MS = 10_000;
const POLL_MS = 50;

/** A sequential output whose writes cannot be undone: a pipe, a device or standard output. */
export interface StreamTarget {
  write(bytes: Uint8Array): Promise<void>;
  close(): Promise<void>;
}

/** Follows links. Undefined if the file does not exist. @throws {LocalFileError} */
export async function statIfExists(file: string): Promise<Stats | undefined> {
  try {
    return await stat(file);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw new LocalFileError(`${file} cannot be accessed`, error);
  }
}

/** Resolves symbolic links to their target, which need not exist, so that writing it keeps the link. */
export async function resolveLinks(file: string): Promise<string> {
  let current = file;
  for (let links = 0; links < 40; links++) {
    const next = await readlink(current).catch(() => undefined);
    if (next === undefined) return current;
    current = path.resolve(path.dirname(current), next);
  }
  throw new InvalidArgumentError(`${file} is a link that leads to itself`);
}

/** The folder in which `file` is written. Undefined for standard output, a pipe or a device. */
export async function folderOf(file: string): Promise<string | undefined> {
  if (file === STANDARD_OUTPUT || (await statIfExists(file))?.isFile() === false) return undefined;
  return path.dirname(await resolveLinks(file));
}

/**
 * Opens a pipe, a device or standard output. Undefined if `file` is a regular file or does not exist.
 * @param force Allows overwriting a block device.
 * @throws {InvalidArgumentError | LocalFileError}
 */
export async function streamTarget(file: string, force: boolean): Promise<StreamTarget | undefined> {
  if (file === STANDARD_OUTPUT) return standardOutput();
  const found = await statIfExists(file);
  if (found === undefined || found.isFile()) return undefined;
  if (found.isDirectory()) throw new LocalFileError(`${file} cannot be written`, 'it is a folder');
  if (found.isBlockDevice() && !force)
    throw new InvalidArgumentError(`${file} is a disk, and its contents would be lost: pass --force to overwrite it`);
  const context = `${file} cannot be written`;
  const probe = found.isFIFO() ? await waitForReader(file) : undefined;
  const handle = await withFileError(context, open(file, constants.O_WRONLY));
  await probe?.close();
  return {
    write: (bytes) => withFileError(context, handle.writeFile(bytes)),
    close: () => handle.close(),
  };
}

/**
 * Polls until a FIFO has a reader, since a blocking open could hang forever. The returned handle keeps the reader from
 * seeing EOF until the caller has opened another. It is non-blocking, so it cannot write to a slow reader.
 */
async function waitForReader(file: string): Promise<FileHandle> {
  const end = performance.now() + READER_TIMEOUT_MS;
  for (;;) {
    try {
      return await open(file, constants.O_WRONLY | constants.O_NONBLOCK);
    } catch (error) {
      const context = `${file} cannot be written`;
      if ((error as NodeJS.ErrnoException).code !== 'ENXIO') throw new LocalFileError(context, error);
      if (performance.now() >= end) throw new LocalFileError(context, 'the pipe has no reader');
    }
    await sleep(POLL_MS);
  }
}

function standardOutput(): StreamTarget {
  return {
    write: (bytes) =>
      new Promise((resolve, reject) => {
        commandProcess().stdout.write(bytes, (error) => {
          if (error) reject(new LocalFileError('standard output cannot be written', error));
          else resolve();
        });
      }),
    close: async () => undefined,
  };
}
