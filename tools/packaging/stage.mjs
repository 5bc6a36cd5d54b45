// A temporary workspace with packages as users get them. `npm pack` and `npm publish` both run in it.
import { cpSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { readManifest, root, writeManifest } from '../bootstrap/projects.mjs';
import { compactCode } from './compact.mjs';
import { copyPublished, find } from './copies.mjs';
import { withoutDeadLinks } from './links.mjs';
import { buildPackages, publishedPackages } from './packages.mjs';

/** Bundled dependencies, each with the only modules that lol loads. Most of each is other builds or other features. */
const BUNDLED = {
  protobufjs: ['minimal.js'],
  'sorted-btree': ['b+tree.js', 'extended/diffAgainst.js'],
  // A tool that turns lol into CommonJS, such as Jest, loads the second.
  croner: ['dist/croner.js', 'dist/croner.cjs'],
};
/** The files of a bundled dependency that stay although no module loads them. */
const METADATA = ['package.json', 'LICENSE', 'index.d.ts', 'minimal.d.ts', 'b+tree.d.ts', 'interfaces.d.ts'];

/** The files below a folder, as relative paths with slashes. */
function filesIn(folder) {
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((each) => each.isFile());
  return entries.map((each) => path.relative(folder, path.join(each.parentPath, each.name)).replaceAll(path.sep, '/'));
}

/** Modules, and the files of their package that they require, directly or not. */
function requiredFiles(entries) {
  const found = new Set(entries);
  for (const file of found) {
    const code = compactCode(file, readFileSync(file, 'utf8'));
    for (const [, name] of code.matchAll(/\brequire\(['"](\.[^'"]*)['"]\)/g))
      found.add(createRequire(file).resolve(name));
  }
  return found;
}

/** Copies the used files of an installed package and its dependencies into a staged package's `node_modules`. */
function bundleDependency(name, from, into) {
  const folder = realpathSync(find(name, from));
  const required = name in BUNDLED ? requiredFiles(BUNDLED[name].map((file) => path.join(folder, file))) : undefined;
  const isUsed = (file) =>
    required === undefined ? !file.endsWith('.md') : METADATA.includes(file) || required.has(path.join(folder, file));
  for (const file of filesIn(folder).filter(isUsed))
    cpSync(path.join(folder, file), path.join(into, 'node_modules', name, file));
  for (const each of Object.keys(readManifest(folder).dependencies ?? {})) bundleDependency(each, folder, into);
}

/** Compacts the code of a staged package, and removes the links that lead out of it. */
function finish(name, folder, into) {
  const files = filesIn(into);
  // The pages of `lolraft` have the same paths as in the repository.
  const origin = name === 'lolraft' ? '' : path.relative(root, folder).replaceAll(path.sep, '/');
  for (const file of files) {
    const rewrite = (change) =>
      writeFileSync(path.join(into, file), change(readFileSync(path.join(into, file), 'utf8')));
    if (/^(?:dist\/src|src\/generated|node_modules)\/.*\.c?[jt]s$/.test(file)) {
      // Editors show the doc comments of lol's types. Those of generated types only repeat the .proto files.
      rewrite((text) => compactCode(file, text, { keepsDocs: /^dist\/.*ts$/.test(file) }));
    } else if (file.endsWith('.md')) {
      const { dirname, join } = path.posix;
      const isPublished = (target) => files.includes(join(dirname(file), target));
      rewrite((text) => withoutDeadLinks(text, join(origin, dirname(file)), isPublished));
    }
  }
}

/** Builds these packages, by name, and returns a workspace of them. It is removed when the process ends. */
export async function stage(names) {
  buildPackages(names);
  const workspace = mkdtempSync(path.join(tmpdir(), 'lol-stage-'));
  process.once('exit', () => rmSync(workspace, { recursive: true, force: true }));
  const packages = publishedPackages();
  for (const name of names) {
    const { folder, dependencies = {} } = packages.get(name);
    const into = path.join(workspace, name);
    await copyPublished(name, into);
    const bundleDependencies = Object.keys(BUNDLED).filter((each) => each in dependencies);
    for (const each of bundleDependencies) bundleDependency(each, folder, into);
    if (bundleDependencies.length > 0) writeManifest(into, { ...readManifest(into), bundleDependencies });
    finish(name, folder, into);
  }
  writeManifest(workspace, { private: true, workspaces: names });
  return workspace;
}
