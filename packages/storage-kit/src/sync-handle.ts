// The only place that syncs a `FileHandle`: see the lint rule `lol/no-handle-sync`.
import fs from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import { promisify } from 'node:util';
import { errorCode } from './errors.js';

/**
 * Makes an open file durable. With `datasync`, only its content and size.
 *
 * Yarn's Plug'n'Play has its own handles, whose sync methods throw an error without a code, so those are synced by
 * their descriptor. Node's method is preferred, because a `close` waits for it.
 */
export async function syncHandle(
  handle: Pick<FileHandle, 'fd' | 'sync' | 'datasync'>,
  method: 'sync' | 'datasync' = 'sync',
): Promise<void> {
  try {
    await handle[method]();
  } catch (error) {
    // Each system error has a code. A sync that got one is never repeated: the second could succeed without the data.
    if (errorCode(error) !== undefined) throw error;
    await promisify(method === 'sync' ? fs.fsync : fs.fdatasync)(handle.fd);
  }
}
