import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import type { FlameData } from './model.js';

const PAGE = fileURLToPath(new URL('../../../src/flame/page/', import.meta.url));

/** The licences of the packages that the input files of a bundle belong to, as HTML text. */
function licences(inputs: readonly string[]): string {
  const folders = new Set(inputs.flatMap((file) => /^.*node_modules\/[^/]+/.exec(file)?.[0] ?? []));
  return [...folders]
    .sort()
    .map((folder) => `${path.basename(folder)}\n\n${readFileSync(path.resolve(PAGE, folder, 'LICENSE'), 'utf8')}`)
    .join('\n\n')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;');
}

/** Writes `flame.html` to an existing folder, with its script, styles and data inside. Resolves with its URL. */
export async function writeFlamePage(folder: string, data: FlameData): Promise<string> {
  const { outputFiles, metafile } = await build({
    absWorkingDir: PAGE,
    entryPoints: ['main.ts', 'page.css'],
    outdir: 'out',
    bundle: true,
    minify: true,
    metafile: true,
    write: false,
  });
  const output = (name: string): string => outputFiles.find((file) => path.basename(file.path) === name)?.text ?? '';
  const parts: Readonly<Record<string, string>> = {
    style: `<style>${output('main.css')}${output('page.css')}</style>`,
    licences: licences(Object.keys(metafile.inputs)),
    // Without `<`, no name in a profile can end the element.
    data: `<script id="data" type="application/json">${JSON.stringify(data).replaceAll('<', '\\u003c')}</script>`,
    script: `<script>${output('main.js')}</script>`,
  };
  const template = readFileSync(path.join(PAGE, 'page.html'), 'utf8');
  const file = path.resolve(folder, 'flame.html');
  writeFileSync(
    file,
    template.replaceAll(/<!-- (\w+) -->/g, (comment, name: string) => parts[name] ?? comment),
  );
  return pathToFileURL(file).href;
}
