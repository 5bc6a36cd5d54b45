import { cp, mkdtemp, readdir, rm, statfs } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';

const IN_MEMORY = '/dev/shm';
const ENOUGH = 1024 * 1024 * 1024;

/**
 * Creates a folder, which the caller must `remove`. It is in memory if there is space, because the tests open and sync
 * hundreds of stores. Tests of syncing pass `onDisk`.
 */
export async function temporaryFolder(where?: 'onDisk'): Promise<{ path: string; remove(): Promise<void> }> {
  const parent = where !== 'onDisk' && (await hasRoomInMemory()) ? IN_MEMORY : tmpdir();
  const folder = await mkdtemp(path.join(parent, 'lol-wal-'));
  return { path: folder, remove: () => rm(folder, { recursive: true, force: true }) };
}

async function hasRoomInMemory(): Promise<boolean> {
  try {
    const { bavail, bsize } = await statfs(IN_MEMORY);
    return bavail * bsize > ENOUGH;
  } catch {
    return false;
  }
}

/**
 * Copies the files, except the lock socket, as a kill at this moment would leave them. Retries if the store deleted a
 * segment meanwhile, because the copy could have a gap that no crash leaves.
 */
export async function copyStore(from: string, to: string): Promise<void> {
  for (;;) {
    const before = await namesIn(from);
    try {
      await cp(from, to, { recursive: true, filter: (name) => path.basename(path.dirname(name)) !== 'lock' });
      return;
    } catch (error) {
      if ((await namesIn(from)) === before) throw error;
    }
    await rm(to, { recursive: true, force: true });
  }
}

async function namesIn(folder: string): Promise<string> {
  return (await readdir(folder, { recursive: true })).sort().join('\n');
}
