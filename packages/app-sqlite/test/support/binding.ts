import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

export const ROOT = fileURLToPath(new URL('../../../../../', import.meta.url));
export const BINDING = process.env['LOL_SQLITE'] ?? 'better-sqlite3';

if (BINDING === 'better-sqlite3') execFileSync(process.execPath, [`${ROOT}tools/bootstrap/build-sqlite.mjs`]);
