// The projects of the workspace, read from the folders.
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

/** These projects, and all projects that their sources may import. */
export function withDependencies(folders) {
  const byName = new Map(projectFolders().map((folder) => [readManifest(folder).name, folder]));
  const found = new Set(folders);
  for (const folder of found) {
    const { dependencies, optionalDependencies, peerDependencies } = readManifest(folder);
    for (const name of Object.keys({ ...dependencies, ...optionalDependencies, ...peerDependencies }))
      if (byName.has(name)) found.add(byName.get(name));
  }
  return [...found];
}
