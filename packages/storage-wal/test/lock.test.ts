import { once } from 'node:events';
import fs, { link, readdir, rm } from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { createServer } from 'node:net';
import path from 'node:path';
import { refusal } from '@lolraft/raft-testkit';
import { A, bootstrapWrite, entries, temporaryFolder } from '@lolraft/tool-storage-testkit';
import { expect } from 'chai';
import { afterEach, before, beforeEach, describe, it } from 'mocha';
import { MarkFile } from '../src/files/mark-file.js';
import { mountOf } from '../src/files/mount.js';
import { WalStorage } from '../src/index.js';
import { SegmentedLog } from '../src/log/segmented-log.js';
import { QUIET } from './support/damaged-store.js';

const NFS = 0x6969n;
const EXT4 = 0xef53n;
const O_EXLOCK = 0x20;

describe('the lock of a directory', () => {
  before(function () {
    // Storage wal does not run on Windows.
    if (process.platform === 'win32') this.skip();
  });
  const { open: openFile, statfs, unlink } = fs;
  const { platform } = process;
  let folder: Awaited<ReturnType<typeof temporaryFolder>>;
  let lock: string;
  beforeEach(async () => {
    folder = await temporaryFolder();
    lock = path.join(folder.path, 'lock');
    await openAndClose();
  });
  afterEach(async () => {
    replace({ open: openFile, statfs, unlink });
    Object.defineProperty(process, 'platform', { value: platform });
    await folder.remove();
  });

  const open = () => WalStorage.open(folder.path, QUIET);
  const openAndClose = async () => (await open()).close();

  function replace(functions: object): void {
    Object.assign(fs, functions);
    syncBuiltinESMExports();
  }

  function mountAs(type: bigint): void {
    const mounted = async (at: string, options?: { bigint: true }) =>
      options === undefined ? statfs(at) : { ...(await statfs(at, options)), type: at === '/' ? EXT4 : type };
    replace({ statfs: mounted });
  }

  /** Leaves a socket that refuses connections: that of a dead process, or of one behind another mount. */
  async function leaveSocket(name: string): Promise<string> {
    const server = createServer().listen(path.join(lock, 'x'));
    await once(server, 'listening');
    await link(path.join(lock, 'x'), path.join(lock, name));
    await once(server.close(), 'close');
    return path.join(lock, name);
  }

  const [LOCAL, SHARED, OLDER] = ['0000000000-l00000000000', '0000000000-s00000000000', '0'.repeat(16)];

  for (const [what, type, name] of [
    ['on NFS, a holder on another client', NFS, SHARED],
    ['on NFS, a holder on the server', NFS, LOCAL],
    ['on NFS, a holder of an older build', NFS, OLDER],
    ['on a local disk, a holder behind NFS or FUSE', EXT4, SHARED],
  ] as const) {
    it(`respects, ${what}, until its socket is removed`, async () => {
      mountAs(type);
      const socket = await leaveSocket(name);
      expect((await refusal(open(), 'STORAGE_LOCKED')).message).to.include(`remove ${socket} and start again`);
      expect(await readdir(lock)).to.deep.equal([name]);
      await rm(socket);
      await openAndClose();
    });
  }

  for (const part of [SegmentedLog, MarkFile]) {
    it(`is released even if ${part.name} fails to close`, async () => {
      const storage = await open();
      const prototype: { close: () => Promise<void> } = part.prototype;
      const { close } = prototype;
      const failure = new Error('EIO: i/o error, close');
      prototype.close = async function () {
        await close.call(this);
        throw failure;
      };
      const thrown = await storage.close().catch((error: unknown) => error);
      prototype.close = close;
      expect(thrown).to.equal(failure);
      await openAndClose();
    });
  }

  it('is free on a local disk after a reboot, and after an older build was killed', async () => {
    mountAs(EXT4);
    for (const name of [LOCAL, OLDER]) await leaveSocket(name);
    await openAndClose();
  });

  it('is free on NFS after a process on the same mount was killed', async () => {
    mountAs(NFS);
    await leaveSocket(`0000000000-${await mountOf(lock)}`);
    await openAndClose();
  });

  it('has a name that older builds can reach', async () => {
    const storage = await open();
    expect((await readdir(lock)).join()).to.match(/^[\w-]{1,23}$/);
    await storage.close();
  });

  it('stops its holder if it is removed, before the next holder writes', async () => {
    const first = await open();
    await first.write([bootstrapWrite(A)]);
    await rm(lock, { recursive: true });
    const second = await open();
    await second.write([{ group: A, entries: [entries(1, 5)] }]);
    const { message } = await refusal(first.write([{ group: A, entries: [entries(1, 1)] }]), 'STORAGE_FAILED');
    expect(message).to.match(/its lock .* was removed\. Make sure that no other process/);
    await second.close();
    await first.close();
    const third = await open();
    expect((await third.read(A, 1, 5, 10_000)).count).to.equal(5);
    await third.close();
  });

  it('keeps a holder that has lost it from writing when it closes', async () => {
    const first = await open();
    await first.write([{ ...bootstrapWrite(A), entries: [entries(1, 1)] }]);
    first.noteCommit(A, 1);
    await rm(lock, { recursive: true });
    const second = await open();
    await second.write([{ group: A, entries: [entries(2, 5)] }]);
    await second.close();
    await first.close();
    await openAndClose();
  });

  it('on macOS, is held by a process that has the flock, whatever its socket says', async () => {
    Object.defineProperty(process, 'platform', { value: 'darwin' });
    const locked: typeof openFile = (at, flags, mode) =>
      typeof flags === 'number' && (flags & O_EXLOCK) !== 0
        ? Promise.reject(Object.assign(new Error('EAGAIN'), { code: 'EAGAIN' }))
        : openFile(at, flags, mode);
    replace({ open: locked });
    await leaveSocket(LOCAL);
    await refusal(open(), 'STORAGE_LOCKED');
    expect(await readdir(lock)).to.deep.equal([LOCAL]);
  });

  it('is released by a close that could not remove its lock file', async () => {
    const storage = await open();
    replace({ unlink: () => Promise.reject(new Error('EIO')) });
    expect(await storage.close().catch(String)).to.include('EIO');
    replace({ unlink });
    await openAndClose();
  });
});
