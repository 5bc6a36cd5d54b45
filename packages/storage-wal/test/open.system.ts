import { once } from 'node:events';
import { mkdir, readdir, rename, rm, writeFile, realpath } from 'node:fs/promises';
import { createServer } from 'node:net';
import path from 'node:path';
import { crc32c, type RaftError } from '@lolraft/raft-core';
import { refusal } from '@lolraft/raft-testkit';
import { endChildren, ended, nextMessage, startChild, temporaryFolder } from '@lolraft/tool-storage-testkit';
import { describeOpening } from '@lolraft/tool-storage-testkit/suites';
import { readIdentityFile, writeIdentityFile } from '@lolraft/storage-kit/internal';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { shorten } from '../src/files/directory-lock.js';
import { WalStorage } from '../src/index.js';
import { copyStore } from './support/folder.js';
import { SUBJECT } from './support/subject.js';

describeOpening(SUBJECT, {
  kind: 'storage-wal',
  names: ['identity', 'lock', 'log', 'mark'],
  identityFile: 'identity',
  writtenFile: 'mark',
});

describe('opening a directory', function () {
  let folder: Awaited<ReturnType<typeof temporaryFolder>>;
  let directory: string;
  beforeEach(async () => {
    folder = await temporaryFolder();
    directory = path.join(folder.path, 'data');
  });
  afterEach(async () => {
    await endChildren();
    await folder.remove();
  });

  const open = (at = directory) => SUBJECT.open(at);
  const openAndClose = async (at = directory) => (await open(at)).close();

  it('refuses a store on RocksDB, and says what it is', async () => {
    for (const name of ['db', 'snapshots']) await mkdir(path.join(directory, name), { recursive: true });
    for (const name of ['STORE', 'hardstate']) await writeFile(path.join(directory, name), 'x');
    expect((await refusal(open(), 'STORAGE_FORMAT')).message).to.match(/a store of @lolraft\/storage-rocksdb/);
    expect(await readdir(directory)).to.have.members(['db', 'snapshots', 'STORE', 'hardstate']);
  });

  it('refuses a newer format, and says so before anything else', async () => {
    await openAndClose();
    const line = JSON.stringify({ lol: 'storage-wal', format: 2, store: 'something else' });
    const checksum = crc32c(Buffer.from(line)).toString(16).padStart(8, '0');
    await writeFile(path.join(directory, 'identity'), `${line}\n${checksum}\n`);
    await rm(path.join(directory, 'log'), { recursive: true });
    expect((await refusal(open(), 'STORAGE_FORMAT')).message).to.match(/format 2.*newer/);
  });

  it('refuses a directory with a part missing', async () => {
    for (const part of ['identity', 'log', 'mark']) {
      const at = path.join(folder.path, part);
      await openAndClose(at);
      await rm(path.join(at, part), { recursive: true });
      const { message } = await refusal(open(at), 'CORRUPTION');
      expect(message, part).to.match(/remove nothing.*\[DAMAGED_DIRECTORY /);
    }
  });

  it('grants the lock to exactly one of many contenders', async () => {
    for (let round = 0; round < 10; round++) {
      const all = await Promise.allSettled(Array.from({ length: 6 }, () => open()));
      const opened = all.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []));
      const codes = all.flatMap((each) => (each.status === 'rejected' ? [(each.reason as RaftError).code] : []));
      for (const storage of opened) await storage.close();
      expect([opened.length, new Set(codes)]).to.deep.equal([1, new Set(['STORAGE_LOCKED'])]);
    }
  });

  it('acquires the lock if another contender disconnects while it is probed', async () => {
    await mkdir(path.join(directory, 'lock'), { recursive: true });
    const closings: Promise<unknown>[] = [];
    for (const name of ['0'.repeat(16), 'f'.repeat(16)]) {
      const leaving = createServer((socket) => {
        leaving.close();
        socket.destroy();
      }).listen(path.join(directory, 'lock', name));
      await once(leaving, 'listening');
      closings.push(once(leaving, 'close'));
    }
    await openAndClose();
    await Promise.all(closings);
  });

  it('takes a directory whose process was killed, but not one whose process is paused', async function () {
    if (process.platform === 'win32') this.skip();
    const child = startChild(SUBJECT.program, ['hold', directory]);
    expect(await nextMessage(child)).to.equal('open');
    child.kill('SIGSTOP');
    await refusal(open(), 'STORAGE_LOCKED');
    child.kill('SIGKILL');
    await ended(child);
    await openAndClose();
    expect(await readdir(path.join(directory, 'lock'))).to.deep.equal([]);
  });

  it('has a short path for sockets on each system', async () => {
    for (const platform of ['linux', 'darwin']) {
      if (platform === 'linux' && process.platform !== 'linux') continue;
      const shortcut = await shorten(folder.path, platform);
      expect(await realpath(shortcut.path)).to.equal(await realpath(folder.path));
      await shortcut.remove();
      expect(await realpath(shortcut.path).catch(() => 'gone')).to.equal('gone');
    }
  });

  it('locks a directory with a long path', async () => {
    const deep = path.join(directory, ...Array.from({ length: 4 }, () => 'd'.repeat(60)));
    const storage = await open(deep);
    await refusal(open(deep), 'STORAGE_LOCKED');
    await storage.close();
    await openAndClose(deep);
  });

  it('resumes formatting after a crash at any step', async () => {
    await openAndClose();
    // The files that exist after each step, in order. The last step marks the format as complete.
    const steps = [['identity.new'], ['identity'], ['identity', 'log'], ['identity', 'log', 'mark']];
    for (const [i, has] of steps.entries()) {
      const at = path.join(folder.path, `step-${i}`);
      await copyStore(directory, at);
      const file = path.join(at, 'identity');
      await writeIdentityFile(file, 'storage-wal', { ...(await readIdentityFile(file)), isFormatting: true });
      if (!has.includes('identity')) await rename(file, path.join(at, 'identity.new'));
      for (const name of await readdir(at)) if (!has.includes(name)) await rm(path.join(at, name), { recursive: true });
      for (let start = 0; start < 2; start++) await openAndClose(at);
      expect((await readIdentityFile(file)).isFormatting).to.equal(false);
      expect(await readdir(at), `step ${i}`).to.include.members(['identity', 'log', 'mark']);
    }
  });

  it('refuses options out of range', async () => {
    for (const options of [
      { reserveBytes: -1 },
      { segmentBytes: 1 },
      { markIntervalMs: 0 },
      { reserveBytes: Number.NaN },
    ]) {
      await refusal(WalStorage.open(directory, options), 'INVALID_ARGUMENT');
    }
  });
});
