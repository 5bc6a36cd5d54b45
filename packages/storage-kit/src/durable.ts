import { type FileHandle, open } from 'node:fs/promises';
import path from 'node:path';
import { rename } from './rename.js';
import { syncHandle } from './sync-handle.js';

/** Opens a file, as `open` of `node:fs/promises` does. A caller may add retries. */
export type OpenFile = (file: string, flags: string) => Promise<FileHandle>;

/** Makes the names in a directory durable: files made, renamed and removed there. */
export async function syncDirectory(directory: string, openFile: OpenFile = open): Promise<void> {
  // Windows cannot sync a directory. Its file systems journal directory entries.
  if (process.platform === 'win32') return;
  const handle = await openFile(directory, 'r');
  try {
    await syncHandle(handle);
  } finally {
    await handle.close();
  }
}

/** Makes the content of a file durable. Its name needs `syncDirectory`. */
export async function syncFile(file: string): Promise<void> {
  const handle = await open(file, 'r+');
  try {
    await syncHandle(handle, 'datasync');
  } finally {
    await handle.close();
  }
}

/** Writes a small file in place, and makes its content durable. Its name needs `syncDirectory`. */
export async function writeSyncedFile(file: string, content: string, mode?: number): Promise<void> {
  const handle = await open(file, 'w', mode);
  try {
    await handle.writeFile(content);
    await syncHandle(handle);
  } finally {
    await handle.close();
  }
}

/** Replaces a small file atomically: a crash leaves the old or the new content. Durable once it resolves. */
export async function replaceFile(file: string, content: Uint8Array, openFile: OpenFile = open): Promise<void> {
  const tempFile = `${file}.new`;
  const handle = await openFile(tempFile, 'w');
  try {
    await handle.writeFile(content);
    await syncHandle(handle);
  } finally {
    await handle.close();
  }
  await rename(tempFile, file);
  await syncDirectory(path.dirname(file), openFile);
}
