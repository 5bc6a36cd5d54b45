import { execFile } from 'node:child_process';
import { readdir, rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { crc32c } from '@lolraft/raft-core';
import { refusal } from '@lolraft/raft-testkit';
import { A, bootstrapWrite, entries, temporaryFolder } from '@lolraft/tool-storage-testkit';
import { describeOpening } from '@lolraft/tool-storage-testkit/suites';
import { readIdentityFile } from '@lolraft/storage-kit/internal';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { HardStateFile } from '../src/files/hard-state-file.js';
import { RocksStorage } from '../src/index.js';
import { blockKey, groupPrefix, recordKey } from '../src/log/keys.js';
import { Database } from '../src/native/database.js';
import { copyFolder } from './support/folder.js';
import { SUBJECT } from './support/subject.js';

const run = promisify(execFile);

describeOpening(SUBJECT, {
  kind: 'storage-rocksdb',
  names: ['STORE', 'hardstate', 'db'],
  identityFile: 'STORE',
  writtenFile: 'hardstate',
});

describe('opening a directory', function () {
  let folder: Awaited<ReturnType<typeof temporaryFolder>>;
  let directory: string;
  beforeEach(async () => {
    folder = await temporaryFolder();
    directory = path.join(folder.path, 'data');
  });
  afterEach(async () => {
    await folder.remove();
  });

  const open = (at = directory) => SUBJECT.open(at);
  const openAndClose = async (at = directory) => (await open(at)).close();

  it('refuses a newer format, and says so before anything else', async () => {
    await openAndClose();
    const line = JSON.stringify({ lol: 'storage-rocksdb', format: 2, store: 'something else' });
    const checksum = crc32c(Buffer.from(line)).toString(16).padStart(8, '0');
    await writeFile(path.join(directory, 'STORE'), `${line}\n${checksum}\n`);
    await rm(path.join(directory, 'db', 'CURRENT'));
    expect((await refusal(open(), 'STORAGE_FORMAT')).message).to.match(/format 2.*newer/);
  });

  it('refuses a directory with a part missing', async () => {
    for (const part of ['STORE', 'hardstate', 'db']) {
      const at = path.join(folder.path, part);
      await openAndClose(at);
      await rm(path.join(at, part), { recursive: true });
      const { message } = await refusal(open(at), 'CORRUPTION');
      expect(message)
        .to.match(new RegExp(`has no ${part}`))
        .and.to.match(/remove nothing.*\[DAMAGED_DIRECTORY /);
    }
  });

  it('resumes formatting after a crash at any step', async () => {
    await openAndClose();
    const names = await readdir(directory);
    expect(names).to.not.include('FORMATTING');
    // The files that exist after each step, in order.
    const steps = [
      { has: [] },
      { has: ['db'] },
      { has: ['db', 'hardstate'] },
      { has: ['db', 'hardstate', 'STORE.new'] },
      { has: ['db', 'hardstate', 'STORE'] },
    ];
    for (const [i, { has }] of steps.entries()) {
      const at = path.join(folder.path, `step-${i}`);
      await copyFolder(directory, at);
      await rename(path.join(at, 'STORE'), path.join(at, has.includes('STORE') ? 'STORE' : 'STORE.new'));
      for (const name of await readdir(at)) if (!has.includes(name)) await rm(path.join(at, name), { recursive: true });
      await writeFile(path.join(at, 'FORMATTING'), '');
      await openAndClose(at);
      expect(await readdir(at), `step ${i}`)
        .to.include.members(['STORE', 'hardstate', 'db'])
        .and.not.include('FORMATTING');
      await openAndClose(at);
    }
  });

  it('never formats over data, whatever the marker says', async () => {
    const storage = await open();
    await storage.write([bootstrapWrite(A)]);
    await storage.close();
    await rm(path.join(directory, 'STORE'));
    await writeFile(path.join(directory, 'FORMATTING'), '');
    expect((await refusal(open(), 'CORRUPTION')).message).to.match(/holds data, but its store file is missing/);
    expect(await readdir(directory)).to.include('db');
  });

  it('refuses options out of range', async () => {
    for (const options of [
      { reserveBytes: -1 },
      { writeBufferBytes: 1 },
      { boundIntervalMs: 0 },
      { reserveBytes: Number.NaN },
    ]) {
      await refusal(RocksStorage.open(directory, options), 'INVALID_ARGUMENT');
    }
  });

  it('finishes an interrupted removal of a group', async () => {
    const storage = await open();
    await storage.write([bootstrapWrite(A)]);
    for (let i = 0; i < 20; i++) await storage.write([{ group: A, entries: [entries(i * 3 + 1, 3)] }]);
    await storage.close();
    // Simulate a crash during removal: the slot is marked, and some blocks are deleted.
    const { store } = await readIdentityFile(path.join(directory, 'STORE'));
    const file = await HardStateFile.open(path.join(directory, 'hardstate'), store);
    await file.commit([{ group: A, state: 'removing' }]);
    await file.close();
    const at = path.join(directory, 'db');
    const database = await Database.open(at, { createIfMissing: false, writeBufferBytes: 1 << 20 });
    await database.batch([
      { type: 'del', key: recordKey(groupPrefix(A)) },
      { type: 'del', key: blockKey(groupPrefix(A), 30, 0) },
    ]);
    await database.close();
    const reopened = await open();
    expect((await reopened.load()).groups).to.deep.equal([]);
    await reopened.write([bootstrapWrite(A, 7)]);
    const [group] = (await reopened.load()).groups;
    expect([group?.hardState.term, group?.lastIndex]).to.deep.equal([7, 0]);
    await reopened.close();
    await openAndClose();
  });

  it('loads no native code when it is only imported', async () => {
    const program = fileURLToPath(new URL('children/only-import.js', import.meta.url));
    const { stdout } = await run(process.execPath, [program], { timeout: 30_000 });
    expect(JSON.parse(stdout)).to.deep.equal([]);
  });
});
