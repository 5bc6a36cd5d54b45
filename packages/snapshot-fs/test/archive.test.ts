import { rejects } from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  chownSync,
  closeSync,
  linkSync,
  mkdirSync,
  openSync,
  readdirSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import { mock } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { AbortedError, InvalidArgumentError, SnapshotStoreError } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { temporaryFolder } from '@lolraft/tool-storage-testkit';
import { describeArchive, failuresOf, namesIn } from '@lolraft/tool-storage-testkit/suites';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { FsArchive } from '../src/index.js';

describe('FsArchive', () => {
  let folder: Awaited<ReturnType<typeof temporaryFolder>>;
  let count = 0;
  const create = (): FsArchive => new FsArchive(path.join(folder.path, `archive-${count++}`));
  const partials = ({ location }: { location: string }): string[] => readdirSync(path.join(location, 'partial'));
  const expectNoLeftovers = (archive: { location: string }): Promise<void> =>
    until(() => partials(archive).length === 0, 'no partial file is left', 10_000);
  before(async () => (folder = await temporaryFolder()));
  after(() => folder.remove());

  describeArchive({ create, expectNoLeftovers });

  it('leaves no partial file, at whichever step a write is aborted', async () => {
    const archive = create();
    await archive.put('a/b', []);
    for (let turns = 0; turns < 200; turns++) {
      const controller = new AbortController();
      const writing = Promise.allSettled([archive.put('a/b', [Buffer.from('x')], controller.signal)]);
      for (let turn = 0; turn < turns % 40; turn++) await setImmediate();
      controller.abort();
      const [result] = await writing;
      if (result.status === 'rejected') expect(result.reason).to.be.instanceOf(AbortedError);
    }
    await expectNoLeftovers(archive);
  });

  it('deletes the partial file of a crash, but not that of another member', async () => {
    const first = create();
    await first.put('a/b', []);
    for (const name of ['old', 'recent']) writeFileSync(path.join(first.location, 'partial', name), '');
    utimesSync(path.join(first.location, 'partial', 'old'), 0, 0);
    await new FsArchive(first.location).put('a/c', []);
    expect(partials(first)).to.deep.equal(['recent']);
  });

  it('fails if the file system does not respond', async function () {
    if (process.platform === 'win32') this.skip();
    const archive = create();
    await archive.put('a/b', []);
    // Opening a pipe blocks until it has a writer.
    const pipe = path.join(archive.location, 'a', 'pipe');
    execFileSync('mkfifo', [pipe]);
    mock.timers.enable({ apis: ['setTimeout'] });
    const reading = archive.get('a/pipe').next();
    const failing = rejects(reading, /timed out: check its mount/);
    try {
      for (let call = 0; call < 2; call++) {
        await setImmediate();
        mock.timers.tick(60_000);
      }
    } finally {
      mock.timers.reset();
    }
    await failing;
    closeSync(openSync(pipe, 'w'));
  });

  it('makes files and folders that only their owner can read', async function () {
    // Windows has no permission bits.
    if (process.platform === 'win32') this.skip();
    const archive = create();
    await archive.put('a/b', []);
    for (const name of ['.', 'a', 'a/b']) expect(statSync(path.join(archive.location, name)).mode & 0o77).to.equal(0);
  });

  const modesIn = ({ location }: FsArchive, ...names: string[]): string =>
    names.map((name) => (statSync(path.join(location, name)).mode & 0o777).toString(8)).join(' ');
  function createWithMode(mode: string): FsArchive {
    const archive = create();
    mkdirSync(archive.location);
    // Only root can choose a group that new files would not have anyway.
    if (process.getuid?.() === 0) chownSync(archive.location, 0, 61_000);
    chmodSync(archive.location, mode);
    return archive;
  }

  for (const [mode, expected] of [
    ['2770', '770 770 640'],
    ['2777', '770 770 640'],
    ['770', '770 770 640'],
    ['2750', '750 750 640'],
    ['755', '700 700 600'],
    ['1777', '700 700 600'],
  ] as const)
    it(`in a folder of mode ${mode}, creates the modes ${expected} with any umask`, async function () {
      if (process.platform === 'win32') this.skip();
      for (const umask of [0, 0o077]) {
        const archive = createWithMode(mode);
        const before = process.umask(umask);
        await archive.put('a/b', []).finally(() => process.umask(before));
        expect(modesIn(archive, 'partial', 'a', 'a/b')).to.equal(expected);
        if (expected.endsWith('640'))
          expect(statSync(path.join(archive.location, 'a/b')).gid).to.equal(statSync(archive.location).gid);
      }
    });

  it('shares a folder that it creates only if the parent has the set-group-ID bit', async function () {
    if (process.platform === 'win32') this.skip();
    for (const [mode, expected] of Object.entries({ 2770: '770 640', 775: '700 600' })) {
      const archive = new FsArchive(path.join(createWithMode(mode).location, 'shop'));
      await archive.put('a/b', []);
      expect(modesIn(archive, '.', 'a/b')).to.equal(expected);
    }
  });

  it('shares a folder that a crash has left private', async function () {
    if (process.platform === 'win32') this.skip();
    const archive = createWithMode('2770');
    mkdirSync(path.join(archive.location, 'a'), { mode: 0o700 });
    await archive.put('a/b', []);
    expect(modesIn(archive, 'a')).to.equal('770');
  });

  it('lists a large folder in ascending order, and lets the event loop run meanwhile', async () => {
    const archive = create();
    const nested = ['a/b-1/x', 'a/b/c/x', 'a/b/x', 'a/b0'];
    for (const name of nested) await archive.put(name, []);
    const flat = Array.from({ length: 3_500 }, (_, i) => `a/${i}`);
    for (const [i, name] of flat.entries())
      linkSync(path.join(archive.location, nested[i % nested.length]!), path.join(archive.location, name));
    expect(await namesIn(archive, 'a/')).to.deep.equal([...flat, ...nested].sort());

    const nextTurn = new AbortController();
    let taken = 0;
    await rejects(async () => {
      for await (const _ of archive.list('a/', nextTurn.signal)) {
        if (taken++ === 0) void setImmediate().then(() => nextTurn.abort());
        // The caller's work on a name.
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
      }
    }, AbortedError);
    expect(taken).to.be.below(20);
  });

  it('names a folder that it cannot use, and does not take it for an empty one', async () => {
    const file = path.join(folder.path, 'file');
    writeFileSync(file, '');
    for (const error of await failuresOf(new FsArchive(file)))
      expect(error).to.be.instanceOf(SnapshotStoreError).with.property('message').that.includes(file);
    await rejects(new FsArchive(path.join(folder.path, 'typo', 'archive')).put('a/b', []), /ENOENT.*typo/);
    expect(() => new FsArchive('')).to.throw(InvalidArgumentError, 'needs a folder');
  });
});
