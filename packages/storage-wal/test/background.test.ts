import fs, { readdir } from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import path from 'node:path';
import { groupId, type GroupWrite } from '@lolraft/raft-core';
import { refusal } from '@lolraft/raft-testkit';
import { A, AB, bootstrapWrite, dump, entries, snapshotAt, temporaryFolder } from '@lolraft/tool-storage-testkit';
import { expect } from 'chai';
import { afterEach, before, beforeEach, describe, it } from 'mocha';
import { SegmentFolder } from '../src/files/segment-folder.js';
import { SyncedFile } from '../src/files/synced-file.js';
import { WalStorage, type WalStorageOptions } from '../src/index.js';
import { QUIET, sizeOf } from './support/damaged-store.js';

const KIB = 1024;
const MIB = 1024 * KIB;
const FULL = { reserveBytes: Number.MAX_SAFE_INTEGER };

const systemError = (code: string): Error => Object.assign(new Error(`${code}: by the test`), { code });

describe('the background work of a store', () => {
  before(function () {
    // Storage wal does not run on Windows.
    if (process.platform === 'win32') this.skip();
  });
  const write = Reflect.get(SyncedFile.prototype, 'write');
  const remove = Reflect.get(SegmentFolder.prototype, 'remove');
  const { open: openFile, statfs } = fs;
  let folder: Awaited<ReturnType<typeof temporaryFolder>>;
  let log: string;
  beforeEach(async () => {
    folder = await temporaryFolder();
    log = path.join(folder.path, 'log');
  });
  afterEach(async () => {
    SyncedFile.prototype.write = write;
    SegmentFolder.prototype.remove = remove;
    Object.assign(fs, { open: openFile, statfs });
    syncBuiltinESMExports();
    Reflect.deleteProperty(performance, 'now');
    await folder.remove();
  });

  const open = (options: WalStorageOptions = {}) => WalStorage.open(folder.path, { ...QUIET, ...options });

  /** Counts the writes to files from now on. */
  function countWrites(): { count: number } {
    const writes = { count: 0 };
    SyncedFile.prototype.write = function (buffers, position) {
      writes.count++;
      return write.call(this, buffers, position);
    };
    return writes;
  }

  /** Holds the next write that `matches`. Resolves when it has begun, with a function that makes it fail. */
  function holdWrite(matches: (bytes: Buffer) => boolean): Promise<() => void> {
    return new Promise((begun) => {
      SyncedFile.prototype.write = async function (buffers, position) {
        await write.call(this, buffers, position);
        if (!matches(Buffer.concat(buffers))) return;
        await new Promise<void>(begun);
        throw systemError('EIO');
      };
    });
  }

  describe('after a failure', () => {
    it('a write that waits behind the commit indexes is not carried out', async () => {
      const storage = await open();
      await storage.write([{ ...bootstrapWrite(A), entries: [entries(1, 1)] }]);
      const held = holdWrite(() => true);
      storage.noteCommit(A, 1);
      const fail = await held;
      const writes = countWrites();
      const waiting = storage.bind({ cluster: 'ab'.repeat(16) as never, node: 'n1' as never });
      fail();
      await refusal(waiting, 'STORAGE_FAILED');
      await storage.close();
      expect(writes.count).to.equal(0);
      const again = await open();
      expect((await again.load()).identity).to.equal(undefined);
      await again.close();
    });

    it('a write that waits for preallocation is not carried out', async () => {
      const storage = await open();
      const held = holdWrite((bytes) => bytes.equals(Buffer.alloc(MIB)));
      await storage.write([{ ...bootstrapWrite(A), entries: [entries(1, 6, 1, 100 * KIB)] }]);
      const fail = await held;
      const writes = countWrites();
      const waiting = storage.write([{ group: A, entries: [entries(7, 6, 1, 100 * KIB)] }]);
      setImmediate(fail);
      await refusal(waiting, 'STORAGE_FAILED');
      await storage.close();
      expect(writes.count).to.equal(0);
    });

    it('no segment is deleted after one that could not be deleted', async () => {
      const storage = await open({ segmentBytes: 64 * KIB });
      await storage.write([bootstrapWrite(A)]);
      for (let i = 1; i <= 4; i++) await storage.write([{ group: A, entries: [entries(i, 1, 1, 70 * KIB)] }]);
      SegmentFolder.prototype.remove = () => {
        SegmentFolder.prototype.remove = remove;
        return Promise.reject(systemError('EIO'));
      };
      await storage.write([snapshotAt(A, 4, 1, 4)]).catch(() => undefined);
      await storage.close();
      const again = await open();
      expect((await again.load()).groups[0]?.firstIndex).to.equal(5);
      await again.close();
    });
  });

  describe('for a write that is refused', () => {
    const refuse = (storage: WalStorage) => refusal(storage.write([bootstrapWrite(groupId('new'))]), 'STORAGE_FULL');

    /** Leaves one segment with `live` MiB of group AB, and `dead` MiB that are compacted. */
    async function prepare(live: number, dead: number): Promise<void> {
      const storage = await open();
      await storage.write([bootstrapWrite(A), bootstrapWrite(AB)]);
      await storage.write([{ group: AB, entries: [entries(1, live * 16, 1, 64 * KIB)] }]);
      await storage.write([{ group: A, entries: [entries(1, dead * 16, 1, 64 * KIB)] }]);
      await storage.write([snapshotAt(A, dead * 16, 1, dead * 16)]);
      await storage.close();
    }

    it('the state of many groups does not count as dead bytes, even after a restart', async () => {
      const segmentBytes = 64 * KIB;
      const groups = Array.from({ length: 1500 }, (_, i): GroupWrite => bootstrapWrite(groupId(`group-${i}`)));
      let storage = await open({ segmentBytes });
      await storage.write([...groups, bootstrapWrite(A)]);
      await storage.write([{ group: A, entries: [entries(1, 1)] }]);
      await storage.close();
      storage = await open({ segmentBytes, ...FULL });
      const writes = countWrites();
      for (let i = 0; i < 5; i++) await refuse(storage);
      expect(writes.count).to.equal(0);
      await storage.close();
    });

    it('no segment is started if that would free none', async () => {
      await prepare(3, 2);
      const storage = await open(FULL);
      await refuse(storage);
      expect(await readdir(log)).to.have.length(1);
      await storage.close();
    });

    it('entries are moved in short steps, until their segment is deleted', async () => {
      await prepare(6, 8);
      const storage = await open(FULL);
      const state = await dump(storage);
      const writes = countWrites();
      await refuse(storage);
      expect(writes.count, 'a segment, entries, and zeros').to.be.at.most(3);
      expect(await readdir(log)).to.have.length(2);
      while ((await readdir(log)).length > 1) await refuse(storage);
      expect(await sizeOf(log)).to.be.below(8 * MIB);
      expect(await dump(storage)).to.equal(state);
      await storage.close();
    });

    it('nothing is moved if the disk has no space for it', async () => {
      await prepare(2, 4);
      const storage = await open(FULL);
      Object.assign(fs, { statfs: () => Promise.resolve({ bavail: 2, frsize: MIB, bsize: 256 * MIB }) });
      syncBuiltinESMExports();
      const writes = countWrites();
      await refuse(storage);
      expect(writes.count).to.equal(0);
      await storage.close();
    });
  });

  describe('without a free file descriptor', () => {
    function failOpens(times: number): void {
      const failing: typeof openFile = (...args) =>
        times-- > 0 ? Promise.reject(systemError('EMFILE')) : openFile(...args);
      Object.assign(fs, { open: failing });
      syncBuiltinESMExports();
    }

    it('a read and a new segment wait for one', async () => {
      const storage = await open({ segmentBytes: 64 * KIB });
      await storage.write([{ ...bootstrapWrite(A), entries: [entries(1, 1, 1, 70 * KIB)] }]);
      failOpens(2);
      expect((await storage.read(A, 1, 1, MIB)).count).to.equal(1);
      failOpens(2);
      await storage.write([{ group: A, entries: [entries(2, 1)] }]);
      expect(await readdir(log)).to.have.length(2);
      await storage.close();
    });

    it('a read that times out names the limit, and does not fail the store', async () => {
      const storage = await open();
      await storage.write([{ ...bootstrapWrite(A), entries: [entries(1, 1)] }]);
      failOpens(Infinity);
      let now = performance.now();
      performance.now = () => (now += 6000);
      expect((await refusal(storage.read(A, 1, 1, MIB), 'STORAGE_FAILED')).message).to.match(/limit of open files/);
      await storage.write([{ group: A, entries: [entries(2, 1)] }]);
      await storage.close();
    });
  });
});
