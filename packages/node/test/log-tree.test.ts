import { EntryBatch, EntryKind } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { idIn } from '../src/archive/entry-id.js';
import { readTree, SeenSegments } from '../src/archive/log-tree.js';
import { mergeSegments } from '../src/archive/merge.js';
import { segmentsAfter } from '../src/archive/parts.js';
import { putSegment, readSegments } from '../src/archive/segment.js';
import { UnorderedArchive } from './support/archive.js';

/** A batch of the log named `log`. All logs have the same terms and times, and the same entries up to 10. */
function entries(log: string, first: number, last: number): EntryBatch {
  const proposals = Array.from({ length: last - first + 1 }, (_, i) => ({
    kind: EntryKind.Command,
    session: 0,
    sequence: 0,
    payload: Buffer.from(`${first + i > 10 ? log : ''}${first + i}`),
  }));
  return EntryBatch.pack(first, 1, 0, proposals);
}

type Upload = readonly [log: string, first: number, last: number];

async function archiveOf(uploads: readonly Upload[], isLinked: boolean) {
  const archive = new UnorderedArchive();
  for (const [position, [log, first, last]] of uploads.entries()) {
    const link = isLinked && first > 1 ? idIn(entries(log, first - 1, first - 1), first - 1) : undefined;
    const { bytes } = entries(log, first, last);
    await putSegment(archive, 'h', [{ first, bytes, dates: [[last, last * 60_000 + position]] }], undefined, { link });
  }
  const segments = await segmentsAfter(archive, 'h', 0);
  return { archive, segments, tree: await readTree(archive, { backups: [], segments }) };
}

const singles = (log: string, first: number, last: number): Upload[] =>
  Array.from({ length: last - first + 1 }, (_, i) => [log, first + i, first + i]);

async function merge({ archive, segments }: Awaited<ReturnType<typeof archiveOf>>): Promise<number> {
  let forks = 0;
  const { signal } = new AbortController();
  const [onDamage, onFork] = [() => expect.fail('damage'), () => (forks += 1)];
  await mergeSegments(segments, { archive, logInterval: 2_000, mayDelete: true, onDamage, onFork, signal });
  return forks;
}

describe('the tree of an archived log', () => {
  for (const isLinked of [true, false]) {
    it(`has no fork at equal overlaps and gaps, ${isLinked ? 'with' : 'without'} links`, async () => {
      const uploads: Upload[] = [
        ['a', 1, 12],
        ['a', 8, 15],
        ['a', 13, 14],
        ['a', 16, 20],
        ['a', 30, 31],
      ];
      expect((await archiveOf(uploads, isLinked)).tree.hasFork).to.equal(false);
    });

    it(`has a fork at overlaps that differ, ${isLinked ? 'with' : 'without'} links`, async () => {
      expect(
        (
          await archiveOf(
            [
              ['a', 1, 20],
              ['b', 11, 12],
            ],
            isLinked,
          )
        ).tree.hasFork,
      ).to.equal(true);
    });

    it(`${isLinked ? 'follows the link' : 'does not guess'} after two logs that end at one index`, async () => {
      const { tree } = await archiveOf(
        [
          ['a', 11, 16],
          ['b', 11, 16],
          ['b', 17, 22],
        ],
        isLinked,
      );
      const [last] = tree.levels().at(-1)!;
      expect(last!.parent?.last).to.deep.equal(isLinked ? idIn(entries('b', 16, 16), 16) : undefined);
    });
  }

  it('has a fork at a link to another entry, without any overlap', async () => {
    expect(
      (
        await archiveOf(
          [
            ['a', 1, 15],
            ['b', 16, 20],
          ],
          true,
        )
      ).tree.hasFork,
    ).to.equal(true);
  });

  for (const [what, uploads, hasFork, downloads] of [
    [
      'one log',
      [
        ['a', 1, 15],
        ['a', 16, 20],
      ],
      false,
      0,
    ],
    [
      'a link to another entry',
      [
        ['a', 1, 15],
        ['b', 16, 20],
      ],
      true,
      0,
    ],
    [
      'two logs with the same indexes',
      [
        ['a', 11, 16],
        ['b', 11, 16],
      ],
      true,
      0,
    ],
    [
      'an equal overlap',
      [
        ['a', 1, 20],
        ['a', 11, 12],
      ],
      false,
      1,
    ],
    [
      'an overlap that differs',
      [
        ['a', 1, 20],
        ['b', 11, 12],
      ],
      true,
      1,
    ],
  ] as const)
    it(`downloads a segment that was seen only to cut it: ${what}`, async () => {
      const { archive, segments } = await archiveOf(uploads, true);
      const seen = new SeenSegments();
      for await (const [segment, read, link] of readSegments(archive, segments))
        seen.add(segment, read instanceof Error ? expect.fail(read.message) : read, link);
      const [get, names] = [archive.get.bind(archive), new Set<string>()];
      archive.get = (name) => {
        names.add(name);
        return get(name);
      };
      const tree = await readTree(archive, { backups: [], segments }, undefined, { seen });
      expect([tree.hasFork, names.size]).to.deep.equal([hasFork, downloads]);
    });

  it('keeps its links in merged segments', async () => {
    const stored = await archiveOf(singles('a', 5, 130), true);
    expect(await merge(stored)).to.equal(0);
    const merged = (await segmentsAfter(stored.archive, 'h', 0)).slice(0, 2);
    const links: unknown[] = [];
    for await (const [, , link] of readSegments(stored.archive, merged)) links.push(link);
    expect(links).to.deep.equal([4, 59].map((index) => idIn(entries('a', index, index), index)));
  });

  for (const [what, uploads] of [
    ['an overlap', [...singles('a', 1, 130), ['b', 11, 11]]],
    ['a link', [...singles('a', 1, 20), ...singles('b', 21, 130)]],
  ] as const)
    it(`is not merged across ${what} of another log`, async () => {
      const stored = await archiveOf(uploads, true);
      expect(await merge(stored)).to.equal(1);
      expect(await segmentsAfter(stored.archive, 'h', 0)).to.deep.equal(stored.segments);
    });
});
