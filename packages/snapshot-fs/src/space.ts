import { reserveError } from '@lolraft/storage-kit';
import type { FileSystem } from './file-system.js';

/**
 * Keeps a reserve free for the log, which may share the disk: a node stops if it cannot write its log.
 * @throws {StorageFullError}
 */
export async function checkSpace(fs: FileSystem, directory: string, reserve: number, next: number): Promise<void> {
  if (reserve === 0) return;
  const free = await fs.freeBytes(directory);
  if (free - next >= reserve) return;
  throw reserveError(directory, free, reserve, 'free some space, or in your own program lower reserveBytes');
}
