import { execFile } from 'node:child_process';
import { chmod, mkdir, readdir, readFile, stat, symlink, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { refusal } from '@lolraft/raft-testkit';
import { expect } from 'chai';
import { endChildren, ended, nextMessage, startChild } from '../child.js';
import { temporaryFolder } from '../folder.js';
import { A, bootstrapWrite, dump, entries, N1, N2 } from '../sample.js';
import type { Subject } from './subject.js';

const run = promisify(execFile);
const NOBODY = 65_534;

interface Layout {
  /** The name of the storage in its identity file. */
  readonly kind: string;
  /** All that a new directory contains. */
  readonly names: readonly string[];
  readonly identityFile: string;
  /** A file that each start opens for writing. */
  readonly writtenFile: string;
}

export function describeOpening(subject: Subject, layout: Layout): void {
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

    const open = (at = directory) => subject.open(at);
    const openAndClose = async (at = directory) => (await open(at)).close();

    it('restricts it to its owner, even if it already existed', async function () {
      if (process.platform === 'win32') this.skip();
      await mkdir(directory, { mode: 0o755 });
      for (let time = 0; time < 2; time++) {
        await chmod(directory, 0o755);
        await openAndClose();
        expect((await stat(directory)).mode & 0o777).to.equal(0o700);
      }
    });

    it('creates it and its parents', async () => {
      await openAndClose(path.join(directory, 'deep', 'down'));
      expect(await readdir(path.join(directory, 'deep', 'down'))).to.have.members(layout.names);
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
      const child = startChild(subject.program, ['hold', directory]);
      expect(await nextMessage(child)).to.equal('open');
      expect((await refusal(open(), 'STORAGE_LOCKED')).message).to.match(/Stop the other one/);
      child.send('close');
      await ended(child);
      await openAndClose();
    });

    it('refuses a directory that another process opens first', async () => {
      const storage = await open();
      const child = startChild(subject.program, ['hold', directory]);
      expect(await nextMessage(child)).to.match(/^STORAGE_LOCKED/);
      await ended(child);
      await storage.close();
    });

    it('lets exactly one of two processes format a directory', async () => {
      const children = [
        startChild(subject.program, ['hold', directory]),
        startChild(subject.program, ['hold', directory]),
      ];
      const replies = await Promise.all(children.map((child) => nextMessage<string>(child)));
      expect(replies.filter((reply) => reply === 'open')).to.have.length(1);
      expect(replies.filter((reply) => reply.startsWith('STORAGE_LOCKED'))).to.have.length(1);
      children[replies.indexOf('open')]?.send('close');
      await Promise.all(children.map(ended));
      await openAndClose();
    });

    it('refuses a directory without write permission, and says what to do', async function () {
      await openAndClose();
      if (process.getuid?.() === 0) {
        // Root bypasses permissions, so run as another user.
        await chmod(folder.path, 0o755);
        const child = startChild(subject.program, ['hold', directory, String(NOBODY)]);
        expect(await nextMessage(child)).to.match(/^STORAGE_FAILED: .* read and write permission/);
        await ended(child);
      } else if (process.getuid !== undefined) {
        await chmod(path.join(directory, layout.writtenFile), 0o400);
        expect((await refusal(open(), 'STORAGE_FAILED')).message).to.match(/read and write permission/);
        await chmod(path.join(directory, layout.writtenFile), 0o600);
      } else {
        this.skip();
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
      expect(await readFile(path.join(directory, layout.identityFile), 'utf8')).to.match(
        new RegExp(`^\\{"lol":"${layout.kind}","format":1,"store":"[0-9a-f]{32}"`),
      );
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
      const { stdout } = await run(process.execPath, [subject.program, 'leave', directory], { timeout: 30_000 });
      expect(stdout).to.equal('written\n');
      const storage = await open();
      expect((await storage.load()).groups[0]?.lastIndex).to.equal(3);
      await storage.close();
    });
  });
}
