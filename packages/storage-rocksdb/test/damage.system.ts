import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { type Opened, DamagedStore, openAndDump, spread } from './support/damaged-store.js';

const PAGE = 4096;

/** Opening hundreds of stores on a busy machine can exceed mocha's default timeout. */

describe('a damaged directory opens with all its data or not at all', function () {
  let store: DamagedStore;
  before(async () => {
    store = await DamagedStore.make();
  });
  after(() => store.remove());

  const refusedForDamage = (opened: Opened): boolean => 'error' in opened && opened.error.code === 'CORRUPTION';
  const isIntact = (opened: Opened): boolean => 'state' in opened && opened.state === store.last;

  function expectRefusal(opened: Opened, what: string): void {
    expect(refusedForDamage(opened), `${what}: ${JSON.stringify(opened).slice(0, 300)}`).to.equal(true);
    if ('error' in opened)
      expect(opened.error.message, what).to.match(
        /If more than one node is damaged .* remove nothing.*\[DAMAGED_DIRECTORY (n1|ID)\]|Put each back/,
      );
  }

  it('the store file: a flipped byte anywhere', async () => {
    const { length } = await store.bytesOf('STORE');
    for (const offset of spread(50, length)) expectRefusal(await store.flip('STORE', offset), `byte ${offset}`);
    expectRefusal(await store.openWith('STORE', () => Buffer.alloc(0)), 'empty');
    expectRefusal(await store.openWith('STORE', () => Buffer.alloc(100_000)), 'large');
    expectRefusal(await store.openWith('STORE', () => undefined), 'missing');
  });

  it('the hard state file: damage to one copy loses nothing', async () => {
    for (let page = 0; page < 6; page++) {
      for (const offset of [0, 4, 5, 9, 15, 20, 31, 60, 100, 255]) {
        const opened = await store.flip('hardstate', page * PAGE + offset);
        expect(isIntact(opened), `page ${page}, byte ${offset}: ${JSON.stringify(opened).slice(0, 300)}`).to.equal(
          true,
        );
      }
      const zeroed = await store.openWith('hardstate', (bytes) => bytes.fill(0, page * PAGE, (page + 1) * PAGE));
      expect(isIntact(zeroed), `page ${page} zeroed`).to.equal(true);
    }
  });

  it('the hard state file: the next start repairs a damaged copy', async () => {
    const copy = await store.copy();
    const file = path.join(copy, 'hardstate');
    // The first start raises bounds, and so writes every slot; the others write nothing unless they repair.
    expect(isIntact(await openAndDump(copy))).to.equal(true);
    for (const page of [2, 3, 4, 5, 2]) {
      const bytes = await readFile(file);
      await writeFile(file, bytes.fill(0xff, page * PAGE, page * PAGE + 64));
      expect(isIntact(await openAndDump(copy)), `page ${page}`).to.equal(true);
    }
  });

  it('the hard state file: damage to both copies is refused', async () => {
    for (const pair of [0, 1, 2]) {
      const both = (damage: (page: Buffer) => void) =>
        store.openWith('hardstate', (bytes) => {
          for (const page of [2 * pair, 2 * pair + 1]) damage(bytes.subarray(page * PAGE, (page + 1) * PAGE));
          return bytes;
        });
      expectRefusal(await both((page) => page.writeUInt8(page.readUInt8(20) ^ 1, 20)), `flipped, pair ${pair}`);
      expectRefusal(await both((page) => page.fill(0)), `zeroed, pair ${pair}`);
      expectRefusal(
        await store.openWith('hardstate', (bytes) => bytes.subarray(0, 2 * pair * PAGE)),
        `cut, pair ${pair}`,
      );
    }
    expectRefusal(await store.openWith('hardstate', () => undefined), 'missing');
  });

  it('the write-ahead log: a flipped byte before its last record is detected', async () => {
    const [file = ''] = await store.files(/\d\.log$/);
    const { last, length } = await lastRecord(file);
    for (const offset of spread(100, last))
      expectRefusal(await store.flip(file, offset), `byte ${offset} of ${length}`);
    const zeroed = await store.openWith(file, (bytes) => bytes.fill(0, 4096, 8192));
    expectRefusal(zeroed, 'a page of zeros');
  });

  it('the write-ahead log: after a power loss, only a torn last record is discarded', async () => {
    const [file = ''] = await store.files(/\d\.log$/);
    const { last, length } = await lastRecord(file);
    const before = withHardStateOf(store.states.at(-2) ?? '', store.last);
    const later = store.afterPowerLoss();
    for (const offset of [...spread(20, length, last), length - 1]) {
      const torn = await later.openWith(file, (bytes) => bytes.subarray(0, offset));
      expect(torn, `cut at ${offset}`).to.deep.equal({ state: before });
      expect(await later.flip(file, offset), `flipped at ${offset}`).to.deep.equal({ state: before });
    }
  });

  it('the write-ahead log: without a reboot, a damaged last record counts as acknowledged', async function () {
    if (process.platform !== 'linux') this.skip();
    const [file = ''] = await store.files(/\d\.log$/);
    const { last, length } = await lastRecord(file);
    for (const offset of [...spread(20, length, last), length - 1]) {
      expectRefusal(await store.flip(file, offset), `flipped at ${offset}`);
      if (offset === last) continue; // between two records
      const torn = await store.openWith(file, (bytes) => bytes.subarray(0, offset));
      if (offset % PAGE !== 0 && offset !== last + 7) expectRefusal(torn, `cut at ${offset}`);
    }
    expectRefusal(await store.openWith(file, (bytes) => bytes.fill(0, last)), 'zeros');
    // A killed process can leave a record that ends at a page boundary, or only its header.
    const before = withHardStateOf(store.states.at(-2) ?? '', store.last);
    // The first fragment of a record that does not fit into its block fills it.
    const long = Buffer.alloc(32_768 - (length % 32_768), 2);
    long.writeUInt16LE(long.length - 7, 4);
    const kept = await store.openWith(file, (bytes) => Buffer.concat([bytes, long]).subarray(0, roundUp(length + 8)));
    expect(kept, 'a page of a longer record').to.deep.equal({ state: store.last });
    const header = await store.openWith(file, (bytes) => bytes.subarray(0, last + 7));
    expect(header, 'a header').to.deep.equal({ state: before });
  });

  it('tables: a flipped byte anywhere', async () => {
    for (const file of await store.files(/\.sst$/)) {
      const { length } = await store.bytesOf(file);
      for (const offset of spread(80, length)) {
        const opened = await store.flip(file, offset);
        // Some bytes are padding, or statistics that nothing depends on.
        expect(
          isIntact(opened) || refusedForDamage(opened),
          `${file}, byte ${offset}: ${JSON.stringify(opened)}`,
        ).to.equal(true);
      }
      expectRefusal(await store.openWith(file, () => undefined), 'missing');
      expectRefusal(await store.openWith(file, (bytes) => bytes.subarray(0, length / 2)), 'cut in half');
      expectRefusal(await store.openWith(file, () => Buffer.alloc(0)), 'empty');
    }
  });

  it('RocksDB’s metadata files', async () => {
    const files = await store.files(/CURRENT|MANIFEST/);
    expect(files).to.have.length(2);
    for (const file of files) {
      const { length } = await store.bytesOf(file);
      for (const offset of spread(60, length)) {
        const opened = await store.flip(file, offset);
        expect(
          isIntact(opened) || refusedForDamage(opened),
          `${file}, byte ${offset}: ${JSON.stringify(opened)}`,
        ).to.equal(true);
      }
      expectRefusal(await store.openWith(file, () => undefined), `${file} missing`);
      expectRefusal(await store.openWith(file, () => Buffer.alloc(0)), `${file} empty`);
    }
  });

  /** Where the last record of a log begins. The sample's last write is far shorter than a block of the log. */
  async function lastRecord(file: string): Promise<{ last: number; length: number }> {
    const bytes = await store.bytesOf(file);
    let last = 0;
    for (let at = 0; at + 7 <= bytes.length; ) {
      const blockRemainder = 32_768 - (at % 32_768);
      if (blockRemainder < 7) {
        at += blockRemainder;
        continue;
      }
      const type = bytes[at + 6];
      if (type === 1 || type === 2) last = at;
      at += 7 + bytes.readUInt16LE(at + 4);
    }
    return { last, length: bytes.length };
  }
});

function roundUp(length: number): number {
  return Math.ceil(length / PAGE) * PAGE;
}

/** A state with the hard states of a later one, which are written first. */
function withHardStateOf(state: string, later: string): string {
  const parts = JSON.parse(state) as { hardState?: unknown }[];
  const ahead = JSON.parse(later) as { hardState?: unknown }[];
  return JSON.stringify(
    parts.map((part, i) => (part.hardState === undefined ? part : { ...part, hardState: ahead[i]?.hardState })),
  );
}
