// Builds apps and copies them, with only their dependencies, into a folder: `node tools/packaging/bundle.mjs INTO
// kvs`. The layout is that of an npm install, with the dependency versions of this checkout.
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { root } from '../bootstrap/projects.mjs';
import { copyPackages } from './copies.mjs';
import { buildPackages, npm } from './packages.mjs';

const [, , into, ...apps] = process.argv;
const isApp = (name) => existsSync(path.join(root, 'apps', name, 'package.json'));
if (into === undefined || apps.length === 0 || !apps.every(isApp)) {
  console.error('usage: node tools/packaging/bundle.mjs INTO APP...');
  process.exit(2);
}
const target = path.resolve(into);
const names = apps.map((app) => `@lolraft/${app}`);
buildPackages(names);
mkdirSync(target, { recursive: true });
// Leftovers of another version would shadow the new packages.
rmSync(path.join(target, 'node_modules'), { recursive: true, force: true });
writeFileSync(path.join(target, 'package.json'), '{ "private": true, "type": "module" }\n');
await copyPackages(names, target);
// Makes the commands in node_modules/.bin. No script of a package has to run.
npm(['rebuild', '--ignore-scripts'], target);
