// npm run pack -- [FOLDER [PACKAGE...]]: makes tarballs of these packages (default: all) and their dependencies.
import { mkdirSync, readdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { root } from '../bootstrap/projects.mjs';
import { installCommand } from './install-command.mjs';
import { npm, publishedPackages, withDependencies } from './packages.mjs';
import { stage } from './stage.mjs';

const OURS = /^lolraft-.*\.tgz$/;
const packages = publishedPackages();

function refuse(problem) {
  console.error(`${problem}\nusage: npm run pack -- [FOLDER [PACKAGE...]]`);
  console.error(`packages: ${[...packages.keys()].join(' ')}`);
  process.exit(2);
}

/** The folder as the user's project will name it: relative, if the command was run in that project. */
function shownPath(folder, cwd) {
  const relative = path.relative(cwd, folder);
  // The path to another drive is absolute.
  const leadsOut = (route) => route.startsWith('..') || path.isAbsolute(route);
  const isInProject = leadsOut(path.relative(root, cwd)) && !leadsOut(relative);
  return (isInProject ? `./${relative}` : folder).replaceAll(path.sep, '/');
}

function instructions(shown, wanted, names) {
  const tarball = (name) => `${name.replace('@', '').replace('/', '-')}-${packages.get(name).version}.tgz`;
  const files = (list) => Object.fromEntries(list.map((name) => [name, `file:${shown}/${tarball(name)}`]));
  return [
    'With pnpm, Yarn or Bun, add this to the package.json of your project, and install:',
    // Without `resolutions`, these would look in a registry for the packages that the tarballs need.
    JSON.stringify({ dependencies: files(wanted), resolutions: files(names) }, undefined, 2),
    `${names.length} packages are in ${shown}. With npm, run this in your project:`,
    `  ${installCommand(names.map((name) => `${shown}/${tarball(name)}`))}`,
  ].join('\n\n');
}

const [target = path.join(root, 'dist/tarballs'), ...named] = process.argv.slice(2);
if (target.startsWith('-') || packages.has(target)) refuse(`the first argument must be a folder, not ${target}`);
for (const name of named) if (!packages.has(name)) refuse(`there is no package ${name}`);
// npm runs a script in the folder of its package.json. A relative path is meant from where npm was called.
const cwd = process.env.INIT_CWD ?? process.cwd();
const folder = path.resolve(cwd, target);
const wanted = named.length > 0 ? named : [...packages.keys()];
const names = withDependencies(wanted);
const workspace = await stage(names);
mkdirSync(folder, { recursive: true });
// Tarballs of an earlier run would be installed with the new ones.
for (const old of readdirSync(folder).filter((name) => OURS.test(name))) rmSync(path.join(folder, old));
npm(['pack', '--workspaces', '--loglevel=error', '--pack-destination', folder], workspace);
console.log(instructions(shownPath(folder, cwd), wanted, names));
