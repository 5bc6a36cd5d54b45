import { cp, readdir, rm } from 'node:fs/promises';
import path from 'node:path';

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
