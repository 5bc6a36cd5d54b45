// Builds a tool and its dependencies, runs it with this process's arguments, and exits with its exit code.
import { spawn } from 'node:child_process';
import { constants } from 'node:os';
import path from 'node:path';
import { build } from './build.mjs';
import { installIfNeeded } from './install.mjs';
import { appFolders, root } from './projects.mjs';

/**
 * @param {string} folder of the tool, below tools/
 * @param {{ needsApps?: boolean, entry?: string }} options whether the tool runs the apps, and its main module
 */
export function runTool(folder, { needsApps = true, entry = 'main.js' } = {}) {
  installIfNeeded();
  const status = build([path.join(root, 'tools', folder), ...(needsApps ? appFolders() : [])]);
  if (status !== 0) process.exit(status);
  const main = path.join(root, 'tools', folder, 'dist/src', entry);
  const child = spawn(process.execPath, ['--enable-source-maps', main, ...process.argv.slice(2)], { stdio: 'inherit' });
  // The terminal sends Ctrl-C to the child too, which cleans up. SIGTERM reaches only this process, so forward it.
  process.on('SIGINT', () => undefined);
  process.on('SIGTERM', () => child.kill('SIGTERM'));
  child.on('exit', (code, signal) => process.exit(code ?? 128 + constants.signals[signal]));
}
