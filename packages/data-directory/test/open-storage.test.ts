import { execFile } from 'node:child_process';
import { mkdir, readdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { InvalidArgumentError, StorageFormatError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { DEFAULT_STORAGE, existingFormat, openStorage, STORAGE_NAMES, type StorageName } from '../src/index.js';
import { removeFolder, temporaryFolder } from './support/sample.js';

describe('opening a data directory', () => {
  let folder = '';
  beforeEach(async () => {
    folder = await temporaryFolder();
  });
  afterEach(() => removeFolder(folder));

  async function open(name: string, storage?: StorageName): Promise<string> {
    const directory = path.join(folder, name);
    const opened = await openStorage(directory, { storage, reserveBytes: 0 });
    await opened.close();
    return (await existingFormat(directory)).name;
  }

  it('creates a new one with the chosen or the default storage', async function () {
    // Storage wal does not run on Windows.
    if (process.platform === 'win32') this.skip();
    expect(await open('a')).to.equal(DEFAULT_STORAGE);
    for (const storage of STORAGE_NAMES) expect(await open(storage, storage)).to.equal(storage);
    await mkdir(path.join(folder, 'empty'));
    expect(await open('empty', 'rocksdb')).to.equal('rocksdb');
  });

  it('detects the storage of an existing one, and refuses another storage', async function () {
    // Storage wal does not run on Windows.
    if (process.platform === 'win32') this.skip();
    for (const [storage, other] of [STORAGE_NAMES, STORAGE_NAMES.toReversed()] as [StorageName, StorageName][]) {
      await open(storage, storage);
      expect(await open(storage)).to.equal(storage);
      expect(await open(storage, storage)).to.equal(storage);
      const before = await readdir(path.join(folder, storage));
      const refusal = await open(storage, other).catch((error: unknown) => error);
      expect(refusal).to.be.instanceOf(InvalidArgumentError);
      expect((refusal as Error).message).to.match(
        new RegExp(`is kept by storage ${storage}, and not by ${other}: .*raftctl convert .* --to ${other}`),
      );
      expect(await readdir(path.join(folder, storage))).to.deep.equal(before);
    }
  });

  it('loads no native code for storage wal', async function () {
    // Storage wal does not run on Windows.
    if (process.platform === 'win32') this.skip();
    const child = fileURLToPath(new URL('children/new-store.js', import.meta.url));
    const { stdout } = await promisify(execFile)(process.execPath, [child, path.join(folder, 'a')]);
    expect(JSON.parse(stdout)).to.deep.equal([]);
  });

  it('falls back to RocksDB without socket support, unless wal was requested', async function () {
    // Storage wal does not run on Windows.
    if (process.platform === 'win32') this.skip();
    const child = fileURLToPath(new URL('children/no-sockets.js', import.meta.url));
    const make = async (name: string, storage: StorageName | '', code: string): Promise<string> => {
      const args = [child, path.join(folder, name), storage, code];
      return (await promisify(execFile)(process.execPath, args)).stdout;
    };
    expect(await make('a', '', 'EPERM')).to.equal('rocksdb');
    expect(await make('b', 'wal', 'ENOTSUP')).to.match(/does not support sockets.*or storage rocksdb/);
    expect(await make('c', '', 'EMFILE'), 'other errors are reported unchanged').to.match(/EPERM: operation/);
  });

  it('creates no store among unrelated files, or if creation is not allowed', async () => {
    await writeFile(path.join(folder, 'notes.txt'), 'x');
    expect(await open('.').catch((error: unknown) => error)).to.be.instanceOf(StorageFormatError);
    const none = await openStorage(path.join(folder, 'none'), { create: false }).catch((error: unknown) => error);
    expect(none).to.be.instanceOf(StorageFormatError);
    expect(await readdir(folder)).to.deep.equal(['notes.txt']);
  });

  it('refuses one that has the files of both storages', async function () {
    // Storage wal does not run on Windows.
    if (process.platform === 'win32') this.skip();
    await open('both', 'wal');
    await writeFile(path.join(folder, 'both', 'STORE'), 'x');
    const refusal = await open('both').catch((error: unknown) => error);
    expect(refusal).to.be.instanceOf(StorageFormatError);
    expect((refusal as Error).message).to.match(/holds two stores, of wal and rocksdb/);
  });
});
