// npm run example NAME [ARGUMENTS]: builds and starts an example. Without arguments, a cluster example runs as several
// processes.
import { spawn } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { build } from './build.mjs';
import { installIfNeeded } from './install.mjs';
import { root } from './projects.mjs';

const NODES = ['n1', 'n2', 'n3'];
/** The arguments of each process of an example that has several. */
const CLUSTERS = new Map([
  ...['counter', 'parts', 'job-queue', 'config-store', 'notes'].map((name) => [name, NODES]),
  ['orchestrator', [...NODES.map((id) => `node ${id}`), 'worker w1', 'worker w2', 'audit', 'submit 1000']],
]);
const folder = path.join(root, 'examples');

const [name, ...exampleArgs] = process.argv.slice(2);
if (name === undefined || !existsSync(path.join(folder, `${name}.ts`))) {
  const names = readdirSync(folder).flatMap((file) => /^(.*)\.ts$/.exec(file)?.[1] ?? []);
  console.error(`usage: npm run example NAME, where NAME is one of ${names.join(', ')}`);
  process.exit(2);
}
installIfNeeded();
const status = build([folder]);
if (status !== 0) process.exit(status);

const runs =
  exampleArgs.length === 0 && CLUSTERS.has(name) ? CLUSTERS.get(name).map((run) => run.split(' ')) : [exampleArgs];
const program = path.join(folder, 'dist', `${name}.js`);
const children = runs.map((args) =>
  spawn(process.execPath, ['--enable-source-maps', program, ...args], { stdio: 'inherit' }),
);
// The terminal sends Ctrl-C to the children too. SIGTERM reaches only this process, so forward it.
process.on('SIGINT', () => undefined);
process.on('SIGTERM', () => children.forEach((child) => child.kill('SIGTERM')));
for (const child of children)
  child.on('exit', (code, signal) => {
    if (signal === null && code !== 0) process.exitCode = code;
  });
