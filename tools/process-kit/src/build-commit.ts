import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const exec = promisify(execFile);

const REPO = fileURLToPath(new URL('../../../../', import.meta.url));

/** What tests use of an older commit, which may lack the last two. */
const PROJECTS = ['apps/kvs', 'apps/lock', 'apps/raftctl', 'packages/lolraft', 'packages/app-sqlite'];

/** Resolves with the folder of a built commit. A build takes minutes, so it stays among the temporary files. */
export async function buildCommit(commit: string): Promise<string> {
  const { stdout } = await exec('git', ['rev-parse', '--verify', `${commit}^{commit}`], { cwd: REPO });
  const hash = stdout.trim();
  const cwd = path.join(tmpdir(), `lol-released-${hash}`);
  const installed = path.join(cwd, '.built');
  if (!existsSync(installed)) {
    rmSync(cwd, { recursive: true, force: true });
    mkdirSync(cwd);
    await exec('git', ['archive', '--output', path.join(cwd, 'source.tar'), hash], { cwd: REPO });
    await exec('tar', ['-xf', 'source.tar'], { cwd });
    await exec('npm', ['ci', '--no-audit', '--no-fund'], { cwd });
    writeFileSync(installed, '');
  }
  // The compiler skips what it has built before.
  const projects = PROJECTS.filter((project) => existsSync(path.join(cwd, project)));
  await exec('npm', ['exec', '--', 'tsc', '-b', ...projects], { cwd });
  return cwd;
}
