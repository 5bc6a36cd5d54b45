// Bundles each app's CLI into a few files in dist/program, which Node loads much faster than the separate modules.
// Only the commands use the bundles. Importing a package still loads its shared modules.
import { createHash } from 'node:crypto';
import {
  copyFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { builtinModules } from 'node:module';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { COMMIT_FILE, writeCommit } from '../commit.mjs';
import { root } from '../projects.mjs';
import start from './start.cjs';

const { isCurrent } = start;

const HERE = path.dirname(fileURLToPath(import.meta.url));
const OWN = [path.join(HERE, 'bundle.mjs'), path.join(HERE, 'start.cjs')];
/** A file that changes whenever the installed dependencies change. */
const INSTALLED = path.join(root, 'node_modules/.package-lock.json');
/** Not bundled: native code, packages that load their own files, and rarely used ones. The apps declare them. */
const EXTERNAL = ['rocksdb', 'bufferutil', 'utf-8-validate', '@aws-sdk/*', '@grpc/*', 'grpc-health-check'];
const PREAMBLE = `const bundleUrl = require('node:url').pathToFileURL(__filename).href;
const onDemand = (name) => new Proxy({}, { get: (_, key) => (key === 'default' ? require(name) : require(name)[key]) });`;
const COMMON = {
  // Node starts CommonJS faster. Dynamic imports still run lazily.
  bundle: true,
  platform: 'node',
  format: 'cjs',
  target: 'node26',
  external: EXTERNAL,
  supported: { 'dynamic-import': false },
  define: { 'import.meta.url': 'bundleUrl' },
  banner: { js: PREAMBLE },
  absWorkingDir: root,
  metafile: true,
  write: true,
  logLevel: 'error',
  legalComments: 'none',
  // Keep line breaks, so that error locations are readable.
  minifySyntax: true,
  // Source maps serve --enable-source-maps. They refer to the modules in their packages.
  sourcemap: 'linked',
  sourcesContent: false,
};

/** Copies a file or folder of another package into `folder`, and returns its relative path. */
function copyAsset(target, folder) {
  const name = path.join('files', path.relative(root, target).replaceAll(path.sep, '-'));
  cpSync(target, path.join(folder, name), { recursive: true });
  return name;
}

/** An esbuild plugin that rewrites URLs relative to `import.meta.url`, and stubs the unused `long` package. */
const modulesPlugin = (app, folder) => ({
  name: 'modules',
  setup(bundler) {
    bundler.onResolve({ filter: /^long$/ }, () => ({ path: 'long', namespace: 'nothing' }));
    // ws does not declare that its modules have no side effects, so a client would get its server too.
    bundler.onResolve({ filter: /^\.\/lib\/[\w-]+\.js$/ }, ({ path: name, resolveDir }) =>
      path.basename(resolveDir) === 'ws' ? { path: path.join(resolveDir, name), sideEffects: false } : undefined,
    );
    bundler.onLoad({ filter: /.*/, namespace: 'nothing' }, () => ({ contents: 'module.exports = undefined;' }));
    bundler.onLoad({ filter: /[\\/](packages|apps)[\\/][^\\/]+[\\/]dist[\\/].*\.js$/ }, ({ path: file }) => {
      const contents = readFileSync(file, 'utf8').replaceAll(
        /new URL\('(\.[^']*)', import\.meta\.url\)/g,
        (_, name) => {
          const target = path.resolve(path.dirname(file), name);
          const found = target.startsWith(app + path.sep) ? path.relative(folder, target) : copyAsset(target, folder);
          return (
            `new URL(${JSON.stringify(found.replaceAll(path.sep, '/') + (name.endsWith('/') ? '/' : ''))}, ` +
            'import.meta.url)'
          );
        },
      );
      return { contents };
    });
  },
});

const packageOf = (file) => /^(.*node_modules\/(?:@[^/]+\/)?[^/]+)\//.exec(file)?.[1];

/** The licences of the packages that these bundle inputs belong to. */
function licences(inputs) {
  const folders = new Set(inputs.flatMap((file) => packageOf(file) ?? []));
  return [...folders].sort().map((folder) => {
    const { name, version } = JSON.parse(readFileSync(path.join(root, folder, 'package.json'), 'utf8'));
    const file = readdirSync(path.join(root, folder)).find((each) => /^(licen[cs]e|copying)/i.test(each));
    if (file === undefined) throw new Error(`${name} has no licence file, and its code would be published without one`);
    return `${name} ${version}\n\n${readFileSync(path.join(root, folder, file), 'utf8').trim()}\n`;
  });
}

/** Checks that the app declares every package that its bundles load, so that the right version is installed. */
function checkDeclared(app, outputs) {
  const { dependencies, optionalDependencies } = JSON.parse(readFileSync(path.join(app, 'package.json'), 'utf8'));
  for (const { path: name } of Object.values(outputs).flatMap(({ imports }) =>
    imports.filter((each) => each.external),
  )) {
    const [scope, rest] = name.split('/');
    const wanted = name.startsWith('@') ? `${scope}/${rest}` : scope;
    const isAvailable =
      name.startsWith('.') || builtinModules.includes(name.replace(/^node:/, '')) || name === 'utf-8-validate';
    if (!isAvailable && !(wanted in { ...dependencies, ...optionalDependencies }))
      throw new Error(`${path.relative(root, app)}/package.json must have ${wanted}: its bundles load it`);
  }
}

/** The time, size and digest of each file. start.cjs uses them to detect changes. */
function stateOf(files, folder) {
  return files.map((file) => {
    const { mtimeMs, size } = statSync(file);
    const digest = createHash('sha1').update(readFileSync(file)).digest('hex');
    return { name: path.relative(folder, file), time: mtimeMs, size, digest };
  });
}

const MARK = 'dist/tsconfig.tsbuildinfo';

/** Records the inputs of a bundle. Not needed for an installed build, which has no tsbuildinfo and never changes. */
function recordInputs(local, name, inputs) {
  const moduleFiles = [...OWN, ...inputs.map((input) => path.join(root, input))];
  const projects = new Set(inputs.flatMap((input) => /^(packages|apps)\/[^/]+/.exec(input)?.[0] ?? []));
  const marks = [...OWN, INSTALLED, COMMIT_FILE, ...[...projects].map((project) => path.join(root, project, MARK))];
  for (const [kind, files] of Object.entries({ marks, modules: moduleFiles }))
    writeFileSync(path.join(local, `${name}.${kind}.json`), JSON.stringify(stateOf(files, local)));
}

/** Makes a CommonJS bundle load Node's built-in modules on first use. For example, a plain-text call needs no TLS. */
function loadOnDemand(file) {
  const text = readFileSync(file, 'utf8').replaceAll(
    / = (?:__toESM\()?require\("(?:node:)?([\w/]+)"\)(?:, 1\))?(?=[,;])/g,
    (all, name) =>
      // Some modules export a function, which the proxy cannot replace.
      builtinModules.includes(name) && typeof process.getBuiltinModule(name) === 'object'
        ? ` = onDemand(${JSON.stringify(name)})`
        : all,
  );
  writeFileSync(file, text);
}

/**
 * One non-ASCII character makes V8 store a source with two bytes per character, which is slower. The bundler leaves
 * such characters in comments, regular expressions and tagged templates.
 */
function toAscii(file) {
  const escaped = (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll(/[^\0-\x7f]/g, escaped));
}

async function bundle(app, esbuild) {
  // Build in a temporary folder, so that a command started meanwhile sees the old bundles or none.
  const folder = path.join(app, `dist/program-${process.pid}`);
  const make = async (name, more) => {
    const outfile = path.join(folder, `${name}.cjs`);
    const entryPoints = [path.join(app, 'dist/src', `${name}.js`)];
    const { metafile } = await esbuild.build({
      ...COMMON,
      ...more,
      entryPoints,
      outfile,
      plugins: [modulesPlugin(app, folder)],
    });
    checkDeclared(app, metafile.outputs);
    return Object.keys(metafile.inputs).filter((input) => existsSync(path.join(root, input)));
  };
  try {
    const inputs = {
      // The native code of ws helps only with heavy traffic, so it is not worth loading in the client.
      client: await make('client', { define: { ...COMMON.define, 'process.env.WS_NO_BUFFER_UTIL': '"yes"' } }),
      // A server loads the installed ws, so that it gets its patch releases.
      full: await make('full', { external: [...EXTERNAL, 'ws'] }),
    };
    // Only the client loads built-in modules on demand: a server uses all of them, and often.
    loadOnDemand(path.join(folder, 'client.cjs'));
    for (const name of Object.keys(inputs)) toAscii(path.join(folder, `${name}.cjs`));
    const licence = licences([...new Set(Object.values(inputs).flat())]);
    writeFileSync(path.join(folder, 'LICENSES.txt'), licence.join(`\n${'-'.repeat(80)}\n\n`));
    copyFileSync(path.join(HERE, 'start.cjs'), path.join(folder, 'start.cjs'));
    for (const old of ['program', 'local']) rmSync(path.join(app, 'dist', old), { recursive: true, force: true });
    if (existsSync(path.join(app, MARK))) {
      const local = path.join(app, 'dist/local');
      mkdirSync(local);
      for (const [name, files] of Object.entries(inputs)) recordInputs(local, name, files);
    }
    // On Windows, a virus scanner may still read the new files. storage-kit is compiled by now, as a part of the app.
    const { rename } = await import(pathToFileURL(path.join(root, 'packages/storage-kit/dist/src/rename.js')).href);
    await rename(folder, path.join(app, 'dist/program'));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Updates the recorded state of the files. Returns whether any has changed. */
function refreshRecordedState(local, name) {
  const file = path.join(local, name);
  const before = readFileSync(file, 'utf8');
  const now = JSON.stringify(JSON.parse(before).map((input) => stateOf([path.join(local, input.name)], local)[0]));
  if (now === before) return false;
  writeFileSync(`${file}.new`, now);
  renameSync(`${file}.new`, file);
  return true;
}

function isFresh(app) {
  const local = path.join(app, 'dist/local');
  const names = ['client', 'full'];
  if (!existsSync(path.join(app, 'dist/program')) || !names.every((name) => isCurrent(name, local))) return false;
  // A cache restore or a rebuild may have touched unchanged modules. Record their times, or each command would hash
  // them.
  for (const name of names)
    if (refreshRecordedState(local, `${name}.marks.json`)) refreshRecordedState(local, `${name}.modules.json`);
  return true;
}

/** Bundles the CLIs of the apps in these folders, unless their bundles are up to date. */
export async function bundlePrograms(apps) {
  writeCommit();
  const old = apps.filter((app) => !isFresh(app));
  if (old.length === 0) return;
  // esbuild is imported lazily, because an installation may lack it.
  const esbuild = await import('esbuild');
  for (const app of old) await bundle(app, esbuild);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const folders = process.argv.slice(2);
  await bundlePrograms(folders.length === 0 ? [process.cwd()] : folders.map((folder) => path.resolve(folder)));
}
