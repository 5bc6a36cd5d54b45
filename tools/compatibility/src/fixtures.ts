import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

/** The root of this checkout. */
export const ROOT = fileURLToPath(new URL('../../../../', import.meta.url));
export const FIXTURES = path.join(ROOT, 'tools/compatibility/fixtures');

/** The released commits whose fixtures include `part`. Each has a folder of its name. */
export function releases(part = '.'): string[] {
  return readdirSync(FIXTURES).filter(
    (name) => /^[0-9a-f]{7}$/.test(name) && existsSync(path.join(FIXTURES, name, part)),
  );
}
