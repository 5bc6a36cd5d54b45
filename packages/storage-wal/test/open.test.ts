import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { chmod, mkdir, readdir, readFile, rename, rm, stat, symlink, writeFile, realpath } from 'node:fs/promises';
import { createServer } from 'node:net';
import path from 'node:path';
import { promisify } from 'node:util';
import { crc32c, type RaftError } from '@lolraft/raft-core';
import { refusal } from '@lolraft/raft-testkit';
import {
  A,
  bootstrapWrite,
  dump,
  endChildren,
  ended,
  entries,
  N1,
  N2,
  nextMessage,
  startChild,
  temporaryFolder,
} from '@lolraft/tool-storage-testkit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { shorten } from '../src/files/directory-lock.js';
import { readIdentityFile, writeIdentityFile } from '../src/files/identity-file.js';
import { WalStorage } from '../src/index.js';
import { childFile } from './support/child.js';
import { QUIET } from './support/damaged-store.js';
import { copyStore } from './support/folder.js';

const run = promisify(execFile);
const NOBODY = 65_534;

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

  const open = (at = directory) => WalStorage.open(at, QUIET);
  const openAndClose = async (at = directory) => (await open(at)).close();

  it('restricts it to its owner, even if it already existed', async function () {
    if (process.platform === 'win32') this.skip();
    await mkdir(directory, { mode: 0o755 });
    for (let time = 0; time < 2; time++) {
      await chmod(directory, 0o755);
      await (await WalStorage.open(directory)).close();
      expect((await stat(directory)).mode & 0o777).to.equal(0o700);
    }
  });

  it('creates it and its parents', async () => {
    await openAndClose(path.join(directory, 'deep', 'down'));
    expect(await readdir(path.join(directory, 'deep', 'down'))).to.have.members(['identity', 'lock', 'log', 'mark']);
  });

  it('accepts an empty one, the root of a file system, and one with a node’s snapshots', async () => {
    await mkdir(path.join(directory, 'lost+found'), { recursive: true });
    await mkdir(path.join(directory, 'snapshots'));
    await openAndClose();
    await openAndClose();
  });

  it('refuses a file, and a path below a file', async () => {
    await writeFile(directory, 'a file');
    expect((await refusal(open(), 'STORAGE_FORMAT')).message).to.match(/name a directory/);
    await refusal(open(path.join(directory, 'below')), 'STORAGE_FORMAT');
  });

  it('refuses a directory with unrelated files, and leaves it unchanged', async () => {
    await mkdir(directory);
    await writeFile(path.join(directory, 'thesis.txt'), 'chapter 1');
    const { message } = await refusal(open(), 'STORAGE_FORMAT');
    expect(message)
      .to.match(/thesis\.txt/)
      .and.to.match(/Name an empty or new directory/);
    expect(await readdir(directory)).to.deep.equal(['thesis.txt']);
  });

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
      expect(message, part).to.match(/remove nothing: see docs\/runbooks\/damaged-directory\.md/);
    }
  });

  it('refuses a directory that this process has open, under any path', async () => {
    const storage = await open();
    await symlink(directory, path.join(folder.path, 'link'));
    for (const at of [directory, path.join(folder.path, 'link'), path.join(directory, '..', 'data')]) {
      expect((await refusal(open(at), 'STORAGE_LOCKED')).message).to.match(/Stop the other one/);
    }
    await storage.write([bootstrapWrite(A)]);
    await storage.close();
    await openAndClose();
  });

  it('refuses a directory that another process has open', async () => {
    await openAndClose();
    const child = startChild(childFile('hold'), [directory]);
    expect(await nextMessage(child)).to.equal('open');
    expect((await refusal(open(), 'STORAGE_LOCKED')).message).to.match(/Stop the other one/);
    child.send('close');
    await ended(child);
    await openAndClose();
  });

  it('refuses a directory that another process opens first', async () => {
    const storage = await open();
    const child = startChild(childFile('hold'), [directory]);
    expect(await nextMessage(child)).to.match(/^STORAGE_LOCKED/);
    await ended(child);
    await storage.close();
  });

  it('lets exactly one of two processes format a directory', async () => {
    const children = [startChild(childFile('hold'), [directory]), startChild(childFile('hold'), [directory])];
    const replies = await Promise.all(children.map((child) => nextMessage<string>(child)));
    expect(replies.filter((reply) => reply === 'open')).to.have.length(1);
    expect(replies.filter((reply) => reply.startsWith('STORAGE_LOCKED'))).to.have.length(1);
    children[replies.indexOf('open')]?.send('close');
    await Promise.all(children.map(ended));
    await openAndClose();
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
    const child = startChild(childFile('hold'), [directory]);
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

  it('refuses a directory without write permission, and says what to do', async function () {
    await openAndClose();
    if (process.getuid?.() === 0) {
      // Root bypasses permissions, so run as another user.
      await chmod(folder.path, 0o755);
      const child = startChild(childFile('hold'), [directory, String(NOBODY)]);
      expect(await nextMessage(child)).to.match(/^STORAGE_FAILED: .* read and write permission/);
      await ended(child);
    } else if (process.getuid !== undefined) {
      await chmod(path.join(directory, 'mark'), 0o400);
      expect((await refusal(open(), 'STORAGE_FAILED')).message).to.match(/read and write permission/);
      await chmod(path.join(directory, 'mark'), 0o600);
    } else {
      this.skip();
    }
  });

  it('resumes formatting after a crash at any step', async () => {
    await openAndClose();
    // The files that exist after each step, in order. The last step marks the format as complete.
    const steps = [['identity.new'], ['identity'], ['identity', 'log'], ['identity', 'log', 'mark']];
    for (const [i, has] of steps.entries()) {
      const at = path.join(folder.path, `step-${i}`);
      await copyStore(directory, at);
      const file = path.join(at, 'identity');
      await writeIdentityFile(file, { ...(await readIdentityFile(file)), isFormatting: true });
      if (!has.includes('identity')) await rename(file, path.join(at, 'identity.new'));
      for (const name of await readdir(at)) if (!has.includes(name)) await rm(path.join(at, name), { recursive: true });
      for (let start = 0; start < 2; start++) await openAndClose(at);
      expect((await readIdentityFile(file)).isFormatting).to.equal(false);
      expect(await readdir(at), `step ${i}`).to.include.members(['identity', 'log', 'mark']);
    }
  });

  it('keeps its owner, and refuses another', async () => {
    const storage = await open();
    const cluster = 'ab'.repeat(16) as never;
    await storage.bind({ cluster, node: N1 });
    await storage.close();
    const again = await open();
    expect((await again.load()).identity).to.deep.equal({ cluster, node: N1 });
    const { message } = await refusal(again.bind({ cluster, node: N2 }), 'IDENTITY_MISMATCH');
    expect(message).to.match(/belongs to node n1/);
    // The refusal does not poison the store.
    await again.write([bootstrapWrite(A)]);
    await again.close();
    expect(await readFile(path.join(directory, 'identity'), 'utf8')).to.match(
      /^\{"lol":"storage-wal","format":1,"store":"[0-9a-f]{32}"/,
    );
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

  it('opens and closes again and again, and leaves nothing behind', async function () {
    const fds = async (): Promise<number> => (await readdir('/proc/self/fd').catch(() => [])).length;
    const storage = await open();
    await storage.write([bootstrapWrite(A)]);
    await storage.write([{ group: A, entries: [entries(1, 3)] }]);
    const state = await dump(storage);
    await storage.close();
    const before = await fds();
    const handles = process.getActiveResourcesInfo().length;
    for (let i = 0; i < 50; i++) {
      const again = await open();
      if (i % 10 === 0) expect(await dump(again)).to.equal(state);
      await again.close();
    }
    expect(await fds()).to.be.at.most(before);
    expect(process.getActiveResourcesInfo().length).to.be.at.most(handles);
  });

  it('does not keep the process alive', async () => {
    const { stdout } = await run(process.execPath, [childFile('leave'), directory], { timeout: 30_000 });
    expect(stdout).to.equal('written\n');
    const storage = await open();
    expect((await storage.load()).groups[0]?.lastIndex).to.equal(3);
    await storage.close();
  });
});
