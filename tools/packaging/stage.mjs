// A temporary workspace with packages as users get them. `npm pack` and `npm publish` both run in it.
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { readManifest, writeManifest } from '../bootstrap/projects.mjs';
import { copyPublished, find } from './copies.mjs';
import { buildPackages, publishedPackages } from './packages.mjs';

/**
 * Bundled dependencies, each with its unused folders to omit. The browser builds of protobufjs alone would be a third
 * of an installed `lolraft`.
 */
const BUNDLED = { protobufjs: ['dist', 'ext', 'google'] };

/** Copies an installed package, and its dependencies, into the `node_modules` of a staged package. */
function bundleDependency(name, from, into) {
  const folder = find(name, from);
  const skipped = ['node_modules', BUNDLED[name] ?? []].flat().map((each) => path.join(folder, each));
  cpSync(folder, path.join(into, 'node_modules', name), { recursive: true, filter: (file) => !skipped.includes(file) });
  for (const each of Object.keys(readManifest(folder).dependencies ?? {})) bundleDependency(each, folder, into);
}

/** Builds these packages, by name, and returns a workspace of them. It is removed when the process ends. */
export function stage(names) {
  buildPackages(names);
  const workspace = mkdtempSync(path.join(tmpdir(), 'lol-stage-'));
  process.once('exit', () => rmSync(workspace, { recursive: true, force: true }));
  const packages = publishedPackages();
  for (const name of names) {
    const { folder, dependencies = {} } = packages.get(name);
    const into = path.join(workspace, name);
    copyPublished(name, into);
    const bundleDependencies = Object.keys(BUNDLED).filter((each) => each in dependencies);
    for (const each of bundleDependencies) bundleDependency(each, folder, into);
    if (bundleDependencies.length > 0) writeManifest(into, { ...readManifest(into), bundleDependencies });
  }
  writeManifest(workspace, { private: true, workspaces: names });
  return workspace;
}
