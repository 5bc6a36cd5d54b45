import { readFileSync, realpathSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { errorMessage } from '@lolraft/raft-core/internal';
import { build, type Plugin, transform } from 'esbuild';
import { BenchError } from '../errors.js';
import { guardedExports, reExport } from './start-guard.js';

const REQUIRE_SHIM = fileURLToPath(new URL('require-shim.js', import.meta.url));

/** Keeps packages out of the bundle, so that they run from where the user has installed them. */
function installedPackages(file: string, folder: string): Plugin {
  const NESTED = Symbol('nested resolution');
  const guarded = path.join(folder, 'guarded-lolraft.mjs');
  return {
    name: 'installed-packages',
    setup(bundler): void {
      bundler.onStart(async () => {
        const resolveDir = path.dirname(file);
        const found = await bundler.resolve('lolraft', { kind: 'import-statement', resolveDir, pluginData: NESTED });
        if (found.errors.length > 0) return { errors: [{ text: `install lolraft in the project of ${resolveDir}` }] };
        const { href } = pathToFileURL(found.path);
        writeFileSync(path.join(folder, 'lolraft.mjs'), reExport('*', href));
        writeFileSync(guarded, guardedExports(href));
        return undefined;
      });
      bundler.onResolve({ filter: /^[^.]/ }, async ({ path: name, kind, resolveDir, importer, pluginData }) => {
        if (pluginData === NESTED || path.isAbsolute(name)) return undefined;
        const found = await bundler.resolve(name, { kind, resolveDir, importer, pluginData: NESTED });
        // Built-in modules, missing ones, and aliases of TypeScript files are left to the bundler.
        if (!/\.([cm]?js|node)$/.test(found.path)) return undefined;
        const target = name === 'lolraft' ? guarded : found.path;
        return { path: kind === 'require-call' ? target : pathToFileURL(target).href, external: true };
      });
    },
  };
}

/** Lets each source file keep its own location, so that it finds the data files beside it. */
const originalLocations: Plugin = {
  name: 'original-locations',
  setup(bundler): void {
    bundler.onLoad({ filter: /\.[cm]?[jt]s$/ }, async ({ path: file }) => {
      const source = readFileSync(file, 'utf8');
      const define = {
        'import.meta.url': JSON.stringify(pathToFileURL(file).href),
        'import.meta.filename': JSON.stringify(file),
        'import.meta.dirname': JSON.stringify(path.dirname(file)),
        __filename: JSON.stringify(file),
        __dirname: JSON.stringify(path.dirname(file)),
      };
      if (!Object.keys(define).some((name) => source.includes(name))) return undefined;
      const loader = file.endsWith('ts') ? 'ts' : 'js';
      const { code } = await transform(source, { define, loader, sourcefile: file, sourcemap: 'inline' });
      return { contents: code };
    });
  },
};

/**
 * Compiles a user's module into `folder`: `module.mjs` has it with its local imports, and `lolraft.mjs` exports the
 * copy of lolraft that it uses. A loader at run time would add a thread and wrapper calls to the measured processes.
 * @throws {BenchError} if the file is missing or does not compile.
 */
export async function compileModule(file: string, folder: string): Promise<void> {
  if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true) {
    throw new BenchError('INVALID_MODULE', `there is no file ${file}: --module takes a TypeScript or JavaScript file`);
  }
  try {
    await build({
      absWorkingDir: process.cwd(),
      entryPoints: [file],
      outfile: path.join(realpathSync(folder), 'module.mjs'),
      bundle: true,
      platform: 'node',
      format: 'esm',
      target: `node${process.versions.node}`,
      // Resolve as Node does, without the condition `module` of bundlers.
      conditions: [],
      inject: [REQUIRE_SHIM],
      sourcemap: true,
      logLevel: 'silent',
      plugins: [installedPackages(file, folder), originalLocations],
    });
  } catch (error) {
    throw new BenchError('INVALID_MODULE', `cannot compile ${file}: ${errorMessage(error)}`);
  }
}
