// The projects of the workspace and their test files, read from the folders.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '../..');

export function readManifest(folder) {
  return JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8'));
}

export function writeManifest(folder, manifest) {
  writeFileSync(path.join(folder, 'package.json'), `${JSON.stringify(manifest, undefined, 2)}\n`);
}

/** Absolute folders of all workspace projects. */
export function projectFolders() {
  const inGroups = ['packages', 'apps', 'tools'].flatMap((group) => {
    const folder = path.join(root, group);
    if (!existsSync(folder)) return [];
    return readdirSync(folder, { withFileTypes: true })
      .filter((entry) => entry.isDirectory() && existsSync(path.join(folder, entry.name, 'package.json')))
      .map((entry) => path.join(folder, entry.name))
      .sort();
  });
  return [...inGroups, path.join(root, 'examples')];
}

/** Absolute folders of the apps, each of which has a command line. */
export function appFolders() {
  return projectFolders().filter((folder) => path.dirname(folder) === path.join(root, 'apps'));
}

/** Absolute folders of the published projects. */
export function publishedFolders() {
  return projectFolders().filter((folder) => readManifest(folder).private !== true);
}

/** Maps each importable name of these projects to its source file, in the format of TypeScript's `paths`. */
export function sourcesByName(folders) {
  const found = {};
  for (const folder of folders) {
    const { name, exports } = readManifest(folder);
    for (const [entry, { types }] of Object.entries(exports ?? {}))
      if (types !== undefined)
        found[path.posix.join(name, entry)] = [
          path.join(folder, types.replace('/dist/', '/').replace(/\.d\.ts$/, '.ts')),
        ];
  }
  return found;
}

/** A project's test sources, relative to its folder: each *.test.ts (compiled first) and *.test.mjs below test/. */
export function testSources(project) {
  const folder = path.join(project, 'test');
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.test\.(ts|mjs)$/.test(name))
    .map((name) => path.join('test', name))
    .sort();
}

/** The tests in run order: the slow ones that package.json lists in `tests.first`, then the others. */
export function orderedTests(project, sources = testSources(project)) {
  const manifest = readManifest(project);
  const first = (manifest.tests?.first ?? []).map((name) => path.normalize(name));
  const unknown = first.filter((name) => !sources.includes(name));
  if (unknown.length > 0) throw new Error(`tests.first in package.json lists unknown tests: ${unknown.join(', ')}`);
  return [...first, ...sources.filter((name) => !first.includes(name))];
}

/** The file that mocha runs for a test source. */
export function compiledTest(source) {
  return source.endsWith('.ts') ? path.join('dist', source.replace(/\.ts$/, '.js')) : source;
}
