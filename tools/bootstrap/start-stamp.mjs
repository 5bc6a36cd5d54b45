// Records which sources a build has compiled, so that `npm start` needs no compiler while they are unchanged.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { root } from './projects.mjs';

const stampOf = (app) => path.join(root, 'node_modules/.cache/lol', `start-${app}`);

function sourcesIn(folder) {
  return readdirSync(path.join(root, folder), { withFileTypes: true })
    .filter(({ name }) => !['node_modules', 'dist', 'reports', 'test'].includes(name))
    .flatMap((entry) => (entry.isDirectory() ? sourcesIn(`${folder}/${entry.name}`) : `${folder}/${entry.name}`));
}

/**
 * Changes whenever a source of the packages, the apps or the demo changes. It is the same on every platform.
 * @returns {string}
 */
export function sourceState() {
  const hash = createHash('sha256');
  const sources = ['packages', 'apps', 'tools/demo'].flatMap(sourcesIn).sort();
  for (const file of [...sources, 'package-lock.json', 'tsconfig.base.json']) {
    // An editor's lock file may be a link to nothing.
    const stats = statSync(path.join(root, file), { bigint: true, throwIfNoEntry: false });
    hash.update(`${file}\0${stats?.mtimeMs}\0${stats?.size}\n`);
  }
  return hash.digest('hex');
}

/** @type {(app: 'kvs' | 'lock', state: string) => boolean} */
export function hasStamp(app, state) {
  return existsSync(stampOf(app)) && readFileSync(stampOf(app), 'utf8') === state;
}

/** @type {(app: 'kvs' | 'lock', state: string) => void} */
export function writeStamp(app, state) {
  mkdirSync(path.dirname(stampOf(app)), { recursive: true });
  writeFileSync(stampOf(app), state);
}
