import { cp, readdir, rm, stat } from 'node:fs/promises';
import path from 'node:path';

/**
 * Copies the files as a kill at this moment would leave them. Retries if RocksDB created or deleted a file meanwhile,
 * because the copy would be inconsistent.
 */
export async function copyFolder(from: string, to: string): Promise<void> {
  for (;;) {
    const before = await filesOf(from);
    try {
      // Not the lock: closing a second descriptor of it would release it.
      await cp(from, to, { recursive: true, filter: (name) => path.basename(name) !== 'LOCK' });
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    }
    if ((await filesOf(from)) === before) return;
    await rm(to, { recursive: true, force: true });
  }
}

async function filesOf(folder: string): Promise<string> {
  const names = await readdir(folder, { recursive: true });
  const sizes = names.map((name) =>
    stat(path.join(folder, name)).then(
      ({ size }) => `${name} ${size}`,
      () => `${name} gone`,
    ),
  );
  return (await Promise.all(sizes)).sort().join('\n');
}
