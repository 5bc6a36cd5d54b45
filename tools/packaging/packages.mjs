// The packages of this repository that are published, and how they are built.
import { spawnSync } from 'node:child_process';
import { build } from '../bootstrap/build.mjs';
import { installIfNeeded } from '../bootstrap/install.mjs';
import { npmCommand } from '../bootstrap/npm-command.mjs';
import { publishedFolders, readManifest } from '../bootstrap/projects.mjs';

/** The manifests of all packages that are published, by name, each with its folder. */
export function publishedPackages() {
  const manifests = publishedFolders().map((folder) => ({ ...readManifest(folder), folder }));
  return new Map(manifests.map((manifest) => [manifest.name, manifest]));
}

/** The named packages and their dependencies within this repository. Each comes after its dependencies. */
export function withDependencies(names) {
  const packages = publishedPackages();
  const found = new Set();
  const add = (name) => {
    if (found.has(name) || !packages.has(name)) return;
    const { dependencies, optionalDependencies } = packages.get(name);
    for (const dependency of Object.keys({ ...dependencies, ...optionalDependencies })) add(dependency);
    found.add(name);
  };
  for (const name of names) add(name);
  return [...found];
}

/** Runs npm. Ends the process if it fails: npm has then said why. */
export function npm(args, cwd, stdout = 'ignore') {
  const options = { cwd, stdio: ['inherit', stdout, 'inherit'] };
  const { status, error } = spawnSync(...npmCommand(args), options);
  if (error !== undefined) throw error;
  if (status !== 0) process.exit(status ?? 1);
}

/** Builds these packages, by name. Ends the process if one does not compile. */
export function buildPackages(names) {
  const packages = publishedPackages();
  installIfNeeded();
  const status = build(names.map((name) => packages.get(name).folder));
  if (status !== 0) process.exit(status);
}
