import { mkdtemp, rm, statfs } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';

const IN_MEMORY = '/dev/shm';
const ENOUGH = 1024 * 1024 * 1024;

/**
 * Creates a folder, which the caller must `remove`. It is in memory if there is space, because the tests open and sync
 * hundreds of stores. Tests of syncing pass `onDisk`.
 */
export async function temporaryFolder(where?: 'onDisk'): Promise<{ path: string; remove(): Promise<void> }> {
  const parent = where !== 'onDisk' && (await hasSpaceInMemory()) ? IN_MEMORY : tmpdir();
  const folder = await mkdtemp(path.join(parent, 'lol-log-'));
  return { path: folder, remove: () => rm(folder, { recursive: true, force: true }) };
}

async function hasSpaceInMemory(): Promise<boolean> {
  try {
    const { bavail, bsize } = await statfs(IN_MEMORY);
    return bavail * bsize > ENOUGH;
  } catch {
    return false;
  }
}
