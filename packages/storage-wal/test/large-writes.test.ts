import { readFile, stat, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { refusal } from '@lolraft/raft-testkit';
import { A, bootstrapWrite, entries, temporaryFolder } from '@lolraft/tool-storage-testkit';
import { expect } from 'chai';
import { afterEach, before, beforeEach, describe, it } from 'mocha';
import { WalStorage } from '../src/index.js';
import { TRAILER } from '../src/log/record.js';
import { QUIET } from './support/damaged-store.js';
import { copyStore } from './support/folder.js';

const KIB = 1024;
const SECTOR = 512;
const SEGMENT = path.join('log', '0000000001.log');
/** Together they are longer than the zeros of a new segment. Each write has several records. */
const WRITES = 12;
const ENTRIES_PER_WRITE = 8;
const LAST_INDEX = WRITES * ENTRIES_PER_WRITE;

describe('large writes', () => {
  before(function () {
    // Storage wal does not run on Windows.
    if (process.platform === 'win32') this.skip();
  });
  let folder: Awaited<ReturnType<typeof temporaryFolder>>;
  let directory: string;
  let storage: WalStorage;
  let segment: Buffer;
  /** The length of the segment before the last write. */
  let start: number;
  let copies = 0;

  beforeEach(async () => {
    folder = await temporaryFolder();
    directory = path.join(folder.path, 'data');
    storage = await WalStorage.open(directory, QUIET);
    await storage.write([bootstrapWrite(A)]);
    for (let index = 1; index <= LAST_INDEX; index += ENTRIES_PER_WRITE) {
      start = (await stat(path.join(directory, SEGMENT))).size;
      await storage.write([{ group: A, entries: [entries(index, ENTRIES_PER_WRITE, 1, 24 * KIB)] }]);
    }
    segment = await readFile(path.join(directory, SEGMENT));
  });
  afterEach(async () => {
    await storage.close();
    await folder.remove();
  });

  /** Opens a copy of the store that has these bytes as its segment. */
  async function lastIndexWith(bytes: Buffer): Promise<number | undefined> {
    const copy = path.join(folder.path, `copy-${copies++}`);
    await copyStore(directory, copy);
    await writeFile(path.join(copy, SEGMENT), bytes);
    const opened = await WalStorage.open(copy, QUIET);
    try {
      return (await opened.load()).groups[0]?.lastIndex;
    } finally {
      await opened.close();
    }
  }

  /** Offsets in the last write: in its first header, in each of its records, and of its last byte. */
  function offsets(): number[] {
    return [...[0, 1, 31, 32, 40 * KIB, 90 * KIB, 140 * KIB, 190 * KIB].map((at) => start + at), segment.length - 1];
  }

  it('extend the file, with no zeros ahead', async () => {
    expect([segment[start - 1], segment.at(-1)]).to.deep.equal([TRAILER, TRAILER]);
    expect(await lastIndexWith(segment)).to.equal(LAST_INDEX);
  });

  it('are followed by zeros again once writes are small', async () => {
    for (let i = 1; i <= 40; i++) await storage.write([{ group: A, entries: [entries(LAST_INDEX + i, 1)] }]);
    await storage.close();
    const bytes = await readFile(path.join(directory, SEGMENT));
    expect(bytes.length - bytes.lastIndexOf(TRAILER)).to.be.above(512 * KIB);
    expect(await lastIndexWith(bytes)).to.equal(LAST_INDEX + 40);
  });

  it('are dropped as torn if the file ends within them, or if a sector is missing', async () => {
    for (const at of offsets()) {
      const sector = at - (at % SECTOR);
      const holed = Buffer.from(segment).fill(0, Math.max(start, sector), Math.min(segment.length, sector + SECTOR));
      for (const torn of [segment.subarray(0, at), holed])
        expect(await lastIndexWith(torn), `byte ${at}`).to.equal(LAST_INDEX - ENTRIES_PER_WRITE);
    }
  });

  it('are damaged if a byte has changed', async () => {
    for (const at of offsets()) {
      const changed = Buffer.from(segment);
      changed.writeUInt8(changed.readUInt8(at) ^ 0x10, at);
      await refusal(lastIndexWith(changed), 'CORRUPTION');
    }
  });

  it('are damaged if a part is missing, and a later write or the mark shows that they were acknowledged', async () => {
    await refusal(lastIndexWith(Buffer.from(segment).fill(0, start - 2 * SECTOR, start)), 'CORRUPTION');
    await storage.close();
    await refusal(lastIndexWith(segment.subarray(0, -1)), 'CORRUPTION');
  });
});
