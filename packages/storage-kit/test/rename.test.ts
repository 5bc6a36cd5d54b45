import syncFs, { statSync } from 'node:fs';
import fs from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { errorCode, replaceFile } from '../src/index.js';
import { rename, renameSync } from '../src/rename.js';

describe('a rename on Windows', () => {
  const { platform } = process;
  const systemRename = fs.rename;
  const systemRenameSync = syncFs.renameSync;
  const refusal = Object.assign(new Error('operation not permitted'), { code: 'EPERM' });
  let folder: string;
  let refusals: number;
  const at = (name: string): string => path.join(folder, name);
  beforeEach(async () => {
    folder = await fs.mkdtemp(path.join(tmpdir(), 'lol-storage-kit-'));
    refusals = 0;
    Object.defineProperty(process, 'platform', { value: 'win32' });
    fs.rename = (from, to) =>
      refusals-- > 0 || statSync(to, { throwIfNoEntry: false })?.isDirectory() === true
        ? Promise.reject(refusal)
        : systemRename(from, to);
    syncFs.renameSync = (from, to) => {
      if (refusals-- > 0) throw refusal;
      systemRenameSync(from, to);
    };
    syncBuiltinESMExports();
  });
  afterEach(async () => {
    Object.defineProperty(process, 'platform', { value: platform });
    fs.rename = systemRename;
    syncFs.renameSync = systemRenameSync;
    syncBuiltinESMExports();
    await fs.rm(folder, { recursive: true });
  });

  it('waits while the file is in use', async () => {
    refusals = 2;
    await replaceFile(at('file'), Buffer.from('new'));
    expect(await fs.readFile(at('file'), 'utf8')).to.equal('new');
  });

  it('also waits if it is synchronous, but not for a missing file', async () => {
    await fs.writeFile(at('draft'), 'new');
    refusals = 2;
    renameSync(at('draft'), at('file'));
    expect(await fs.readFile(at('file'), 'utf8')).to.equal('new');
    refusals = 0;
    expect(() => renameSync(at('draft'), at('file'))).to.throw('ENOENT');
    expect(refusals, 'after one attempt').to.equal(-1);
  });

  it('replaces a directory only if it is empty, and only with a directory', async () => {
    for (const name of ['full', 'empty']) await fs.mkdir(at(name));
    await fs.writeFile(at('full/file'), '');
    expect(await rename(at('empty'), at('full')).catch(errorCode)).to.equal('ENOTEMPTY');
    expect(await rename(at('full/file'), at('empty')).catch(errorCode)).to.equal('EPERM');
    await rename(at('full'), at('empty'));
    expect(await fs.readdir(at('empty'))).to.deep.equal(['file']);
  });
});
