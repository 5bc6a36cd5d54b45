import { rejects } from 'node:assert/strict';
import { groupId, type RaftGroup } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type BackupSource, Backups } from '../src/archive/backups.js';
import type { EntryId } from '../src/archive/entry-id.js';
import { ForeignCheck } from '../src/archive/foreign-check.js';
import { startLeaderWork } from '../src/archive/leader-work.js';
import { LogTail } from '../src/archive/log-tail.js';
import { MemberCheck } from '../src/archive/member-check.js';
import { readBackup } from '../src/archive/options.js';
import { dateOfOrigin, type Origin } from '../src/archive/origin.js';
import type { MarkedHistory } from '../src/archive/own-history.js';
import { OwnLog } from '../src/archive/own-log.js';
import { listBackups, newBackup } from '../src/archive/parts.js';
import { hasGoneBack, putPositions } from '../src/archive/positions.js';
import { RecordWriter } from '../src/archive/record-writer.js';
import { ArchiveReport } from '../src/archive/report.js';
import { markVerified } from '../src/archive/verified.js';
import type { Log } from '../src/log/log.js';
import { UnorderedArchive } from './support/archive.js';

const DAY = 86_400_000;
const NO_SPACE = new Error('no space left');
const ignore = (): void => undefined;
const barrier = (): Promise<void> => Promise.resolve();
const noLog = {} as OwnLog;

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

  describe('with shards', () => {
    /** The directory has applied the entries 1 to 9 of term 2, and compacted those before 5. */
    const directory = {
      status: () => ({ appliedIndex: 9 }),
      snapshotEntry: { index: 5, term: 2, time: 50 },
    } as unknown as RaftGroup;

    /** The check of a new leader, and a history whose only backup names this entry. */
    async function withEntry(entry: EntryId) {
      const deps = { ...(await withBackups(0)), group: directory };
      const backup = newBackup({ history: 'h', index: 100, date: 1, size: 0, version: 'shards' });
      await putPositions(deps.archive, backup, [{ group: 'a', term: 1, index: 1 }], entry, stop.signal);
      const options = { ownLog: new OwnLog(directory, new LogTail()), barrier, onDivergence: () => stop.abort() };
      return { deps, check: new ForeignCheck(deps, options), listed: { backups: [backup], segments: [] } };
    }

    it('prunes a history whose last backup names an entry of this log', async () => {
      const { check, listed } = await withEntry(directory.snapshotEntry);
      expect(await check.check(listed)).to.equal(true);
    });

    for (const [what, index] of Object.entries({ 'another entry': 5, 'an entry ahead of this log': 10 }))
      it(`leaves a history whose last backup names ${what}`, async () => {
        const { check, listed } = await withEntry({ index, term: 2, time: 51 });
        await rejects(check.check(listed), { name: 'AbortError' });
      });

    it('prunes only after a backup of its own if that entry is compacted', async () => {
      const { deps, check, listed } = await withEntry({ index: 4, term: 2, time: 40 });
      deps.schedule = { ...deps.schedule, logInterval: 0 };
      expect([await check.check(listed), check.needsBackup]).to.eql([false, true]);
      check.onBackup();
      expect(await check.check(listed)).to.equal(true);
    });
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
    const check = new ForeignCheck(deps, { ownLog: noLog, barrier, onDivergence: ignore });
    await new Backups(deps, failingSource(1), undefined, check).step();
    await rejects(new Backups(deps, failingSource(2), undefined, check).step(), NO_SPACE);
  });

  it('prunes although the first backup of the leader fails', async () => {
    const deps = await withBackups(10);
    const options = { ownLog: noLog, upload: undefined, barrier };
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

  it('continues only a history that a member has reached, and none of a lost cluster with its id', async () => {
    const deps = await withBackups(0);
    await deps.archive.put('members/c-0/lost', [Buffer.from('x')]);
    const historyAt = (store: string) => {
      const configuration = { voters: [{ id: 'n1', store }], outgoing: [], learners: [] };
      const group = { log: { lastTerm: 1 }, configuration } as unknown as RaftGroup;
      const options = { label: { name: 'shop' }, origin: undefined, hasRandomId: false, hasShards: false };
      return new MemberCheck({ ...deps, group }, { ...options, cluster: 'c', store, ownLog: noLog }).lookUpHistory();
    };
    expect([await historyAt('lost'), await historyAt('new')]).to.deep.equal(['c-0', undefined]);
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
