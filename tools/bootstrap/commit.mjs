// Writes the commit into the compiled raft-core. In a source file, it would make each commit recompile that project.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { root } from './projects.mjs';

export const COMMIT_FILE = path.join(root, 'packages/raft-core/dist/src/model/commit.js');

/** From LOL_COMMIT, or else from git. Empty if neither has it. */
export function commitOf(folder, named = process.env.LOL_COMMIT ?? '') {
  if (!/^([0-9a-f]{7,64})?$/.test(named)) throw new Error('LOL_COMMIT must be 7 to 64 hex digits');
  // Sources without .git may be inside the repository of another project.
  if (named !== '' || !existsSync(path.join(folder, '.git'))) return named.slice(0, 8);
  const { status, stdout } = spawnSync('git', ['rev-parse', 'HEAD'], { cwd: folder, encoding: 'utf8' });
  return status === 0 ? stdout.slice(0, 8) : '';
}

export function writeCommit() {
  // Some tools are built without raft-core.
  if (!existsSync(COMMIT_FILE)) return;
  const before = readFileSync(COMMIT_FILE, 'utf8');
  const after = before.replace(/COMMIT = '\w*'/, `COMMIT = '${commitOf(root)}'`);
  if (after === before) return;
  // Another build may be reading it.
  writeFileSync(`${COMMIT_FILE}.${process.pid}`, after);
  renameSync(`${COMMIT_FILE}.${process.pid}`, COMMIT_FILE);
}
