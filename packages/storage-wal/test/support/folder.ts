import { cp, mkdtemp, readdir, rm, statfs } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';

const IN_MEMORY = '/dev/shm';
const ENOUGH = 1024 * 1024 * 1024;

/**
 * A new folder; `remove` it at the end. In memory where there is room, for hundreds of stores are opened and synced here and
 * only the tests of syncing itself, which say `onDisk`, care where.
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
 * The files as they are now, without the socket of the lock: what a process that is killed at this moment leaves behind. An open store
 * deletes old segments in the background. If one goes meanwhile, the copy may have a gap that no crash leaves, and is made again.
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
