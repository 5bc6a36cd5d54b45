// npm start: installs, builds and runs a local cluster of apps/kvs, or with --lock of apps/lock.
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { constants } from 'node:os';
import path from 'node:path';
import { build } from './build.mjs';
import { installIfNeeded } from './install.mjs';
import { compileSources } from './compile-sources.mjs';
import { bundlePrograms } from './programs/bundle.mjs';
import { root, withDependencies } from './projects.mjs';
import { hasStamp, sourceState, writeStamp } from './start-stamp.mjs';

/** `launcher` is the project whose `main` starts the cluster. */
const app = process.argv.includes('--lock')
  ? { name: 'lock', launcher: 'apps/lock', main: 'local-cluster.js', what: 'the lock service' }
  : { name: 'kvs', launcher: 'tools/demo', main: 'main.js', what: 'the key-value server' };
const appFolder = path.join(root, 'apps', app.name);
const launcher = path.join(root, app.launcher);
/** With raftctl, because users try it on this cluster. */
const projects = [...new Set([appFolder, launcher, path.join(root, 'apps/raftctl')])];
const main = path.join(launcher, 'dist/src', app.main);

/** Uses the incremental build if the checkout has been built before. A new clone skips tests and type checks. */
async function compile() {
  if (existsSync(path.join(appFolder, 'dist/tsconfig.tsbuildinfo'))) return build(projects);
  const status = compileSources(withDependencies(projects), { declaration: false });
  if (status === 0) await bundlePrograms([appFolder]);
  return status;
}

installIfNeeded();
const state = sourceState();
const isBuilt = existsSync(main) && existsSync(path.join(appFolder, 'dist/src'));
if (!isBuilt || !hasStamp(app.name, state)) {
  // Write to standard error, so that standard output has only the cluster's output.
  console.error(`building ${app.what}`);
  const status = await compile();
  if (status !== 0) process.exit(status);
  writeStamp(app.name, state);
}

const child = spawn(process.execPath, ['--enable-source-maps', main, ...process.argv.slice(2)], { stdio: 'inherit' });
// The terminal signals the child too. Forward signals that are sent only to this process.
// On Windows, all signals come from the terminal, and `kill` would give the child no time to stop its nodes.
const forward = (signal) => process.platform !== 'win32' && child.kill(signal);
for (const signal of ['SIGTERM', 'SIGHUP', 'SIGUSR2']) process.on(signal, () => forward(signal));
process.on('SIGINT', () => {
  if (!process.stdin.isTTY) forward('SIGINT');
});
child.on('error', (error) => {
  console.error(error.message);
  process.exit(1);
});
child.on('exit', (code, signal) => process.exit(code ?? 128 + constants.signals[signal]));
