import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect } from 'chai';
import { mergeModules } from '../merge-modules.mjs';

const MODULES = {
  'index.js': "export { Failure as A } from './a.js';\nexport { Failure as B } from './b.js';",
  'portable.js': "export { Failure as A } from './a.js';",
  'a.js': 'export class Failure {}',
  'b.js': 'export class Failure {}',
};

describe('the modules of a published package', () => {
  let folder;
  const at = (file) => path.join(folder, 'dist/src', file);

  async function merge(modules, manifest = {}) {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-merge-'));
    mkdirSync(at('.'), { recursive: true });
    const exports = { '.': { browser: './dist/src/portable.js', default: './dist/src/index.js' } };
    writeFileSync(path.join(folder, 'package.json'), JSON.stringify({ type: 'module', exports, ...manifest }));
    for (const [file, text] of Object.entries(modules)) writeFileSync(at(file), text);
    await mergeModules(folder);
    return readdirSync(at('.'));
  }
  afterEach(() => rmSync(folder, { recursive: true }));

  it('are merged into entries that share their classes, with the same names', async () => {
    expect(await merge(MODULES))
      .to.have.length(3)
      .and.include.members(['index.js', 'portable.js']);
    const { A, B } = await import(pathToFileURL(at('index.js')));
    expect((await import(pathToFileURL(at('portable.js')))).A).to.equal(A);
    expect([A.name, B.name]).to.deep.equal(['Failure', 'Failure']);
  });

  it('keep their paths if one uses its own', async () => {
    const modules = { ...MODULES, 'b.js': 'export const Failure = import.meta.url;' };
    expect(await merge(modules)).to.have.members(Object.keys(MODULES));
  });

  it('keep their paths if a command may import them', async () => {
    expect(await merge(MODULES, { bin: 'main.js' })).to.have.members(Object.keys(MODULES));
  });
});
