import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

/** Bundles a program as `docs/reference/sqlite.md` shows. @returns the path of the bundle. */
export async function bundleSqliteNode(program: string, outdir: string): Promise<string> {
  const worker = fileURLToPath(new URL('store/thread-main.js', import.meta.resolve('@lolraft/app-sqlite')));
  await build({
    entryPoints: { main: program, 'thread-main': worker },
    outdir,
    bundle: true,
    platform: 'node',
    format: 'esm',
    external: ['rocksdb', 'bufferutil'],
    banner: { js: "const require = process.getBuiltinModule('node:module').createRequire(import.meta.url);" },
  });
  await writeFile(path.join(outdir, 'package.json'), '{ "type": "module" }');
  return path.join(outdir, 'main.js');
}
