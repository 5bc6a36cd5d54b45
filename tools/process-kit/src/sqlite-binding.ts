import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const SCRIPT = fileURLToPath(new URL('../../../bootstrap/build-sqlite.mjs', import.meta.url));

/** The option `sqlite` of the nodes that tools start. */
export const SQLITE_BINDING = process.env['LOL_SQLITE'] ?? 'better-sqlite3';

/** Compiles the binding if it needs that, which takes a minute the first time. */
export async function prepareSqlite(): Promise<void> {
  if (SQLITE_BINDING === 'better-sqlite3') await promisify(execFile)(process.execPath, [SCRIPT]);
}
