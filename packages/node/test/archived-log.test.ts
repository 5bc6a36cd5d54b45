import { rejects } from 'node:assert/strict';
import { type Archive, EntryBatch, EntryKind } from '@lolraft/raft-core';
import { expect } from 'chai';
import fc from 'fast-check';
import { readLog } from '../src/archive/log-reader.js';
import { readBackup } from '../src/archive/options.js';
import { lastSegments, newBackup, type Segment, segmentsAfter } from '../src/archive/parts.js';
import { Pruning, type PruningOptions } from '../src/archive/pruning.js';
import { DatedBatch, type DateMark, putSegment } from '../src/archive/segment.js';
import { UnorderedArchive } from './support/archive.js';

const MINUTE = 60_000;

/** Uploads `count` entries, each with its own date. */
function upload(archive: Archive, first: number, count: number, dateOf = (index: number) => index * MINUTE, size = 8) {
  const dates = Array.from({ length: count }, (_, i): DateMark => [first + i, dateOf(first + i)]);
  const proposals = dates.map(([index]) => ({
    kind: EntryKind.Command,
    session: 0,
    sequence: 0,
    payload: Buffer.alloc(size, `${index} `),
  }));
  return putSegment(archive, 'h', [{ first, dates, bytes: EntryBatch.pack(first, 1, 0, proposals).bytes }]);
}

async function filled(count: number, dateOf?: (index: number) => number): Promise<UnorderedArchive> {
  const archive = new UnorderedArchive();
  for (let index = 1; index <= count; index++) await upload(archive, index, 1, dateOf);
  return archive;
}

const listed = (archive: Archive): Promise<Segment[]> => segmentsAfter(archive, 'h', 0);

async function contents(archive: Archive, segments?: Segment[]): Promise<string[]> {
  const lines: string[] = [];
  for await (const read of readLog(archive, segments ?? (await listed(archive)), { after: 0 }))
    if (read instanceof DatedBatch)
      for (let index = read.first; index <= read.batch.lastIndex; index++)
        lines.push(`${index} ${read.dateOf(index)} ${Buffer.from(read.batch.payload(index)).toString()}`);
    else lines.push(`gap ${read.from} ${read.to}`);
  return lines;
}

const scheduleOf = (options = {}) => readBackup({ to: '/archive', ...options }, () => undefined);

function prunerOf(archive: Archive, options: Partial<PruningOptions> = {}): () => Promise<boolean> {
  const { signal } = new AbortController();
  const usual = { schedule: scheduleOf(), onDamage: () => undefined };
  const pruning = new Pruning({ archive, history: 'h', signal, ...usual, ...options });
  return () => pruning.run(newBackup({ history: 'h', index: 0, date: 0, size: 1, version: '1' }));
}

describe('the merging of an archived log', () => {
  it('leaves one segment for each past hour, also for a reader that has listed the originals', async () => {
    const archive = await filled(310);
    const [before, originals] = [await contents(archive), await listed(archive)];
    expect(await lastSegments(archive, 'h', 200)).to.deep.equal(originals.slice(-200));
    await prunerOf(archive)();
    expect((await listed(archive)).slice(0, 6).map(({ index }) => index)).to.eql([59, 119, 179, 239, 299, 301]);
    expect(await contents(archive, originals))
      .to.deep.equal(before)
      .and.have.length(310);
    expect((await lastSegments(archive, 'h', 2)).map(({ index }) => index)).to.deep.equal([309, 310]);
  });

  it('keeps each entry, date and gap, with overlapping uploads and two leaders at once', async () => {
    const uploads = fc.array(fc.tuple(fc.integer({ min: -2, max: 1 }), fc.integer({ min: 1, max: 6 })), {
      minLength: 80,
    });
    await fc.assert(
      fc.asyncProperty(uploads, async (steps) => {
        const archive = new UnorderedArchive();
        let next = 1;
        for (const [shift, count] of steps) next = (await upload(archive, Math.max(1, next + shift), count)).index + 1;
        const before = await contents(archive);
        await Promise.all([prunerOf(archive)(), prunerOf(archive)()]);
        expect(await contents(archive)).to.deep.equal(before);
      }),
      { numRuns: 10 },
    );
  });

  it('reads a segment with many dates, and one with large entries', async () => {
    const archive = new UnorderedArchive();
    await upload(archive, 1, 12_000);
    await upload(archive, 12_001, 3, undefined, 300_000);
    const lines = await contents(archive);
    expect(lines.filter((line, i) => line.startsWith(`${i + 1} ${(i + 1) * MINUTE} ${i + 1} `))).to.have.length(12_003);
  });

  it('deletes no original unless it has read the merged segment back', async () => {
    const archive = await filled(100);
    const before = await contents(archive);
    archive.cutsOff = true;
    await rejects(prunerOf(archive)(), { code: 'CORRUPTION' });
    await rejects(prunerOf(archive, { schedule: scheduleOf({ prune: false }) })(), { code: 'CORRUPTION' });
    archive.cutsOff = false;
    await prunerOf(archive)();
    expect(await contents(archive)).to.deep.equal(before);
  });

  it('deletes no original if pruning is off', async () => {
    const archive = await filled(130);
    const originals = await listed(archive);
    await prunerOf(archive, { schedule: scheduleOf({ prune: false }) })();
    expect(await listed(archive))
      .to.include.deep.members(originals)
      .and.have.length.above(130);
    await prunerOf(archive)();
    expect(archive.objects.size).to.be.below(15);
  });

  it('leaves a damaged segment, and merges around it', async () => {
    const archive = await filled(130);
    const bad = (await listed(archive))[20]!;
    archive.objects.set(bad.name, Buffer.alloc(0));
    const [before, damaged] = [await contents(archive), [] as Segment[]];
    const prune = prunerOf(archive, { onDamage: (segment) => damaged.push(segment) });
    await prune().then(prune);
    expect(damaged).to.deep.equal([bad]);
    expect(await listed(archive))
      .to.deep.include(bad)
      .and.have.length.below(17);
    expect(await contents(archive))
      .to.deep.equal(before)
      .and.include('gap 21 21');
  });

  it('keeps it visible in the names that a clock went back', async () => {
    const archive = await filled(130, (index) => (index > 30 ? index - 20 : index) * MINUTE);
    await prunerOf(archive)();
    expect((await listed(archive)).slice(0, 3).map(({ date }) => date / MINUTE)).to.deep.equal([30, 11, 59]);
  });
});
