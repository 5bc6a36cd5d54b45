// npm run coverage: builds, runs the tests of all packages and apps with V8 coverage, and checks the total against
// .c8rc.json. Source maps translate the compiled code to lines of the .ts files.
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { build } from './build.mjs';
import { installIfNeeded } from './install.mjs';
import { root } from './projects.mjs';

installIfNeeded();
const built = build();
if (built !== 0) process.exit(built);

const folder = path.join(root, 'coverage');
rmSync(folder, { recursive: true, force: true });
const env = { ...process.env, NODE_V8_COVERAGE: path.join(folder, 'tmp') };
const args = ['tools/bootstrap/test.mjs', '--tiers=test,system,release', 'packages', 'apps', 'examples'];
const failed = spawnSync(process.execPath, args, { cwd: root, env, stdio: 'inherit' }).status !== 0;
const c8 = createRequire(import.meta.url).resolve('c8/bin/c8.js');
const { status } = spawnSync(process.execPath, [c8, 'report'], { cwd: root, stdio: 'inherit' });
process.exit(failed ? 1 : (status ?? 1));
