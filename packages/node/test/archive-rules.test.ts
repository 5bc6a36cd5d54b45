import { rejects } from 'node:assert/strict';
import { groupId, type RaftGroup } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type BackupSource, Backups } from '../src/archive/backups.js';
import { ForeignCheck } from '../src/archive/foreign-check.js';
import { startLeaderWork } from '../src/archive/leader-work.js';
import { readBackup } from '../src/archive/options.js';
import { dateOfOrigin, type Origin } from '../src/archive/origin.js';
import type { MarkedHistory } from '../src/archive/own-history.js';
import { listBackups, newBackup } from '../src/archive/parts.js';
import { hasGoneBack } from '../src/archive/positions.js';
import { RecordWriter } from '../src/archive/record-writer.js';
import { ArchiveReport } from '../src/archive/report.js';
import { markVerified } from '../src/archive/verified.js';
import type { Log } from '../src/log/log.js';
import { UnorderedArchive } from './support/archive.js';

const DAY = 86_400_000;
const NO_SPACE = new Error('no space left');
const ignore = (): void => undefined;

describe('the rules of an archive', () => {
  let stop: AbortController;
  beforeEach(() => void (stop = new AbortController()));
  afterEach(() => stop.abort());

  /** One verified backup a day, at the indexes 1 to `days`. The last is from today. */
  async function withBackups(days: number) {
    const [archive, history, { signal }] = [new UnorderedArchive(), 'h', stop];
    for (let index = 1; index <= days; index++) {
      const backup = newBackup({ history, index, date: Date.now() - (days - index) * DAY, size: 1, version: '1' });
      await archive.put(backup.name, [Buffer.from('x')]);
      await markVerified(archive, backup, DAY, signal);
    }
    const report = new ArchiveReport('memory', { info: ignore, warn: ignore, error: ignore } as unknown as Log);
    const schedule = readBackup({ to: '/archive', keep: 2 }, ignore);
    return { archive, history, signal, report, schedule, group: {} as RaftGroup };
  }

  it('leaves a history of shards if another leader continues the backups of its term', async () => {
    const deps = await withBackups(0);
    const numbered = (index: number) => newBackup({ history: 'h', index, date: index, size: 0, version: 'shards' });
    const onDivergence = (): void => stop.abort();
    const { check } = new ForeignCheck(deps, { ownLog: undefined, barrier: () => Promise.resolve(), onDivergence });
    expect(await check({ backups: [numbered(1)], segments: [] })).to.equal(true);
    // The previous leader may end its backup late.
    expect(await check({ backups: [2, 1].map(numbered), segments: [] })).to.equal(false);
    await rejects(check({ backups: [3, 2, 1].map(numbered), segments: [] }), { name: 'AbortError' });
  });

  const failingSource = (keptAt: number): BackupSource => ({
    save: () => {
      throw NO_SPACE;
    },
    version: () => '1',
    mayNeedOtherCode: () => false,
    keptAt: () => keptAt,
  });

  it('begins a backup after keep, although the newest is recent', async () => {
    const deps = await withBackups(1);
    const check = new ForeignCheck(deps, { ownLog: undefined, barrier: () => Promise.resolve(), onDivergence: ignore });
    await new Backups(deps, failingSource(1), undefined, check).step();
    await rejects(new Backups(deps, failingSource(2), undefined, check).step(), NO_SPACE);
  });

  it('prunes although the first backup of the leader fails', async () => {
    const deps = await withBackups(10);
    const options = { upload: undefined, barrier: () => Promise.resolve() };
    startLeaderWork(deps, { ...options, source: failingSource(11), onDivergence: ignore });
    await until(() => deps.report.prunedAt !== undefined, 'the pruning');
    expect((await listBackups(deps.archive, 'h')).map(({ index }) => index))
      .to.include.members([10, 9])
      .and.not.include(1);
  });

  it('gets one record from members that write it at once', async () => {
    const archive = new UnorderedArchive();
    const options = { label: { name: 'shop' }, origin: undefined, hasRandomId: false };
    const write = () => new RecordWriter(archive, options, stop.signal).ensure({ id: 'h' } as MarkedHistory, [], ['a']);
    await Promise.all([write(), write(), write()]);
    expect(archive.objects.size).to.equal(1);
  });

  it('takes a lower term of a shard for an old copy, also with a longer log', () => {
    const at = (term: number, index: number) => [{ group: groupId('s1'), term, index }];
    expect([at(4, 90), at(6, 9), at(5, 10)].map((now) => hasGoneBack(at(5, 10), now))).to.eql([true, true, false]);
  });

  it('dates a restore of this process by the corrected clock', () => {
    expect(dateOfOrigin({ date: 5 } as Origin)).to.equal(5);
    const origin = { date: 5, monotonicTime: performance.now() - DAY } as Origin;
    expect(dateOfOrigin(origin)).to.be.closeTo(Date.now() - DAY, 60_000);
  });
});
