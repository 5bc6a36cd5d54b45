import { fork } from 'node:child_process';
import { once } from 'node:events';
import { cp, mkdir, readdir, rename, symlink, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { InvalidArgumentError, RaftError, StorageLockedError } from '@lolraft/raft-core';
import { quickProgram } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { convertDirectory, openStorage, type StorageName } from '../src/index.js';
import { formatNamed } from '../src/formats.js';
import { dump, fill, removeFolder, temporaryFolder } from './support/sample.js';

const OPTIONS = { reserveBytes: 0 };
const WAYS = [
  ['rocksdb', 'wal'],
  ['wal', 'rocksdb'],
] as const;

describe('a converted directory', () => {
  let folder = '';
  let directory = '';
  beforeEach(async () => {
    folder = await temporaryFolder();
    directory = path.join(folder, 'data');
  });
  afterEach(() => removeFolder(folder));

  /** Creates a directory with everything that a node stores. Returns a dump of the store. */
  async function make(storage: StorageName): Promise<string> {
    const opened = await openStorage(directory, { ...OPTIONS, storage });
    await fill(opened);
    await opened.close();
    await mkdir(path.join(directory, 'snapshots'));
    await writeFile(path.join(directory, 'snapshots', 'one'), 'a snapshot');
    return read(directory);
  }

  async function read(from: string): Promise<string> {
    const storage = await openStorage(from, { ...OPTIONS, create: false });
    try {
      return await dump(storage);
    } finally {
      await storage.close();
    }
  }

  async function openings(): Promise<number> {
    const storage = await openStorage(directory, OPTIONS);
    const { opened = 0 } = await storage.load();
    await storage.close();
    return opened;
  }

  for (const [from, to] of WAYS) {
    it(`from ${from} to ${to}: is refused if the log is behind a symbolic link`, async () => {
      const before = await make(from);
      const log = path.join(directory, from === 'wal' ? 'log' : 'db');
      await rename(log, path.join(folder, 'disk'));
      await symlink(path.join(folder, 'disk'), log);
      const refusal = await convertDirectory(directory, to).catch((error: unknown) => error);
      expect(refusal).to.be.instanceOf(InvalidArgumentError);
      expect(await read(directory)).to.equal(before);
    });

    it(`from ${from} to ${to}: keeps its data and store id, and no file of the old store`, async () => {
      const before = await make(from);
      const opened = await openings();
      const { groups, ...converted } = await convertDirectory(directory, to);
      expect(converted).to.deep.equal({ directory, from, to });
      expect(groups?.find(({ group }) => group === 'main')).to.deep.equal({
        group: 'main',
        firstIndex: 5,
        lastIndex: 33,
      });
      expect(await read(directory)).to.equal(before);
      // Peers refuse a store that was opened less often than they have seen.
      expect(await openings()).to.be.greaterThan(opened);
      const names = await readdir(directory);
      expect(names).to.include.members([...formatNamed(to).files.slice(0, 3), 'snapshots']);
      expect(names).to.not.include.members(['conversion']);
      for (const file of formatNamed(from).files) expect(names).to.not.include(file);
      // The converted store is like any other, so it can be converted back.
      await convertDirectory(directory, from);
      expect(await read(directory)).to.equal(before);
    });

    it(`from ${from} to ${to}: recovers from a crash at any step`, async function () {
      this.timeout(300_000);
      const before = await make(from);
      const program = await quickProgram(new URL('children/convert.js', import.meta.url));
      const seen = new Set<string>();
      for (let step = 1; ; step++) {
        const copy = path.join(folder, 'copy');
        await cp(directory, copy, { recursive: true, filter: (name) => path.basename(name) !== 'lock' });
        const child = fork(program, [copy, to, String(step)]);
        const [, signal] = (await once(child, 'exit')) as [number | null, NodeJS.Signals | null];
        const opened = await read(copy).catch((error: unknown) => error);
        if (opened instanceof RaftError) {
          expect(opened.message).to.match(/conversion of .* was interrupted: finish it with `raftctl convert/);
          expect(opened.code).to.equal('STORAGE_FORMAT');
          seen.add('interrupted');
        } else {
          expect(opened).to.equal(before);
          seen.add((await readdir(copy)).includes(formatNamed(to).files[0]) ? 'new' : 'old');
        }
        await convertDirectory(copy, to);
        expect(await read(copy)).to.equal(before);
        const names = await readdir(copy);
        expect(names).to.include(formatNamed(to).files[0]).and.to.not.include('conversion');
        await removeFolder(copy);
        if (signal !== 'SIGKILL') break;
      }
      expect([...seen]).to.have.members(['old', 'interrupted', 'new']);
    });
  }

  it('is unchanged if it already uses the target storage', async () => {
    const before = await make('wal');
    expect(await convertDirectory(directory, 'wal')).to.deep.equal({
      ...{ directory, from: 'wal', to: 'wal', groups: undefined },
    });
    expect(await read(directory)).to.equal(before);
  });

  it('is refused while a node runs on it, or if it has no store', async () => {
    await make('rocksdb');
    const storage = await openStorage(directory, OPTIONS);
    const refusal = await convertDirectory(directory, 'wal').catch((error: unknown) => error);
    await storage.close();
    expect(refusal).to.be.instanceOf(StorageLockedError);
    expect(await readdir(directory)).to.not.include('conversion');
    for (const none of [folder, path.join(folder, 'nothing')])
      expect(await convertDirectory(none, 'wal').catch((error: unknown) => error)).to.include({
        code: 'STORAGE_FORMAT',
      });
    expect(await readdir(folder)).to.deep.equal(['data']);
  });
});
