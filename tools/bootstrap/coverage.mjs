// npm run coverage: builds, and runs the tests of some or all packages and apps with V8 coverage. Source maps translate
// the compiled code to lines of the .ts files.
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { build } from './build.mjs';
import { installIfNeeded } from './install.mjs';
import { publishedFolders, readManifest, root } from './projects.mjs';
import { TIERS } from './runner/files.mjs';

const USAGE = `Usage: npm run coverage -- [PACKAGE...] [--tiers NAME,...]

A PACKAGE is a name, such as raft-core or kvs, or a folder. Only its tests run, and only its sources are reported.
Without one, all are measured, and checked against the thresholds in .c8rc.json.

  --tiers NAME,... of ${TIERS.join(', ')}; by default all`;
const EXIT_USAGE = 2;

function refuse(problem) {
  console.error(`${problem}\n\n${USAGE}`);
  process.exit(EXIT_USAGE);
}

function readArguments() {
  const options = { tiers: { type: 'string', default: TIERS.join() }, help: { type: 'boolean', short: 'h' } };
  try {
    return parseArgs({ options, allowPositionals: true });
  } catch (error) {
    return refuse(error.message.split('. ')[0]);
  }
}

/** The folder of a package, relative to the root and as in a glob. */
function folderOf(name) {
  const paths = [process.env.INIT_CWD ?? '.', root].map((base) => path.resolve(base, name));
  const matches = (folder) =>
    paths.includes(folder) || [path.basename(folder), readManifest(folder).name].includes(name);
  const found = publishedFolders().find(matches) ?? refuse(`there is no package or app ${name}`);
  return path.relative(root, found).replaceAll(path.sep, '/');
}

const { values, positionals } = readArguments();
if (values.help) {
  console.log(USAGE);
  process.exit(0);
}
const selected = positionals.map(folderOf);

installIfNeeded();
const built = build();
if (built !== 0) process.exit(built);

const output = path.join(root, 'coverage');
rmSync(output, { recursive: true, force: true });
const run = (args, env) => spawnSync(process.execPath, args, { cwd: root, env, stdio: 'inherit' }).status ?? 1;
const targets = selected.length > 0 ? selected : ['packages', 'apps', 'examples'];
const env = { ...process.env, NODE_V8_COVERAGE: path.join(output, 'tmp') };
const tested = run(['tools/bootstrap/test.mjs', `--tiers=${values.tiers}`, ...targets], env);
if (tested === EXIT_USAGE) process.exit(tested);

const scope = selected.flatMap((each) => [`--src=${each}`, `--include=${each}/{dist/src/**/*.js,src/**/*.ts}`]);
// The thresholds are for the total, in which the tests of one package also cover others.
if (selected.length > 0) scope.push('--check-coverage=false');
const reported = run([createRequire(import.meta.url).resolve('c8/bin/c8.js'), 'report', ...scope]);
process.exit(tested === 0 ? reported : 1);
