import { readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { temporaryFolder, Workload } from '@lolraft/tool-storage-testkit';
import { expect } from 'chai';
import { afterEach, before, beforeEach, describe, it } from 'mocha';
import { SyncedFile } from '../src/files/synced-file.js';
import { WalStorage, type WalStorageOptions } from '../src/index.js';
import { copyStore } from './support/folder.js';

const SECTOR = 512;
const RUNS = 25;
const WRITES = 12;
const OPTIONS: WalStorageOptions = { reserveBytes: 0, segmentBytes: 64 * 1024, markIntervalMs: 1 };

/**
 * A power loss keeps all earlier writes and any subset of the current write's sectors. Killing a process cannot
 * produce that, so this test intercepts some writes and builds such a disk state.
 */
describe('a loss of power at any moment', function () {
  before(function () {
    // Storage wal does not run on Windows.
    if (process.platform === 'win32') this.skip();
  });
  const openAsIs = Reflect.get(SyncedFile, 'open');
  const writeAsIs = Reflect.get(SyncedFile.prototype, 'write');
  const files = new WeakMap<SyncedFile, string>();
  let folder: Awaited<ReturnType<typeof temporaryFolder>>;
  let directory: string;
  /** Copies of the directory, as a loss of power leaves it. */
  let left: string[];
  let copies = 0;
  let isWriting: boolean;

  beforeEach(async () => {
    folder = await temporaryFolder();
    left = [];
    isWriting = false;
    SyncedFile.open = async (file, mode) => {
      const opened = await openAsIs.call(SyncedFile, file, mode);
      files.set(opened, file);
      return opened;
    };
    // One after the other, so that each copy is of one moment.
    let turn = Promise.resolve();
    SyncedFile.prototype.write = function (buffers, position) {
      turn = turn.then(async () => {
        if (isWriting && Math.random() < 0.3) await losePower(files.get(this) ?? '', Buffer.concat(buffers), position);
        await writeAsIs.call(this, buffers, position);
      });
      return turn;
    };
  });
  afterEach(async () => {
    SyncedFile.open = openAsIs;
    SyncedFile.prototype.write = writeAsIs;
    await folder.remove();
  });

  async function losePower(file: string, bytes: Buffer, position: number): Promise<void> {
    const copy = path.join(folder.path, `left-${copies++}`);
    await copyStore(directory, copy);
    const damaged = path.join(copy, path.relative(directory, file));
    const before = await readFile(damaged);
    const old = Buffer.concat([before, Buffer.alloc(Math.max(0, position + bytes.length - before.length))]);
    const after = Buffer.from(old);
    bytes.copy(after, position);
    const share = Math.random();
    for (let at = 0; at < after.length; at += SECTOR) {
      if (Math.random() >= share) old.copy(after, at, at, at + SECTOR);
    }
    // Appended bytes survive only up to the file length that reached the disk.
    const length = before.length + Math.floor(Math.random() * (after.length - before.length + 1));
    await writeFile(damaged, after.subarray(0, length));
    left.push(copy);
  }

  it('keeps each write atomic, and loses no acknowledged write', async () => {
    let opened = 0;
    for (let life = 0; life < RUNS; life++) {
      directory = path.join(folder.path, `life-${life}`);
      const storage = await WalStorage.open(directory, OPTIONS);
      const workload = await Workload.of(storage);
      for (let i = 0; i < WRITES; i++) {
        const acknowledged = workload.describe();
        const { writes, remove } = workload.step();
        left = [];
        isWriting = true;
        await (remove === undefined ? storage.write(writes) : storage.removeGroup(remove));
        isWriting = false;
        for (const copy of left) {
          const again = await WalStorage.open(copy, OPTIONS);
          const found = (await Workload.of(again)).describe();
          await again.close();
          expect([acknowledged, workload.describe()], `life ${life}, write ${i}, ${copy}`).to.include(found);
          const once = await WalStorage.open(copy, OPTIONS);
          expect((await Workload.of(once)).describe()).to.equal(found);
          await once.close();
          await rm(copy, { recursive: true });
          opened++;
        }
      }
      await storage.close();
    }
    expect(opened).to.be.above(RUNS);
  });
});
