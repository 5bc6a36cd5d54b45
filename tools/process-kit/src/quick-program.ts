import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Plugin } from 'esbuild';

/** Not bundled: native code, packages that load their own files or keep global state, and rarely used ones. */
const EXTERNAL = [
  'rocksdb',
  'bufferutil',
  'utf-8-validate',
  'pino',
  '@prometheus-io/client',
  '@aws-sdk/*',
  '@smithy/*',
  '@grpc/*',
  'grpc-health-check',
];
/** Defines `require`, which bundled CommonJS code needs in an ES module. */
const REQUIRE = "const require = process.getBuiltinModule('node:module').createRequire(import.meta.url);";
/** The folder of the bundles. It is inside node_modules, so that Node can resolve the external packages. */
const CACHE = fileURLToPath(new URL('../../../../node_modules/.cache/lol/', import.meta.url));

/** Transforms the source of one of this repository's modules, identified by its URL. */
export type Change = (address: string, text: string) => string;

const modules = (change: Change): Plugin => ({
  name: 'modules',
  setup(bundler) {
    bundler.onLoad({ filter: /[\\/](packages|apps)[\\/].*\.m?js$/ }, async ({ path: file }) => {
      const { href } = pathToFileURL(file);
      const text = change(href, await readFile(file, 'utf8'));
      // Keep the module's original URL, so that it still finds its files.
      return { contents: text.replaceAll('import.meta.url', JSON.stringify(href)) };
    });
  },
});

/** Bundles modules into NAME.mjs, with shared chunks. Returns their folder, which exists until this process exits. */
export async function bundleModules(
  entryPoints: Record<string, string>,
  change: Change = (_, text) => text,
): Promise<string> {
  mkdirSync(CACHE, { recursive: true });
  const folder = mkdtempSync(path.join(CACHE, 'program-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  const { build } = await import('esbuild');
  await build({
    entryPoints,
    outdir: folder,
    outExtension: { '.js': '.mjs' },
    bundle: true,
    // Keep dynamic imports lazy.
    splitting: true,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    // An error takes its name from its class.
    keepNames: true,
    external: EXTERNAL,
    banner: { js: REQUIRE },
    plugins: [modules(change)],
    logLevel: 'error',
  });
  return folder;
}

async function bundleProgram(program: string, change?: Change): Promise<string> {
  const { name } = path.parse(program);
  return path.join(await bundleModules({ [name]: program }, change), `${name}.mjs`);
}

const bundles = new Map<string, Promise<string>>();

/**
 * Bundles a compiled program for tests that start it many times.
 * The returned file exists until this process exits.
 */
export function quickProgram(program: URL): Promise<string> {
  const file = fileURLToPath(program);
  // Coverage is counted by module.
  if (process.env['NODE_V8_COVERAGE'] !== undefined) return Promise.resolve(file);
  let quick = bundles.get(file);
  if (quick === undefined) bundles.set(file, (quick = bundleProgram(file)));
  return quick;
}

/** Like `quickProgram`, but transforms the modules first, to simulate a different build. */
export function changedProgram(program: URL, change: Change): Promise<string> {
  return bundleProgram(fileURLToPath(program), change);
}
