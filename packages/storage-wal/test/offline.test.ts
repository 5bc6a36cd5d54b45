import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { DamagedDirectoryError, type InspectedEntry } from '@lolraft/raft-core';
import {
  A,
  AB,
  bootstrapWrite,
  dump,
  entries,
  N1,
  N2,
  snapshotAt,
  temporaryFolder,
} from '@lolraft/tool-storage-testkit';
import { expect } from 'chai';
import { afterEach, before, beforeEach, describe, it } from 'mocha';
import { walFormat, WalStorage } from '../src/index.js';
import { QUIET } from './support/damaged-store.js';
import { copyStore } from './support/folder.js';

/** The checksum of a record depends on the random id of the store, so no fixed value is sure to change it. */
function damageHeaderBefore(log: Buffer, at: number): void {
  const checksum = log.lastIndexOf('LOLR', at) + 5;
  log.writeUInt8(log.readUInt8(checksum) ^ 0xff, checksum);
}

describe('a damaged directory of a stopped node', () => {
  before(function () {
    // Storage wal does not run on Windows.
    if (process.platform === 'win32') this.skip();
  });
  let folder: Awaited<ReturnType<typeof temporaryFolder>>;
  let directory = '';
  beforeEach(async () => {
    folder = await temporaryFolder();
    directory = path.join(folder.path, 'data');
  });
  afterEach(() => folder.remove());

  /** Writes entries 1 to 60 of groups `a` and `ab`, interleaved, ten per write, in segments of 64 KiB. */
  async function sample(bytes = 30): Promise<void> {
    const storage = await WalStorage.open(directory, { ...QUIET, segmentBytes: 64 * 1024 });
    await storage.bind({ cluster: 'ab'.repeat(16) as never, node: N1 });
    await storage.write([bootstrapWrite(A), bootstrapWrite(AB)]);
    for (let i = 0; i < 6; i++) {
      await storage.write([{ group: AB, entries: [entries(i * 10 + 1, 10, 1, bytes + 1)] }]);
      await storage.write([{ group: A, entries: [entries(i * 10 + 1, 10, 1, bytes)] }]);
    }
    await storage.write([{ group: A, hardState: { term: 2, votedFor: N2 } }]);
    await storage.close();
  }

  const segments = async (): Promise<string[]> => {
    const log = path.join(directory, 'log');
    return (await readdir(log)).sort().map((name) => path.join(log, name));
  };

  /** Changes the bytes of the log from the first occurrence of `find` on. */
  async function damage(find: Uint8Array, change: (bytes: Buffer, at: number) => Buffer | undefined): Promise<void> {
    for (const file of await segments()) {
      const bytes = await readFile(file);
      const at = bytes.indexOf(find);
      if (at === -1) continue;
      await writeFile(file, change(bytes, at) ?? bytes);
      return;
    }
    expect.fail('the log does not have it');
  }

  interface Seen {
    readonly problems: readonly string[];
    readonly entries: readonly InspectedEntry[];
    readonly sound: readonly number[];
  }

  async function inspectGroup(group = A): Promise<Seen> {
    await using inspection = await walFormat.inspect(directory);
    const found: InspectedEntry[] = [];
    for await (const entry of inspection.entries(group)) found.push(entry);
    const sound = found.filter(({ problem }) => problem === undefined).map(({ index }) => index);
    return { problems: inspection.problems, entries: found, sound };
  }

  const upTo = (from: number, to: number): number[] => Array.from({ length: to - from + 1 }, (_, i) => from + i);
  const opened = (): Promise<unknown> =>
    WalStorage.open(directory, { ...QUIET, create: false }).then(
      (storage) => storage.close(),
      (error: unknown) => error,
    );

  it('reports only the damaged entry if the damage is within one', async () => {
    await sample();
    const bytes = entries(15, 1).bytes;
    await damage(bytes, (log, at) => {
      log[at + bytes.length - 1] = 0xee;
      return undefined;
    });
    expect(await opened()).to.be.instanceOf(DamagedDirectoryError);
    const seen = await inspectGroup();
    expect(seen.problems).to.have.length(1);
    expect(seen.problems[0]).to.match(/0000000001\.log is damaged at byte \d+/);
    expect(seen.sound).to.deep.equal([...upTo(1, 14), ...upTo(16, 60)]);
    expect(seen.entries[14]).to.deep.include({ index: 15, problem: 'entry 15 fails its checksum' });
    expect((await inspectGroup(AB)).sound).to.deep.equal(upTo(1, 60));
  });

  it('loses only the contents of a record whose header is damaged', async () => {
    await sample();
    const run = entries(21, 10).bytes;
    await damage(run, (log, at) => {
      // The header of the record comes before the change and its entries.
      damageHeaderBefore(log, at);
      return undefined;
    });
    const seen = await inspectGroup();
    expect(seen.sound).to.deep.equal([...upTo(1, 20), ...upTo(31, 60)]);
    expect(seen.entries[20]).to.deep.include({ index: 21, problem: 'entries 21 to 30 are missing' });
    expect((await inspectGroup(AB)).sound).to.deep.equal(upTo(1, 60));
  });

  it('is readable up to a truncated end, and reports the loss', async () => {
    await sample();
    await damage(entries(41, 1).bytes, (log, at) => Buffer.from(log.subarray(0, at)));
    const seen = await inspectGroup();
    expect(seen.sound).to.deep.equal(upTo(1, 40));
    expect(seen.problems.join()).to.match(/acknowledged is damaged or missing/);
    expect(seen.entries.at(-1)).to.deep.include({ index: 41, header: undefined });
    expect(seen.entries.at(-1)?.problem).to.match(
      /nor what follows it: the last \d writes that were acknowledged are missing/,
    );
  });

  it('is readable after a missing segment', async () => {
    await sample(3000);
    const files = await segments();
    expect(files.length).to.be.greaterThan(3);
    await rm(files[2] ?? '');
    const seen = await inspectGroup();
    expect(seen.problems[0]).to.match(/0000000003\.log is missing/);
    expect(seen.sound).to.include.members([1, 60]);
    expect(seen.sound.length).to.be.lessThan(60);
    const missing = seen.entries.filter(({ header }) => header === undefined);
    expect(missing).to.have.length(1);
    const [gap] = missing;
    expect(gap?.problem).to.equal(
      `entries ${String(gap?.index)} to ${String((gap?.index ?? 0) + 59 - seen.sound.length)} are missing`,
    );
  });

  it('reports entries that a lost truncation had removed', async () => {
    const options = { ...QUIET, segmentBytes: 64 * 1024 };
    const storage = await WalStorage.open(directory, options);
    await storage.write([bootstrapWrite(A, 2)]);
    await storage.write([{ group: A, entries: [entries(1, 10)] }]);
    await storage.write([{ group: A, truncateFrom: 6, entries: [entries(6, 5, 2)] }]);
    await storage.write([{ group: A, entries: [entries(11, 1, 2, 70_000)] }]);
    await storage.write([{ group: A, entries: [entries(12, 1, 2)] }]);
    await storage.close();
    expect(await segments()).to.have.length(2);
    await damage(entries(6, 5, 2).bytes, (log, at) => {
      damageHeaderBefore(log, at);
      return undefined;
    });
    const seen = await inspectGroup();
    expect(seen.sound).to.deep.equal([...upTo(1, 5), 11, 12]);
    expect(seen.entries[5]?.problem).to.match(/a truncation had removed it/);
  });

  it('is read without its mark', async () => {
    await sample();
    await rm(path.join(directory, 'mark'));
    const seen = await inspectGroup();
    expect(seen.problems).to.have.length(1);
    expect(seen.problems[0]).to.match(/mark is missing/);
    expect(seen.sound).to.deep.equal(upTo(1, 60));
  });

  it('reports no problem if a crash tore the last write', async () => {
    await sample();
    const storage = await WalStorage.open(directory, QUIET);
    // Two records, of which the first is complete.
    const torn = entries(61, 40, 1, 3001);
    await storage.write([
      { group: A, entries: [entries(61, 40, 1, 3000)] },
      { group: AB, entries: [torn] },
    ]);
    const copy = path.join(folder.path, 'copy');
    await copyStore(directory, copy);
    await storage.close();
    directory = copy;
    await damage(torn.bytes, (log, at) => {
      log.fill(0, at + 600, at + 4000);
      return undefined;
    });
    const seen = await inspectGroup();
    expect(seen.problems).to.deep.equal([]);
    expect(seen.sound).to.deep.equal(upTo(1, 60));
    expect(await opened()).to.equal(undefined);
  });

  it('is not changed by inspection', async () => {
    await sample();
    const files = [...(await segments()), path.join(directory, 'mark'), path.join(directory, 'identity')];
    const before = await Promise.all(files.map((file) => readFile(file)));
    await inspectGroup();
    expect(await Promise.all(files.map((file) => readFile(file)))).to.deep.equal(before);
  });

  it('keeps a replaced entry, even after its segment is emptied', async () => {
    const options = { ...QUIET, segmentBytes: 64 * 1024 };
    await sample();
    await walFormat.replaceEntry(directory, A, 15, ({ kind }) => ({
      ...{ kind, session: 0, sequence: 0 },
      payload: new Uint8Array([9]),
    }));
    let storage = await WalStorage.open(directory, options);
    const before = await dump(storage);
    // Dead bytes of another group, until the first segment is worth emptying.
    for (let i = 0; i < 12; i++) {
      await storage.write([{ group: AB, entries: [entries(61 + i * 10, 10, 1, 5000)] }]);
      await storage.write([snapshotAt(AB, 70 + i * 10, 1, 70 + i * 10)]);
    }
    expect(path.basename((await segments())[0] ?? '')).to.not.equal('0000000001.log');
    await storage.removeGroup(AB);
    const kept = JSON.parse(await dump(storage)) as unknown[];
    await storage.close();
    storage = await WalStorage.open(directory, options);
    expect(JSON.parse(await dump(storage))).to.deep.equal(kept);
    await storage.close();
    const all = JSON.parse(before) as unknown[];
    expect(kept[2]).to.equal(all[2]);
  });
});
