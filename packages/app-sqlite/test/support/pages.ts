import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { transformSync } from 'esbuild';
import { ROOT } from './binding.js';

export const pages = ['docs/sqlite.md', 'docs/reference/sqlite.md']
  .map((page) => readFileSync(ROOT + page, 'utf8'))
  .join('');

/** Writes `NAME.mts`, and `NAME.mjs` to run it. */
export function writeProgram(folder: string, name: string, source: string): void {
  writeFileSync(path.join(folder, `${name}.mts`), source);
  const { code } = transformSync(source.replaceAll('.mts', '.mjs'), { loader: 'ts', target: 'node20' });
  writeFileSync(path.join(folder, `${name}.mjs`), code);
}

/** Writes the programs of the pages. */
export function writePrograms(folder: string): void {
  for (const [, name, source] of pages.matchAll(/^\/\/ ([\w-]+)\.mts\n([^]*?)^```/gm))
    writeProgram(folder, name!, source!);
}
