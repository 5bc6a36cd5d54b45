// npm run build: compiles all projects in one process, so shared files are read once. Then bundles the apps' CLIs.
// `--types` (npm run typecheck) also checks sources that may use fewer types than their tests (tsconfig.src.json).
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { writeCommit } from './commit.mjs';
import { appFolders, projectFolders, root } from './projects.mjs';
import { sourceState, writeStamp } from './start-stamp.mjs';

/** Runs TypeScript 7, and returns its exit code. The package `typescript` is version 6, for tools that use its API. */
export function tsc(...args) {
  // Resolved lazily: the importer may not have installed TypeScript yet.
  const compiler = path.join(createRequire(import.meta.url).resolve('@typescript/native/package.json'), '../bin/tsc');
  return spawnSync(process.execPath, [compiler, ...args], { cwd: root, stdio: 'inherit' }).status ?? 1;
}

/**
 * Incrementally compiles these projects and their dependencies, or all projects. Returns the exit code. An error in
 * one project does not stop the others.
 */
export function build(folders = []) {
  const status = tsc('-b', ...folders);
  writeCommit();
  const apps = appFolders().filter((app) => folders.length === 0 || folders.includes(app));
  if (status !== 0 || apps.length === 0) return status;
  const bundler = path.join(root, 'tools/bootstrap/programs/bundle.mjs');
  return spawnSync(process.execPath, [bundler, ...apps], { cwd: root, stdio: 'inherit' }).status ?? 1;
}

/** Checks all types, and returns the exit code. */
export function typecheck() {
  const special = projectFolders().map((folder) => path.join(folder, 'tsconfig.src.json'));
  const results = [build(), ...special.filter((file) => existsSync(file)).map((file) => tsc('-p', file))];
  return results.find((status) => status !== 0) ?? 0;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const state = sourceState();
  const status = process.argv.includes('--types') ? typecheck() : build();
  if (status === 0) for (const app of ['kvs', 'lock']) writeStamp(app, state);
  process.exit(status);
}
