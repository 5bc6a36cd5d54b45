import { renameSync as systemRenameSync } from 'node:fs';
import * as fs from 'node:fs/promises';
import { RETRY_MS, retryOpen, WAIT_MS } from './descriptors.js';
import { errorCode } from './errors.js';

const isInUse = (error: unknown): boolean => ['EPERM', 'EACCES', 'EBUSY'].includes(errorCode(error) ?? '');

async function isDirectory(name: string): Promise<boolean> {
  try {
    return (await fs.lstat(name)).isDirectory();
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return false;
    throw error;
  }
}

/**
 * Renames as POSIX does. Windows does not replace an empty directory. It also refuses while a reader, such as a virus
 * scanner, has one of the files open, so this waits up to ten seconds there.
 */
export async function rename(from: string, to: string): Promise<void> {
  if (process.platform !== 'win32') return fs.rename(from, to);
  if (await isDirectory(to)) {
    // This fails, and waiting would not help.
    if (!(await isDirectory(from))) return fs.rename(from, to);
    await fs.rmdir(to);
  }
  await retryOpen(() => fs.rename(from, to), isInUse);
}

/** Like `rename`, for a target that is no directory. It blocks the thread while it waits. */
export function renameSync(from: string, to: string): void {
  const deadline = performance.now() + WAIT_MS;
  for (;;) {
    try {
      systemRenameSync(from, to);
      return;
    } catch (error) {
      if (process.platform !== 'win32' || !isInUse(error) || performance.now() >= deadline) throw error;
    }
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RETRY_MS);
  }
}
