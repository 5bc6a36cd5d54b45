import { spawnSync } from 'node:child_process';
import { isBuiltin } from 'node:module';
import { fileURLToPath } from 'node:url';

export const ROOT = fileURLToPath(new URL('../../../../../', import.meta.url));

/** `npm run test:system` compiles better-sqlite3 for this Node. `npm test` must not need a compiler. */
const isCompiled =
  spawnSync(process.execPath, [`${ROOT}node_modules/better-sqlite3/build/Release/better_sqlite3.node`]).status === 0;
export const BINDING =
  process.env['LOL_SQLITE'] ?? (isCompiled || !isBuiltin('node:sqlite') ? 'better-sqlite3' : 'node:sqlite');

if (process.env['LOL_SQLITE'] === undefined && BINDING === 'better-sqlite3' && !isCompiled)
  before(function () {
    console.log('  skipped: there is no SQLite binding; "node tools/bootstrap/build-sqlite.mjs" compiles one');
    this.skip();
  });
