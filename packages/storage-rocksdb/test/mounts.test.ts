import fs, { readdir, rm, symlink, writeFile } from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import path from 'node:path';
import { refusal } from '@lolraft/raft-testkit';
import { A, bootstrapWrite, entries, temporaryFolder } from '@lolraft/tool-storage-testkit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { rocksdbFormat, RocksStorage } from '../src/index.js';
import { Database } from '../src/native/database.js';
import { QUIET } from './support/damaged-store.js';

const FUSE = 0x65735546;

describe('a directory with mounts, symbolic links and descriptor limits', () => {
  const { statfs, rm: remove } = fs;
  const [get, scan] = [Reflect.get(Database.prototype, 'get'), Reflect.get(Database.prototype, 'scan')];
  let folder: Awaited<ReturnType<typeof temporaryFolder>>;
  let directory: string;
  let database: string;
  /** The claim of a process on a local disk. */
  let local: string;
  beforeEach(async () => {
    folder = await temporaryFolder();
    directory = path.join(folder.path, 'data');
    database = path.join(directory, 'db');
    const storage = await open();
    await storage.write([{ ...bootstrapWrite(A), entries: [entries(1, 5)] }]);
    [local = ''] = await claims();
    await storage.close();
  });
  afterEach(async () => {
    Object.assign(Database.prototype, { get, scan });
    Object.assign(fs, { statfs, rm: remove });
    syncBuiltinESMExports();
    await folder.remove();
  });

  const open = () => RocksStorage.open(directory, QUIET);
  const claims = async () => (await readdir(database)).filter((name) => name.startsWith('LOCK-'));

  function mountAsFuse(): void {
    Object.assign(fs, { statfs: async (at: string) => Object.assign(await statfs(at), { type: FUSE }) });
    syncBuiltinESMExports();
  }

  it('is refused while a process may hold it through another mount', async function () {
    if (process.platform !== 'linux') this.skip();
    await writeFile(path.join(database, local), '');
    mountAsFuse();
    const { message } = await refusal(open(), 'STORAGE_LOCKED');
    expect(message).to.include(`remove ${path.join(database, local)} and start again`);
    expect(await claims()).to.deep.equal([local]);
    await rm(path.join(database, local));
    await (await open()).close();
  });

  it('opens after a process on the same mount was killed', async () => {
    mountAsFuse();
    const storage = await open();
    const [left = ''] = await claims();
    await storage.close();
    await writeFile(path.join(database, left), '');
    await (await open()).close();
    expect(await claims()).to.deep.equal([]);
  });

  it('is copied for an inspection also if it is a symbolic link', async function () {
    // On Windows, a symbolic link needs a privilege.
    if (process.platform === 'win32') this.skip();
    const [link, workplace] = [path.join(folder.path, 'link'), path.join(folder.path, 'copy')];
    await symlink(directory, link);
    await using _copy = await rocksdbFormat.inspect(link, workplace);
    // The original would be locked if the inspection had it open.
    await (await open()).close();
  });

  it('lets a read wait for a free file descriptor', async () => {
    const storage = await open();
    const failOnce = (): never => {
      Object.assign(Database.prototype, { get, scan });
      throw new Error('IO error: While open a file for random read: 000008.sst: Too many open files');
    };
    Object.assign(Database.prototype, { get: failOnce, scan: failOnce });
    expect((await storage.read(A, 1, 5, 10_000)).count).to.equal(5);
    await storage.close();
  });

  it('opens again after a close that could not remove its lock file', async () => {
    for (const opener of [open, () => rocksdbFormat.inspect(directory)]) {
      const opened = await opener();
      Object.assign(fs, { rm: () => Promise.reject(new Error('EIO')) });
      syncBuiltinESMExports();
      expect(await opened.close().catch(String)).to.include('EIO');
      Object.assign(fs, { rm: remove });
      syncBuiltinESMExports();
      await (await open()).close();
    }
  });
});
