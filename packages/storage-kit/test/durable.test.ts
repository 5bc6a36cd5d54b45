import { mkdtemp, open, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { type OpenFile, replaceFile, syncDirectory } from '../src/index.js';
import { syncHandle } from '../src/sync-handle.js';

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

  it('syncs a handle of Yarn by its descriptor, and never repeats a sync that the system has failed', async () => {
    await using file = await open(path.join(folder, 'file'), 'w');
    const failing = (error: Error, fd = file.fd) => ({
      fd,
      sync: () => Promise.reject(error),
      datasync: () => Promise.reject(error),
    });
    const missing = new Error('Method not implemented.');
    const failed = Object.assign(new Error('i/o error'), { code: 'EIO' });
    for (const method of ['sync', 'datasync'] as const) {
      await syncHandle(failing(missing), method);
      // No file has this descriptor, so the error shows which system call was made.
      const error = await syncHandle(failing(missing, 2 ** 30), method).catch((each: unknown) => each);
      expect(error).to.include({ code: 'EBADF', syscall: `f${method}` });
      expect(await syncHandle(failing(failed), method).catch((each: unknown) => each)).to.equal(failed);
    }
  });

  it('syncDirectory opens nothing on Windows', async () => {
    Object.defineProperty(process, 'platform', { value: 'win32' });
    await syncDirectory(folder, () => expect.fail('the directory was opened'));
  });
});
