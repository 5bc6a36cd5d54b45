import { rejects } from 'node:assert/strict';
import { cpSync, mkdirSync, renameSync, rmSync, truncateSync } from 'node:fs';
import { periodsOf, type Segment } from '@lolraft/node/internal';
import { nodeId } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { asReleased } from '@lolraft/app/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ArchivedCluster, notes, type Notes, problemOf, reports } from './support.js';

const IDS = ['n1', 'n2', 'n3'];
const compact = (node: Notes): Promise<unknown> => node.raft.host.groups.values().next().value!.compact();

describe('continuous backup', function () {
  this.timeout(60_000);

  it('has no gap after compactions on all nodes and a new leader, while the archive hangs', async () => {
    await using cluster = await new ArchivedCluster().useMembers(...IDS);
    const nodes = await Promise.all(IDS.map((id) => cluster.start(id)));
    await nodes[0]!.commands.add('first');
    const leader = nodes.find(({ raft }) => raft.status().role === 'leader')!;
    const next = nodes.find((node) => node !== leader)!;
    await cluster.archived(leader);
    cluster.archive.fault = () => 'hang';
    for (let i = 0; i < 20; i++) await leader.commands.add(`row ${i}`);
    const rows = await next.queries.all();
    await Promise.all(nodes.map(compact));
    await leader.raft.transferLeadership(nodeId(next.id));
    cluster.archive.fault = undefined;
    await cluster.archived(next);
    expect(periodsOf(await cluster.backups(), await cluster.segments(next))).to.have.length(1);
    expect(await cluster.backups()).to.have.length(1);
    expect(nodes.map(problemOf)).to.deep.equal(['', '', '']);
    expect(await cluster.restored()).to.deep.equal(rows);
  });

  it('has all entries after all nodes were stopped at once', async () => {
    await using cluster = await new ArchivedCluster().useMembers(...IDS);
    const backup = { ...cluster.backup, logInterval: 3_600_000 };
    const [node] = (await Promise.all(IDS.map((id) => cluster.start(id, { backup })))) as [Notes];
    await cluster.add(node, 'a');
    const rows = await node.queries.all();
    await Promise.all(IDS.map((id) => cluster.stop(id)));
    expect(await cluster.restored()).to.deep.equal(rows);
  });

  it('has all entries of a node that stops right after its restart', async () => {
    await using cluster = new ArchivedCluster();
    await cluster.add(await cluster.start(), 'a');
    await cluster.stop('n1');
    // The refusal keeps the node from finding its history before it stops.
    cluster.archive.refuses = (request) => request === 'list';
    const node = await cluster.start();
    await node.commands.add('b');
    const rows = await node.queries.all();
    cluster.archive.refuses = undefined;
    await cluster.stop('n1');
    expect(await cluster.restored()).to.deep.equal(rows);
  });

  it('warns at a shutdown if the archive has not been readable since the start', async () => {
    await using cluster = new ArchivedCluster();
    await cluster.add(await cluster.start(), 'a');
    await cluster.stop('n1');
    cluster.archive.refuses = () => true;
    const lines: string[] = [];
    const node = await cluster.start('n1', { log: (line: string) => void lines.push(line) });
    await node.commands.add('b');
    await cluster.stop('n1');
    expect(lines.join()).to.include('the last entries may not be in the archive');
  });

  it('warns at a shutdown if there is no history yet', async () => {
    await using cluster = await new ArchivedCluster().useMembers(...IDS);
    cluster.archive.fault = () => 'fail';
    const lines: string[] = [];
    const nodes = await Promise.all(
      IDS.map((id) => cluster.start(id, { log: (line: string) => void lines.push(line) })),
    );
    await nodes[0]!.commands.add('a');
    // The leader hands over before its last upload, so only followers may be left.
    await Promise.all(IDS.map((id) => cluster.stop(id)));
    expect(lines.join()).to.include('the last entries may not be in the archive');
  });

  for (const closesAtOnce of [true, false])
    it(`lets no old copy continue a history that has only backups, if it ${closesAtOnce ? 'closes' : 'runs'}`, async () => {
      await using cluster = new ArchivedCluster();
      const withoutArchive = { backup: undefined };
      await (await cluster.start('n1', withoutArchive)).commands.add('shared');
      await cluster.stop('n1');
      cpSync(cluster.path('n1'), cluster.path('copy'), { recursive: true });
      await (await cluster.start('n1', withoutArchive)).commands.add('original');
      await cluster.stop('n1');
      const rows = await (await cluster.start()).queries.all();
      await until(async () => (await cluster.backups()).length > 0, 'the first backup');
      await cluster.loseDisks();
      rmSync(cluster.path('archive/log'), { recursive: true, force: true });
      renameSync(cluster.path('copy'), cluster.path('n1'));
      // The copy gets beyond the backup before it sees the archive.
      cluster.archive.refuses = () => true;
      const copy = await cluster.start();
      for (let i = 0; i < 20; i++) await copy.commands.add(`copy ${i}`);
      cluster.archive.refuses = undefined;
      if (!closesAtOnce) await until(async () => (await cluster.backups()).length > 1, 'the backup of a new history');
      await cluster.stop('n1');
      const [oldest] = (await cluster.backups()).sort((a, b) => a.date - b.date);
      expect(await cluster.segments(copy), 'the log of the first history').to.deep.equal([]);
      expect(await cluster.restored({ cluster: oldest!.history })).to.deep.equal(rows);
    });

  it('stores a full segment before the next regular upload', async () => {
    await using cluster = new ArchivedCluster();
    const node = await cluster.start('n1', { backup: { ...cluster.backup, logInterval: 3_600_000 } });
    const first = await cluster.add(node, 'a');
    for (let i = 0; i < 20; i++) await node.commands.add('x'.repeat(256 * 1024));
    await until(async () => (await cluster.segments(node)).some(({ index }) => index > first + 10), 'a segment');
  });

  it('reports an outage with the age of the newest entry, and a gap, which a new backup ends', async () => {
    await using cluster = new ArchivedCluster();
    let node = await cluster.start();
    await cluster.add(node, 'a');
    await cluster.archived(node);
    expect(node.metrics()).to.match(/^lol_archive_problem 0$/m);
    cluster.archive.fault = () => 'fail';
    const lost = await cluster.add(node, 'b');
    await reports(node, 'access is denied. Its newest entry is ');
    expect(node.metrics())
      .to.match(/^lol_archive_problem 1$/m)
      .and.match(/^lol_archive_entry_timestamp_seconds \d/m);
    await compact(node);
    await cluster.stop('n1');
    cluster.archive.fault = undefined;
    node = await cluster.start();
    await reports(node, 'has a gap');
    await until(async () => (await cluster.backups()).length === 2, 'a backup after the gap');
    await cluster.add(node, 'c');
    await cluster.archived(node);
    expect(problemOf(node)).to.include('has a gap');
    expect(await cluster.restored()).to.deep.equal(await node.queries.all());
    await rejects(cluster.restored({ before: lost + 1 }), /is missing\. The last point before .* The next one is /);
  });

  it('notices that its folder is lost, and takes a new backup in a new one', async () => {
    await using cluster = new ArchivedCluster();
    const node = await cluster.start();
    await cluster.add(node, 'a');
    await cluster.archived(node);
    await until(() => /^lol_archive_backup_timestamp_seconds \d/m.test(node.metrics()), 'a verified backup');
    renameSync(cluster.path('archive'), cluster.path('lost'));
    await node.commands.add('b');
    await until(() => cluster.hasLogged('ENOENT'), 'a failed upload');
    mkdirSync(cluster.path('archive'));
    await reports(node, 'has a gap');
    await cluster.archived(node);
    expect(await cluster.restored()).to.deep.equal(await node.queries.all());
  });

  it('takes a new backup if a new leader finds a damaged segment', async () => {
    await using cluster = new ArchivedCluster();
    await cluster.add(await cluster.start(), 'a');
    await cluster.stop('n1');
    let node = await cluster.start('n1', { backup: undefined });
    for (const { name } of await cluster.segments(node)) truncateSync(cluster.path('archive', name), 10);
    await cluster.stop('n1');
    node = await cluster.start();
    await reports(node, 'has a gap');
    await until(async () => (await cluster.backups()).length === 2, 'a backup after the damage');
    expect(await cluster.restored()).to.deep.equal(await node.queries.all());
  });

  it('deletes old backups with their log, and only after it has verified a new one', async () => {
    await using cluster = new ArchivedCluster();
    const node = await cluster.start('n1', { backup: { ...cluster.backup, every: '50ms', keep: 2 } });
    const first = await cluster.add(node, 'a');
    await until(async () => {
      await cluster.add(node, 'b');
      return ((await cluster.segments(node))[0]?.first ?? 0) > first;
    }, 'the first segments are deleted');
    // From now on, each backup is cut off.
    const { archive } = cluster;
    const put = archive.put.bind(archive);
    let attempts = 0;
    archive.put = (name, bytes, signal) =>
      put(name, name.startsWith('backups/') && ++attempts > 0 ? [Buffer.from('cut')] : bytes, signal);
    await until(() => attempts > 3, 'several attempts');
    await reports(node, 'gets no backup');
    await cluster.add(node, 'c');
    const rows = await node.queries.all();
    await cluster.loseDisks();
    expect((await cluster.backups()).length).to.be.within(2, 4);
    expect(await cluster.restored()).to.deep.equal(rows);
  });

  for (const request of ['get', 'delete'])
    it(`reports for as long as the archive refuses to ${request} backups`, async () => {
      await using cluster = new ArchivedCluster();
      let refusals = 0;
      cluster.archive.refuses = (each, name) => each === request && name.startsWith('backups/') && ++refusals > 0;
      const backup = { ...cluster.backup, every: request === 'get' ? '1h' : '100ms', keep: 1 };
      const node = await cluster.start('n1', { backup });
      await until(() => refusals > 4, 'several attempts');
      expect(problemOf(node)).to.include(`${request} is denied`);
      expect(cluster.output).not.to.include('works again');
      cluster.archive.refuses = undefined;
      await until(() => problemOf(node) === '', 'the end of the problem');
      await until(() => /^lol_archive_pruning_timestamp_seconds \d/m.test(node.metrics()), 'a pruning');
    });

  it('deletes nothing if pruning is off', async () => {
    await using cluster = new ArchivedCluster();
    cluster.archive.refuses = (request) => request === 'delete';
    const node = await cluster.start('n1', { backup: { ...cluster.backup, every: '1ms', keep: 1, prune: false } });
    await until(async () => (await cluster.backups()).length > 4, 'several backups');
    expect(problemOf(node)).to.equal('');
  });

  it('takes few backups in a crash loop on a log of calls', async () => {
    await using cluster = new ArchivedCluster();
    for (let i = 0; i < 12; i++) {
      const node = await cluster.start('n1', {}, asReleased(notes));
      await until(() => /^lol_archive_pruning_timestamp_seconds \d/m.test(node.metrics()), 'all that is due');
      await cluster.add(node, 'a');
      await cluster.stop('n1');
    }
    expect((await cluster.backups()).length).to.be.within(5, 9);
    expect(await cluster.restored()).to.have.length(12);
  });

  it('keeps the existing history if a short period has no unit', async () => {
    await using cluster = new ArchivedCluster();
    let node = await cluster.start();
    await cluster.add(node, 'a');
    const rows = await node.queries.all();
    const before = await cluster.add(node, 'b');
    await cluster.archived(node);
    await cluster.stop('n1');
    const lines: string[] = [];
    node = await cluster.start('n1', {
      backup: { ...cluster.backup, every: 24, keep: 1 },
      log: (line) => lines.push(line),
    });
    expect(lines[0]).to.include('it means 24 milliseconds');
    const seen = new Set<string>();
    await until(async () => {
      await cluster.add(node, 'c');
      const backups = await cluster.backups();
      for (const { name } of backups) seen.add(name);
      return seen.size > backups.length + 1;
    }, 'surplus backups are deleted');
    const segments = await cluster.segments(node);
    // The upload at a shutdown may contain one that was under way.
    const isAfterGap = ({ first }: Segment) => !segments.some((each) => each.first < first && each.index >= first - 1);
    expect(segments.filter((each) => each.first > segments[0]!.first && isAfterGap(each))).to.deep.equal([]);
    await cluster.loseDisks();
    expect(await cluster.restored({ before })).to.deep.equal(rows);
  });

  it('begins a new history beside that of a lost cluster with the same id, and of a log that has gone another way', async () => {
    await using cluster = await new ArchivedCluster().useMembers('n1');
    await cluster.add(await cluster.start(), 'a');
    await cluster.stop('n1');
    cpSync(cluster.path('n1'), cluster.path('copy'), { recursive: true });
    let node = await cluster.start();
    await cluster.add(node, 'b');
    const history = await cluster.archived(node);
    const [rows, names] = [
      await node.queries.all(),
      async () => (await cluster.segments(node)).map(({ name }) => name),
    ];
    await cluster.loseDisks();
    const before = await names();
    for (const folder of ['n1', 'copy'].map((name) => cluster.path(name))) {
      // The node runs without the archive, and gets ahead of the old log.
      node = await cluster.start('n1', { folder, backup: undefined });
      for (let i = 0; i < 20; i++) await node.commands.add('other');
      if (folder.endsWith('n1')) await compact(node);
      await cluster.stop('n1');
      node = await cluster.start('n1', { folder });
      await reports(node, 'has another history');
      expect(await cluster.restored({ cluster: await cluster.archived(node) })).to.eql(await node.queries.all());
      await cluster.stop('n1');
    }
    expect(await names()).to.deep.equal(before);
    await rejects(cluster.restored(), /several clusters/);
    expect(await cluster.restored({ cluster: history })).to.deep.equal(rows);
  });

  it('refuses wrong options before it starts', async () => {
    await using cluster = new ArchivedCluster();
    for (const [backup, message] of [
      ['/backups', /must be an object/],
      [{}, /needs to/],
      [{ to: 5 }, /backup.to must be a folder/],
      [{ to: 'x', every: 'daily' }, /every must be a time/],
      [{ to: 'x', retention: 30 }, /retention must be a time/],
      [{ to: 'x', retention: '3m' }, /retention must be at least/],
      [{ to: 'x', keep: 0 }, /keep must be an integer/],
      [{ to: 's3://key:secret@bucket' }, /^(?!.*secret).*s3:\/\/BUCKET/],
      [{ to: 'https://bucket' }, /s3:\/\/BUCKET/],
    ] as const) {
      await rejects(cluster.start('n1', { backup: backup as never }), { code: 'INVALID_ARGUMENT', message });
      rmSync(cluster.path('n1'), { recursive: true, force: true });
    }
  });
});
