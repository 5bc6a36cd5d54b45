import { rejects } from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { closeSync, openSync, readdirSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { mock } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { AbortedError, InvalidArgumentError, SnapshotStoreError } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { temporaryFolder } from '@lolraft/tool-storage-testkit';
import { describeArchive, failuresOf } from '@lolraft/tool-storage-testkit/suites';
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

  it('names a folder that it cannot use, and does not take it for an empty one', async () => {
    const file = path.join(folder.path, 'file');
    writeFileSync(file, '');
    for (const error of await failuresOf(new FsArchive(file)))
      expect(error).to.be.instanceOf(SnapshotStoreError).with.property('message').that.includes(file);
    await rejects(new FsArchive(path.join(folder.path, 'typo', 'archive')).put('a/b', []), /ENOENT.*typo/);
    expect(() => new FsArchive('')).to.throw(InvalidArgumentError, 'needs a folder');
  });
});
