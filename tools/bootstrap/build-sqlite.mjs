// Compiles better-sqlite3, unless that is done. It takes a minute, so `npm ci` leaves it out (`allowScripts`).
import { execSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { root } from './projects.mjs';

const installed = path.join(root, 'node_modules', 'better-sqlite3');
const ADDON = path.join('build', 'Release', 'better_sqlite3.node');

// An addon that was compiled for another version of Node does not load.
if (spawnSync(process.execPath, [path.join(installed, ADDON)]).status !== 0) {
  console.error('compiling better-sqlite3, which takes a minute');
  // In a copy, because several test suites may do this at once.
  const copy = mkdtempSync(path.join(root, 'node_modules', '.better-sqlite3-'));
  const prefix = path.resolve(process.execPath, '../..');
  const hasHeaders = existsSync(path.join(prefix, 'include', 'node', 'node.h'));
  try {
    cpSync(installed, copy, { recursive: true });
    const env = { CFLAGS: '-O1', ...process.env, ...(hasHeaders && { npm_config_nodedir: prefix }) };
    execSync('npm run build-release', { cwd: copy, env, stdio: 'pipe', maxBuffer: 64 * 1024 * 1024 });
    mkdirSync(path.dirname(path.join(installed, ADDON)), { recursive: true });
    renameSync(path.join(copy, ADDON), path.join(installed, ADDON));
  } catch (error) {
    throw new Error(`${error.message}\nbetter-sqlite3 did not compile: it needs Python, make and a C++ compiler`);
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
}
