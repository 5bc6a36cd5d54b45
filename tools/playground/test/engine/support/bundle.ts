import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { build, type Plugin } from 'esbuild';

/** A bug in the core: a leader commits its entire log as soon as a majority has a part of it. */
const EARLY_COMMIT: Plugin = {
  name: 'early-commit',
  setup(bundler) {
    bundler.onLoad({ filter: /replication[\\/]commit\.js$/ }, async ({ path }) => {
      const source = await readFile(path, 'utf8');
      const contents = source.replace('setCommit(s, candidate)', 'setCommit(s, s.log.lastIndex)');
      assert.notEqual(contents, source, 'the bug no longer fits the core');
      return { contents };
    });
  },
};

/** Bundles a module into one, without polyfills. */
export async function bundle(
  entry: URL,
  platform: 'node' | 'browser',
  core: 'correct' | 'buggy',
  external: string[] = [],
): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [fileURLToPath(entry)],
    bundle: true,
    minify: true,
    format: 'esm',
    platform,
    external,
    write: false,
    plugins: core === 'buggy' ? [EARLY_COMMIT] : [],
  });
  return outputFiles[0]?.text ?? assert.fail('no bundle');
}
