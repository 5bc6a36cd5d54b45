// Lints the project in the current folder with oxlint, and checks its format with biome. --all lints every project and
// the root files in one run, so that types are computed once.
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { root } from './projects.mjs';

const all = process.argv.includes('--all');
const cwd = all ? root : process.cwd();
// Not through node_modules/.bin, which needs a shell on Windows.
const SCRIPTS = { oxlint: 'oxlint/bin/oxlint', biome: '@biomejs/biome/bin/biome' };
const bin = (name) => path.join(root, 'node_modules', SCRIPTS[name]);
const run = (name, args) => spawnSync(process.execPath, [bin(name), ...args], { cwd, stdio: 'inherit' }).status ?? 1;

const files = (ofRoot) =>
  all ? ['packages', 'apps', 'tools', 'examples', ...readdirSync(root).filter((name) => ofRoot.test(name))] : ['.'];
const results = [
  run('oxlint', ['--deny-warnings', '--config', path.join(root, 'oxlint.config.js'), ...files(/\.(c|m)?js$/)]),
  // oxlint needs the types of the starter's libraries, so the starter's system test runs it on an installed copy.
  run('biome', ['check', '--error-on-warnings', ...files(/^starter$|^(?!package-lock).*\.((c|m)?js|json)$/)]),
];
process.exit(results.some((status) => status !== 0) ? 1 : 0);
