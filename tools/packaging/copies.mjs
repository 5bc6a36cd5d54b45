// Copies packages of this repository to another folder in their published form, with their installed dependencies.
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { readManifest, root, writeManifest } from '../bootstrap/projects.mjs';
import { publishedManifest, publishedText } from '../bootstrap/published-form.mjs';
import { addDeprecations } from '../bootstrap/deprecations.mjs';
import { mergeModules } from './merge-modules.mjs';
import { publishedPackages } from './packages.mjs';

const packages = publishedPackages();
/** Files that npm always publishes, regardless of `files`. */
const ALWAYS = ['package.json', 'README.md', 'LICENSE'];
const RELATIVE_IMPORT = /['"](\.\.?\/[^'"\n]+)\.js['"]/g;

/** Expands an entry of `files`: a file, a folder, or a name pattern within a folder. */
function matching(folder, entry) {
  const { dir, base } = path.posix.parse(entry);
  const [start, end] = base.split('*');
  if (end === undefined) return [entry];
  const names = readdirSync(path.join(folder, dir)).filter((name) => name.startsWith(start) && name.endsWith(end));
  return names.map((name) => path.posix.join(dir, name));
}

/**
 * Whether a file of a package is published. Of the compiler's output, source maps are left out, because they are half
 * of its size. So is the output of a source that has been deleted.
 */
function isPublished(folder, file) {
  if (!file.startsWith('dist/src/')) return true;
  const [, source, kind] = /^dist\/(.*?)\.(?:d\.)?([cm]?)[jt]s$/.exec(file) ?? [];
  return source !== undefined && existsSync(path.join(folder, `${source}.${kind}ts`));
}

/** The declaration files that the entry points of a package import, directly or not. Users can reach no others. */
function reachableTypes(folder) {
  const entries = Object.values(readManifest(folder).exports ?? {}).flatMap(({ types }) => types ?? []);
  const found = new Set(entries.map((entry) => path.posix.normalize(entry)));
  for (const file of found) {
    const text = readFileSync(path.join(folder, file), 'utf8');
    for (const [, imported] of text.matchAll(RELATIVE_IMPORT)) {
      const types = path.posix.join(path.posix.dirname(file), `${imported}.d.ts`);
      // A docstring may name a file of the user.
      if (existsSync(path.join(folder, types))) found.add(types);
    }
  }
  return found;
}

/** The compiled modules that are empty, because their sources have only types, and that nothing imports. */
function emptyModules(folder, files) {
  const modules = files.filter((file) => /^dist\/src\/.*\.js$/.test(file));
  const texts = new Map(modules.map((file) => [file, readFileSync(path.join(folder, file), 'utf8')]));
  const entries = Object.values(readManifest(folder).exports ?? {}).flatMap((target) => target.default ?? []);
  const imported = new Set(entries.map((entry) => path.posix.normalize(entry)));
  for (const [file, text] of texts)
    for (const [, name] of text.matchAll(RELATIVE_IMPORT))
      imported.add(path.posix.join(path.posix.dirname(file), `${name}.js`));
  return modules.filter((file) => !imported.has(file) && publishedText(file, texts.get(file)).trim() === 'export {};');
}

/** The pages that `lolraft` includes, with the same paths as in the repository. The root's `files` names them too. */
function bookFiles(name) {
  if (name !== 'lolraft') return [];
  const docs = readdirSync(path.join(root, 'docs'), { recursive: true }).map((file) => file.replaceAll(path.sep, '/'));
  const pages = docs.filter((file) => /^(?!api\/).*\.md$|^files\//.test(file));
  return ['llms.txt', 'CHANGELOG.md', ...pages.map((file) => `docs/${file}`)];
}

/** The files of a package that are published or merged: their paths within it. */
function publishedFiles(name) {
  const { folder, files } = packages.get(name);
  const present = ALWAYS.filter((file) => existsSync(path.join(folder, file)));
  const all = [...present, ...files.flatMap((entry) => matching(folder, entry))].flatMap((entry) => {
    const at = path.join(folder, entry);
    if (!statSync(at).isDirectory()) return [entry];
    return readdirSync(at, { recursive: true, withFileTypes: true })
      .filter((each) => each.isFile())
      .map((each) => path.relative(folder, path.join(each.parentPath, each.name)).replaceAll(path.sep, '/'));
  });
  const types = reachableTypes(folder);
  const isUnreachable = (file) => /^dist\/src\/.*\.d\.ts$/.test(file) && !types.has(file);
  const own = all.filter((file) => isPublished(folder, file) && !isUnreachable(file));
  const empty = emptyModules(folder, own);
  return [...own.filter((file) => !empty.includes(file)), ...bookFiles(name)];
}

/** Copies a built package of this repository into a folder, as it is published. */
export async function copyPublished(name, into) {
  const { folder } = packages.get(name);
  const book = bookFiles(name);
  for (const file of publishedFiles(name)) {
    const [from, to] = [path.join(book.includes(file) ? root : folder, file), path.join(into, file)];
    mkdirSync(path.dirname(to), { recursive: true });
    if (file.startsWith('dist/src/')) writeFileSync(to, publishedText(file, readFileSync(from, 'utf8')));
    else if (file === 'README.md' && book.length > 0)
      writeFileSync(to, readFileSync(from, 'utf8').replaceAll('](../../', ']('));
    else cpSync(from, to);
  }
  addDeprecations(into);
  const manifest = publishedManifest(readManifest(folder));
  const files = new Set([...manifest.files, ...book.map((file) => file.split('/')[0])]);
  writeManifest(into, { ...manifest, files: [...files] });
  await mergeModules(into);
}

/** The folder that Node resolves for a package imported from `from`, or undefined. */
export function find(name, from) {
  if (packages.has(name)) return packages.get(name).folder;
  for (let folder = from; ; folder = path.dirname(folder)) {
    const found = path.join(folder, 'node_modules', name);
    if (existsSync(found)) return found;
    if (folder === root) return undefined;
  }
}

/** The folders of these packages and their transitive dependencies. @throws if a required one is missing. */
function needed(names) {
  const found = new Set();
  const add = (name, from, isOptional) => {
    const folder = find(name, from);
    if (folder === undefined && !isOptional) throw new Error(`${from} needs ${name}, which is not installed`);
    if (folder === undefined || found.has(folder)) return;
    found.add(folder);
    const manifest = readManifest(folder);
    const { dependencies, optionalDependencies = {}, peerDependencies = {}, peerDependenciesMeta = {} } = manifest;
    const peers = Object.keys(peerDependencies).filter((peer) => peerDependenciesMeta[peer]?.optional !== true);
    for (const each of [...Object.keys({ ...dependencies, ...optionalDependencies }), ...peers])
      add(each, folder, each in optionalDependencies);
  };
  for (const name of names) add(name, root, false);
  return found;
}

/** Copies a third-party package without its nested packages, which are copied separately if needed. */
function copyInstalled(folder, into) {
  const excluded = [path.join(folder, 'node_modules')];
  // Locally compiled binaries fit only this machine. The prebuilt ones cover all platforms.
  if (existsSync(path.join(folder, 'prebuilds'))) excluded.push(path.join(folder, 'build'));
  cpSync(folder, into, { recursive: true, filter: (file) => !excluded.includes(file) });
}

/** Copies these built packages, and only their dependencies, into the `node_modules` of a folder. */
export async function copyPackages(names, target) {
  const own = new Map([...packages.values()].map(({ name, folder }) => [folder, name]));
  const destinationOf = (name) => path.join(target, 'node_modules', name);
  for (const folder of needed(names)) {
    const name = own.get(folder);
    if (name !== undefined) {
      await copyPublished(name, destinationOf(name));
      continue;
    }
    // Keep the package's location: hoisted, or nested in a package that needs a different version.
    const [owner, ownerName] = [...own].find(([each]) => folder.startsWith(each + path.sep)) ?? [];
    copyInstalled(
      folder,
      owner === undefined
        ? path.join(target, path.relative(root, folder))
        : path.join(destinationOf(ownerName), path.relative(owner, folder)),
    );
  }
}
