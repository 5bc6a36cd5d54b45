import path from 'node:path';
import { crc32 } from 'node:zlib';
import { EntryBatch, groupId, type GroupWrite } from '@lolraft/raft-core';
import { ByteReader, ByteWriter } from '@lolraft/storage-kit';
import { A, AB, bootstrapWrite, entries, temporaryFolder } from '@lolraft/tool-storage-testkit';
import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { WalStorage } from '../src/index.js';
import { BlockIndex } from '../src/log/block-index.js';
import { decodeChange, encodeChange, type GroupChange } from '../src/log/group-change.js';
import { SegmentUsage } from '../src/log/segment-usage.js';
import { classifyTail } from '../src/log/tail.js';
import { Terms } from '../src/log/terms.js';
import { WriteDraft } from '../src/log/write-draft.js';
import { QUIET } from './support/damaged-store.js';

describe('the index of a log', () => {
  it('finds the latest location of each entry, and tracks the live bytes of each segment', () => {
    const step = fc.record({ kind: fc.nat(9), size: fc.integer({ min: 1, max: 30 }), at: fc.nat(1000) });
    fc.assert(
      fc.property(fc.array(step, { maxLength: 80 }), (steps) => {
        const usage = new SegmentUsage();
        const index = new BlockIndex(usage);
        /** The offset of the record that holds an entry. */
        const model = new Map<number, number>();
        let [first, last, offset] = [1, 0, 0];
        for (const { kind, size, at } of steps) {
          const extent = { segment: Math.floor(offset / 100_000), offset, length: size * 1000 };
          offset += extent.length;
          if (kind <= 5) {
            index.append(last + 1, last + size, size, extent);
            for (let i = 0; i < size; i++) model.set(++last, extent.offset);
          } else if (kind === 6 && last >= first) {
            last = first - 1 + (at % (last - first + 2));
            index.cut(last);
            for (const held of [...model.keys()]) if (held > last) model.delete(held);
          } else if (kind === 7 && last >= first) {
            first += at % (last - first + 2);
            index.dropBefore(first);
            for (const held of [...model.keys()]) if (held < first) model.delete(held);
          } else if (index.length > 0) {
            const block = at % index.length;
            const [from, to] = [index.first(block), index.last(block)];
            index.move(from, to, to - from + 1, extent);
            for (let i = from; i <= to; i++) model.set(i, extent.offset);
          }
          for (const [entry, record] of model) {
            const block = index.find(entry);
            const found = index.place(block);
            expect(index.first(block)).to.be.at.most(entry);
            expect(record).to.be.within(found.offset, found.offset + found.length - 1);
          }
          expect(index.length === 0).to.equal(model.size === 0);
          expect(usage.total).to.be.at.least(model.size);
          if (model.size === 0) expect(usage.total).to.equal(0);
        }
      }),
    );
  });

  it('needs few blocks for a log of single entries', () => {
    const index = new BlockIndex(new SegmentUsage());
    for (let i = 0; i < 100_000; i++) index.append(i + 1, i + 1, 300, { segment: 1, offset: i * 400, length: 400 });
    expect(index.length).to.be.below(700);
  });
});

describe('the terms of a log', () => {
  it('are those of the entries, through truncation and compaction', () => {
    const step = fc.record({ kind: fc.nat(5), size: fc.integer({ min: 1, max: 5 }), at: fc.nat(100) });
    fc.assert(
      fc.property(fc.array(step, { maxLength: 50 }), (steps) => {
        const terms = new Terms();
        let model: number[] = [];
        let [first, term] = [1, 1];
        for (const { kind, size, at } of steps) {
          const last = first + model.length - 1;
          if (kind === 0 && model.length > 0) {
            const cut = first - 1 + (at % (model.length + 1));
            terms.truncateAfter(cut);
            model = model.slice(0, cut - first + 1);
          } else if (kind === 1 && model.length > 0) {
            const gone = at % model.length;
            first += gone;
            terms.dropBefore(first);
            model = model.slice(gone);
          } else {
            term += kind === 2 ? 1 : 0;
            terms.append([last + 1, term]);
            model.push(...Array.from({ length: size }, () => term));
          }
          for (const [i, expected] of model.entries()) expect(terms.at(first + i)).to.equal(expected);
        }
      }),
    );
  });
});

describe('a change of a group', () => {
  it('is read as it was written', () => {
    const full: GroupChange = {
      group: A,
      snapshot: Buffer.from([1, 2]),
      bounds: { firstIndex: 3, lastIndex: 2 ** 40, terms: [3, 1, 9, 2 ** 33] },
      hardState: { term: 7, votedFor: 'n1' as never },
      cut: 5,
      entries: { firstIndex: 6, lastIndex: 8, byteLength: 100, terms: [6, 2], isMoved: true },
      firstIndex: 4,
      notes: Buffer.from([9]),
      commitIndex: 3,
    };
    const fields = ['snapshot', 'bounds', 'hardState', 'cut', 'entries', 'firstIndex', 'notes', 'commitIndex'] as const;
    const alone = fields.map((field): GroupChange => ({ group: AB, [field]: full[field] }));
    const noVote: GroupChange = { group: A, hardState: { term: 1, votedFor: undefined } };
    for (const change of [full, ...alone, noVote, { group: A, isRemoved: true } as const]) {
      const writer = new ByteWriter(1);
      encodeChange(writer, change);
      const reader = new ByteReader(writer.view(), 0, writer.length);
      expect(decodeChange(reader)).to.deep.equal(change);
      expect(reader.isAtEnd).to.equal(true);
    }
  });
});

describe('the end of a log', () => {
  const SEED = crc32('seed');
  const START = 100;

  /** Writes of one, two and three records, at the end of a file of zeros. */
  function log(): { bytes: Buffer; ends: number[] } {
    const bytes = Buffer.alloc(300_000);
    const draft = new WriteDraft();
    let end = { segment: 1, seed: SEED, offset: START, checksum: 5, write: 0 };
    const ends = [START];
    for (const records of [1, 2, 3]) {
      draft.begin(end);
      for (let i = 0; i < records; i++) {
        const batch = entries(1, 30, 1, 1200);
        const run = { firstIndex: 1, lastIndex: 30, byteLength: batch.byteLength, terms: [1, 1], isMoved: false };
        draft.add({ change: { group: A, entries: run }, bytes: [batch.bytes] });
      }
      const drafted = draft.finish();
      Buffer.concat(drafted.buffers).copy(bytes, end.offset);
      end = drafted.end;
      ends.push(end.offset);
    }
    return { bytes, ends };
  }
  const classify = (bytes: Buffer, start: number, write: number, marked = 0, stop = start) =>
    classifyTail({ bytes, seed: SEED, start, stop, write }, marked);

  it('is distinguished from a torn write and from damage', () => {
    const { bytes, ends } = log();
    const [, , third = 0, end = 0] = ends;
    expect(classify(bytes, end, 4)).to.equal('clean');
    expect(classify(bytes, end, 4, 4), 'the mark knows of more').to.equal('damaged');
    const flipped = Buffer.from(bytes);
    flipped[third + 9] = (flipped[third + 9] ?? 0) ^ 1;
    expect(classify(flipped, third, 3), 'all sectors are there').to.equal('damaged');
    const torn = Buffer.from(bytes).fill(0, third, third + 512 - (third % 512));
    expect(classify(torn, third, 3), 'its further records prove nothing').to.equal('torn');
    expect(classify(torn, third, 3, 3)).to.equal('damaged');
    const middle = Buffer.from(bytes).fill(0, ends[1], (ends[1] ?? 0) + 1024);
    expect(classify(middle, ends[1] ?? 0, 2), 'another write follows').to.equal('damaged');
    expect(classify(bytes.subarray(0, (ends[1] ?? 0) - 1), START, 1), 'the file ends early').to.equal('torn');
  });

  it('counts as torn if a write ends early at any byte', () => {
    const { bytes, ends } = log();
    const [start = 0, end = 0] = ends;
    for (let at = start + 1; at < end; at += at < start + 100 || at > end - 600 ? 1 : 97)
      expect(classify(Buffer.from(bytes).fill(0, at), start, 1), `byte ${at}`).to.equal('torn');
  });
});

describe('a write of very many pieces', () => {
  it('is one write, however many buffers a system call accepts', async () => {
    const folder = await temporaryFolder();
    const storage = await WalStorage.open(path.join(folder.path, 'data'), QUIET);
    const groups = Array.from({ length: 1200 }, (_, i) => groupId(`g${i}`));
    await storage.write(groups.map((group) => bootstrapWrite(group)));
    const batch = entries(1, 1, 1, 9000);
    await storage.write(groups.map((group): GroupWrite => ({ group, entries: [batch] })));
    for (const group of groups)
      expect(EntryBatch.decode(1, (await storage.read(group, 1, 1, 0)).bytes).byteLength).to.equal(batch.byteLength);
    await storage.close();
    await folder.remove();
  });
});
