import { readdirSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

/** The root of this checkout. */
export const ROOT = fileURLToPath(new URL('../../../../', import.meta.url));
export const FIXTURES = path.join(ROOT, 'tools/compatibility/fixtures');
export const STORAGES = ['wal', 'rocksdb'] as const;

/** The released commits that have fixtures. Each has a folder of its name. */
export function releases(): string[] {
  return readdirSync(FIXTURES).filter((name) => /^[0-9a-f]{7}$/.test(name));
}
