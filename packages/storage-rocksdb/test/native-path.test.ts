import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { RocksStorage } from '../src/index.js';
import { Database, loadNative } from '../src/native/database.js';

describe('a path with letters outside ASCII, on Windows', () => {
  const { platform } = process;
  let folder: string;
  beforeEach(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'lol Müller & 日本-'));
    await loadNative();
    Object.defineProperty(process, 'platform', { value: 'win32' });
  });
  afterEach(async () => {
    Object.defineProperty(process, 'platform', { value: platform });
    await rm(folder, { recursive: true });
  });

  it('holds a store', async () => {
    const storeOf = async (): Promise<string> => {
      const storage = await RocksStorage.open(folder, { reserveBytes: 0 });
      return (await storage.load().finally(() => storage.close())).store;
    };
    expect(await storeOf()).to.equal(await storeOf());
  });

  it('is named as the cause if it has no short form, and RocksDB fails', async function () {
    // There, the folder has a short form.
    if (platform === 'win32') this.skip();
    const opening = Database.open(folder, { createIfMissing: false, writeBufferBytes: 65_536 });
    expect(await opening.catch(String)).to.match(/^StorageFailedError.*only ASCII/s);
  });
});
