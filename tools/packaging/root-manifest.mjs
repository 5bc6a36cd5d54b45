// The package.json of the root is what npm installs by the git URL: `lolraft`, with all other packages inside it.
// npm reads it before anything is built, so it is committed. `node tools/packaging/root-manifest.mjs` updates it.
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { readManifest, root, writeManifest } from '../bootstrap/projects.mjs';
import { legacyEntries } from '../bootstrap/published-form.mjs';
import { publishedPackages } from './packages.mjs';

const sorted = (entries) => Object.fromEntries(entries.sort(([a], [b]) => a.localeCompare(b, 'en')));
const fromRoot = (folder, file = '') => path.relative(root, path.join(folder, file)).replaceAll(path.sep, '/');

/** The fields of the root's package.json that follow from the packages. */
export function derivedFields() {
  const packages = publishedPackages();
  const all = [...packages.values()];
  const external = (field) =>
    all.flatMap((manifest) => Object.entries(manifest[field] ?? {})).filter(([name]) => !packages.has(name));
  const links = all
    .filter(({ name }) => name !== 'lolraft')
    .map(({ name, folder }) => [name, `file:${fromRoot(folder)}`]);
  const commands = all.flatMap(({ bin = {}, folder }) =>
    Object.entries(bin).map(([name, file]) => [name, fromRoot(folder, file)]),
  );
  const main = packages.get('lolraft');
  const moved = (_key, value) => (typeof value === 'string' ? `./${fromRoot(main.folder, value)}` : value);
  const exports = JSON.parse(JSON.stringify(main.exports), moved);
  return {
    exports,
    ...legacyEntries(exports),
    bin: sorted(commands),
    dependencies: sorted([...links, ...external('dependencies')]),
    optionalDependencies: sorted(external('optionalDependencies')),
  };
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  writeManifest(root, { ...readManifest(root), ...derivedFields() });
  console.log('package.json is up to date: run "npm install" for the lock file');
}
