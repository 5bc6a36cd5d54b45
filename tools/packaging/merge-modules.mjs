// Most modules are smaller than a block of a disk, and Node pays for each one at every start.
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { readManifest } from '../bootstrap/projects.mjs';

/**
 * Merges the modules of a package's copy into its entries and a few shared files. An entry loads no more code than
 * before. A package that finds files by their paths, from a command or with `import.meta`, stays as it is.
 */
export async function mergeModules(folder) {
  const { bin, exports = {} } = readManifest(folder);
  const dir = path.join(folder, 'dist/src');
  const modules = readdirSync(dir, { recursive: true })
    .filter((file) => file.endsWith('.js'))
    .map((file) => path.join(dir, file));
  if (bin !== undefined || modules.some((file) => readFileSync(file, 'utf8').includes('import.meta'))) return;

  const targets = Object.values(exports).flatMap((target) =>
    typeof target === 'string' ? target : Object.values(target),
  );
  const entries = modules.filter((file) => targets.some((target) => path.join(folder, target) === file));
  const nameOf = (file) => path.relative(dir, file).replaceAll(path.sep, '/');
  // Loaded late: a new clone has no dependencies until the packages are built.
  // Unlike esbuild, Rollup keeps the names of classes, which errors report, without adding code to functions.
  const { rollup } = await import('rollup');
  const merged = await rollup({
    input: Object.fromEntries(entries.map((file) => [nameOf(file), file])),
    external: (id) => !id.startsWith('.') && !path.isAbsolute(id),
    treeshake: false,
    // TypeScript's helpers read `this` at the top level.
    context: 'this',
    onLog: (level, log, report) => report(level === 'warn' ? 'error' : level, log),
  });
  for (const file of modules) rmSync(file);
  await merged.write({ dir, entryFileNames: '[name]', minifyInternalExports: false, hoistTransitiveImports: false });
  await merged.close();
}
