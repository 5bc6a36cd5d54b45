// npm test: installs if needed, builds, runs all tests, and prints the totals.
// Arguments go to nx (--skip-nx-cache, -p raft-core).
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { build } from './build.mjs';
import { installIfNeeded } from './install.mjs';
import { nx } from './nx.mjs';
import { projectFolders, root } from './projects.mjs';

installIfNeeded();
// An old report must not stand in for a run that never happened; nx restores those of cached runs.
for (const project of projectFolders()) rmSync(path.join(project, 'reports'), { recursive: true, force: true });
// Building all projects in one process is fastest. If that fails, nx builds each separately and tests what it can.
const built = build() === 0;
// Run three at once even on two cores, because tests mostly wait for I/O. nx starts with tasks that others depend on,
// so the empty `longest-tests` target depends on the slow projects. Otherwise they would run last, alone, for minutes.
const parallel = Math.max(3, availableParallelism());
const nxStatus = nx([
  ...['run-many', '-t', 'test', 'longest-tests', `--parallel=${parallel}`, '--output-style=stream'],
  ...(built ? ['--exclude-task-dependencies'] : []),
  ...process.argv.slice(2),
]);
if (nxStatus !== 0) console.log('nx: some tasks failed, see above');
const sum = spawnSync(process.execPath, [path.join(root, 'tools/bootstrap/sum-tests.mjs')], { stdio: 'inherit' });
process.exit(sum.status === 0 ? nxStatus : (sum.status ?? 1));
