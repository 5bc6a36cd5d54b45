import { mkdtemp, open, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { type OpenFile, replaceFile, syncDirectory } from '../src/index.js';

describe('durable file operations', () => {
  const { platform } = process;
  let folder: string;
  beforeEach(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'lol-storage-kit-'));
  });
  afterEach(async () => {
    Object.defineProperty(process, 'platform', { value: platform });
    await rm(folder, { recursive: true });
  });

  it('replaceFile syncs the new file before the rename, and the directory after it', async function () {
    // Windows cannot sync a directory.
    if (process.platform === 'win32') this.skip();
    const file = path.join(folder, 'file');
    await writeFile(file, 'old');
    const syncs: { name: string; content: string }[] = [];
    const recordSyncs: OpenFile = async (name, flags) => {
      const handle = await open(name, flags);
      handle.sync = async () => {
        syncs.push({ name, content: await readFile(file, 'utf8') });
      };
      return handle;
    };
    await replaceFile(file, Buffer.from('new'), recordSyncs);
    expect(syncs).to.deep.equal([
      { name: `${file}.new`, content: 'old' },
      { name: folder, content: 'new' },
    ]);
    expect(await readdir(folder)).to.deep.equal(['file']);
  });

  it('syncDirectory opens nothing on Windows', async () => {
    Object.defineProperty(process, 'platform', { value: 'win32' });
    await syncDirectory(folder, () => expect.fail('the directory was opened'));
  });
});
