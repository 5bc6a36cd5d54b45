import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs';
import path from 'node:path';
import type { Repository } from './repository.js';

/** The number of folders in the cache. Servers and builds that still run use the newest ones. */
const MAX_ENTRIES = 8;

/**
 * Returns the site for the current sources and these options. If there is none, `build` gets a temporary folder, and
 * returns the site within it. A failed build is not cached.
 */
export async function cachedSite(
  repository: Repository,
  options: object,
  build: (folder: string) => Promise<string>,
): Promise<string> {
  const cache = path.join(repository.root, '.book');
  const hash = createHash('sha256').update(JSON.stringify(options));
  for (const file of repository.files)
    hash.update(`\0${file}\0`).update(readFileSync(path.join(repository.root, file)));
  const site = path.join(cache, `site-${hash.digest('hex').slice(0, 16)}`);
  if (existsSync(site)) return site;

  mkdirSync(cache, { recursive: true });
  const temporary = mkdtempSync(path.join(cache, 'build-'));
  evictOldest(cache);
  try {
    const built = await build(temporary);
    // A concurrent build of the same sources may have finished first.
    if (!existsSync(site)) renameSync(built, site);
    return site;
  } finally {
    rmSync(temporary, { recursive: true, force: true });
  }
}

function evictOldest(cache: string): void {
  const modified = (folder: string): number => statSync(folder, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const newestFirst = readdirSync(cache)
    .map((name) => path.join(cache, name))
    .sort((a, b) => modified(b) - modified(a));
  for (const folder of newestFirst.slice(MAX_ENTRIES)) rmSync(folder, { recursive: true, force: true });
}
