import { mkdirSync, mkdtempSync, rmSync, statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

const TMPFS = 0x0102_1994;
const RAMFS = 0x8584_58f6;

/** What to remove at the exit, even if the run is interrupted. One listener serves all, because Node warns of many. */
const pending = new Set<() => void>();

function removePending(): void {
  for (const remove of pending) remove();
}

/** Creates a folder for one cluster's data, in `parent` or the temporary directory. */
export function makeDataFolder(parent: string | undefined, name: string): { path: string; remove: () => void } {
  const base = parent ?? tmpdir();
  mkdirSync(base, { recursive: true });
  const folder = mkdtempSync(path.join(base, `lol-bench-${name}-`));
  const remove = (): void => {
    if (pending.delete(remove) && pending.size === 0) process.removeListener('exit', removePending);
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  };
  if (pending.size === 0) process.once('exit', removePending);
  pending.add(remove);
  return { path: folder, remove };
}

/** Returns a warning if the folder is on an in-memory file system, on which syncs cost nothing. */
export function diskWarning(parent: string | undefined): string | undefined {
  const base = parent ?? tmpdir();
  mkdirSync(base, { recursive: true });
  const { type } = statfsSync(base);
  return type === TMPFS || type === RAMFS
    ? `${base} lies in memory: a sync costs nothing there, and nothing measured is durable. ` +
        'Name a folder on a disk with --data.'
    : undefined;
}
