import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

/** The root of this checkout. */
export const ROOT = fileURLToPath(new URL('../../../../', import.meta.url));
export const FIXTURES = path.join(ROOT, 'tools/compatibility/fixtures');

/** Folders with data and backups in the formats of these cluster versions, from before their first release. */
export const UNRELEASED = ['version-9', 'version-10'];
/** The folder with the data of a service that was stopped while it restored a backup shard by shard. */
export const STAGED = 'staged-backup';

/** The released commits whose fixtures include `part`. Each has a folder of its name. */
export function releases(part = '.'): string[] {
  return readdirSync(FIXTURES).filter(
    (name) => /^[0-9a-f]{7}$/.test(name) && existsSync(path.join(FIXTURES, name, part)),
  );
}

/** What a release has recorded in a folder. Each `file` lacks its extension. */
export function recordings(release: string, part: string): { name: string; file: string }[] {
  const folder = path.join(FIXTURES, release, part);
  const names = new Set(readdirSync(folder).map((file) => path.parse(file).name));
  return [...names].map((name) => ({ name, file: path.join(folder, name) }));
}
