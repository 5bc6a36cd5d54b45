import { execFileSync } from 'node:child_process';
import { cpSync, lstatSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { root } from '../../src/workspace.js';

/** The dependencies needed to build the packages in a git install. */
const BUILDERS: readonly string[] = ['@typescript/native', 'esbuild', '@types/node'];
/** Tools that users do not install. A git install runs only tools/bootstrap. */
const FOR_DEVELOPERS = /^tools\/(?!bootstrap\/)/;

interface Manifest {
  readonly devDependencies?: Readonly<Record<string, string>>;
}

/** Removes the test and lint dependencies from a package.json. */
function leaveBuilders(file: string): void {
  const { devDependencies = {}, ...manifest } = JSON.parse(readFileSync(file, 'utf8')) as Manifest;
  const left = Object.fromEntries(Object.entries(devDependencies).filter(([name]) => BUILDERS.includes(name)));
  writeFileSync(file, `${JSON.stringify({ ...manifest, devDependencies: left }, undefined, 2)}\n`);
}

/**
 * Creates a repository from the working tree, including uncommitted changes, but without development tools. npm would
 * otherwise install hundreds of megabytes of them before building the packages.
 */
export function cloneWorkingTree(folder: string): string {
  const git = (cwd: string, ...args: readonly string[]): string =>
    execFileSync('git', args, { cwd, encoding: 'utf8', maxBuffer: 64 * 1024 * 1024 });
  const files = git(root, 'ls-files', '-z', '--cached', '--others', '--exclude-standard').split('\0').filter(Boolean);
  for (const file of files.filter((each) => !FOR_DEVELOPERS.test(each))) {
    const from = path.join(root, file);
    if (lstatSync(from, { throwIfNoEntry: false }) === undefined) continue;
    const to = path.join(folder, file);
    cpSync(from, to);
    if (path.basename(file) === 'package.json') leaveBuilders(to);
  }
  git(folder, 'init', '--quiet');
  git(folder, 'add', '--all');
  const author = ['-c', 'user.name=test', '-c', 'user.email=test@localhost', '-c', 'commit.gpgsign=false'];
  git(folder, ...author, 'commit', '--quiet', '--message', 'As it is now');
  return folder;
}
