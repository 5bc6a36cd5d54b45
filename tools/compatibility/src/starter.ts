import { execFile } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import type { Cluster } from './cluster.js';
import { FIXTURES, ROOT } from './fixtures.js';

/**
 * A script that installs the starter as docs/web-app.md does, but with this checkout's better-sqlite3, because older
 * ones compile for minutes.
 */
const INSTALL = `
tar -xzf "$1" --no-same-owner
npm run pack --prefix "$2" -- "$PWD/vendor" lolraft @lolraft/app-sqlite
npm install --ignore-scripts --prefer-offline --no-audit --no-fund ./vendor/lolraft-*.tgz
rm -r node_modules/better-sqlite3
cp -R "$3/node_modules/better-sqlite3" node_modules
npm run build`;

/** Runs a script in the cluster's folder `starter`, and returns its output. @throws with that output, if it fails. */
export async function inStarter(cluster: Cluster, script: string, ...args: readonly string[]): Promise<string> {
  const cwd = path.join(cluster.folder, 'starter');
  mkdirSync(cwd, { recursive: true });
  return (await promisify(execFile)('sh', ['-ec', `exec >&2\n${script}`, 'sh', ...args], { cwd })).stderr;
}

/** Installs and builds the starter of a release, with the packages of the cluster's checkout. */
export async function installStarter(cluster: Cluster, release: string): Promise<void> {
  await inStarter(cluster, INSTALL, path.join(FIXTURES, release, 'starter.tgz'), cluster.checkout, ROOT);
}
