import { rejects } from 'node:assert/strict';
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { asReleased } from '@lolraft/app/internal';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { defineApp } from '../../src/index.js';
import { defineReleased } from '../support/released.js';
import { ArchivedCluster, notes, notesWith } from './support.js';

/** The notes app with a log of calls. */
const oldNotes = (suffix = '') => asReleased(notesWith(suffix));

function damage(file: string): void {
  const bytes = readFileSync(file);
  bytes[bytes.length - 20]! ^= 1;
  writeFileSync(file, bytes);
}

describe('a restore from an archive', function () {
  this.timeout(60_000);

  it('gives the exact state at the latest entry, before an entry, and at a date', async () => {
    await using cluster = new ArchivedCluster();
    const node = await cluster.start();
    await cluster.add(node, 'a');
    const at = new Date();
    await until(() => Date.now() > at.getTime(), 'a later date');
    await cluster.add(node, 'b');
    const before = await cluster.add(node, 'c');
    const rows = await node.queries.all();
    // A shutdown stores the last entries.
    await cluster.loseDisks();
    expect(await cluster.restored()).to.deep.equal(rows);
    expect(await cluster.restored({ before })).to.deep.equal(rows.slice(0, 2));
    expect(await cluster.restored({ before: before + 1 })).to.deep.equal(rows);
    expect(await cluster.restored({ at })).to.deep.equal(rows.slice(0, 1));
    for (const [target, message] of [
      [{ at: '2001-01-01T00:00:00Z' }, /begins later, at entry/],
      [{ at: '2001-01-01T00:00:00' }, /it has no time zone/],
      [{ at: new Date(Date.now() + 3_600_000) }, /in the future/],
      [{ before: before + 1_000 }, /ends earlier, at entry/],
      [{ before, at }, /either at or before/],
      [{ cluster: 'x' }, /no backup of the cluster x/],
      [
        { from: cluster.path('typo') },
        /is no archive: name its folder.*plain SQLite file, add tasks: 'keep' or 'drop'/,
      ],
      [{ index: 5 }, /has no option "index"/],
    ] as const)
      await rejects(cluster.restored(target), { code: 'INVALID_ARGUMENT', message });
  });

  it('refuses a date if a wrong clock has put the dates around it out of order', async () => {
    await using cluster = new ArchivedCluster();
    let node = await cluster.start();
    await cluster.add(node, 'a');
    const [at, rows] = [new Date(), await node.queries.all()];
    await until(() => Date.now() > at.getTime(), 'a later date');
    const before = await cluster.add(node, 'mistake');
    await cluster.archived(node);
    await cluster.stop('n1');
    node = await cluster.start('n1', { backup: { ...cluster.backup, every: '1ms', keep: 1_000 } });
    await until(async () => (await cluster.backups()).length > 1, 'another backup');
    await cluster.loseDisks();
    expect(await cluster.restored({ at })).to.deep.equal(rows);
    // Earlier dates in the names of the older backups simulate a clock that went back.
    for (const { name, date } of (await cluster.backups()).slice(0, -1))
      renameSync(cluster.path('archive', name), cluster.path('archive', name.replace(`-${date}-`, '-1000-')));
    await rejects(cluster.restored({ at }), /dates .* are out of order from entry \d+ to \d+/);
    expect(await cluster.restored({ before })).to.deep.equal(rows);
  });

  it('refuses code that gives other results than a log of calls records, unless that is accepted', async () => {
    await using cluster = new ArchivedCluster();
    const node = await cluster.start('n1', {}, oldNotes());
    const index = await cluster.add(node, 'a');
    await until(() => node.raft.status().appliedIndex >= index + 2, 'a mark and its report');
    await cluster.loseDisks();
    await rejects(cluster.restored({}, notesWith('!')), new RegExp(`other results .* or to before ${index}$`));
    expect(await cluster.restored({ before: index }, notesWith('!'))).to.deep.equal([]);
    expect((await cluster.restored({ acceptDifferences: true }, notesWith('!'))).join()).to.match(/^a! /);
    expect(cluster.output).to.include(`"raftctl archive log": ${index} to `);
  });

  it('refuses an edited command for calls that no digest confirms, unless that is accepted', async () => {
    await using cluster = new ArchivedCluster();
    const node = await cluster.start('n1', {}, oldNotes());
    const index = await cluster.add(node, 'a');
    await until(() => node.raft.status().appliedIndex >= index + 2, 'a mark and its report');
    const rows = await node.queries.all();
    await cluster.loseDisks();
    const add: typeof notes.commands.add = (state, text, context) => notes.commands.add(state, text, context);
    const rewritten = defineApp({ ...notes, commands: { ...notes.commands, add } });
    const before = index + 1;
    await rejects(cluster.restored({ before }, rewritten), /another source text of add .* --accept-differences/);
    expect(await cluster.restored({ before, acceptDifferences: true }, rewritten)).to.deep.equal(rows);
    expect(await cluster.restored({}, rewritten)).to.deep.equal(rows);
  });

  it('needs no older code after a hot fix on a log of calls', async () => {
    await using cluster = new ArchivedCluster();
    let rows: string[] = [];
    for (const [i, app] of [oldNotes(), oldNotes('!')].entries()) {
      const node = await cluster.start('n1', {}, app);
      const index = await cluster.add(node, 'a');
      await until(() => node.raft.status().appliedIndex >= index + 2, 'a mark and its report');
      await until(async () => (await cluster.backups()).length > i, 'a backup after the start');
      rows = await node.queries.all();
      await cluster.stop('n1');
    }
    expect(await cluster.restored({}, notesWith('!'))).to.deep.equal(rows);
  });

  it('gives the stored rows to edited code, and migrates an earlier point only with consent', async () => {
    await using cluster = new ArchivedCluster();
    const node = await cluster.start();
    await cluster.add(node, 'a');
    const before = await cluster.add(node, 'b');
    const rows = await node.queries.all();
    await cluster.loseDisks();
    expect(await cluster.restored({}, notesWith('!'))).to.deep.equal(rows);
    const next = defineApp({ ...notes, migrations: { shout: { rows: { rows: (row: string) => `${row}!` } } } });
    await rejects(cluster.restored({ before }, next), /this code runs the migration shout on the restored state/);
    expect(await cluster.restored({ before, migrate: true }, next)).to.deep.equal([`${rows[0]}!`]);
  });

  it('migrates an earlier point of a log of calls only with consent', async () => {
    await using cluster = new ArchivedCluster();
    const node = await cluster.start('n1', {}, oldNotes());
    await cluster.add(node, 'a');
    const before = await cluster.add(node, 'b');
    await cluster.loseDisks();
    const next = defineApp({ ...notes, version: 2, previous: notes });
    await rejects(
      cluster.restored({ before }, next),
      /has version 1 of the app, and this code migrates it to version 2/,
    );
    expect(await cluster.restored({ before, migrate: true }, next)).to.have.length(1);
    expect(await cluster.restored({}, next)).to.have.length(2);
  });

  it('names the last point before a damaged or missing segment, and uses an older backup for a damaged one', async () => {
    await using cluster = new ArchivedCluster();
    let node = await cluster.start();
    const indexes: number[] = [];
    for (const text of ['a', 'b', 'c']) {
      indexes.push(await cluster.add(node, text));
      await cluster.archived(node);
    }
    await cluster.stop('n1');
    node = await cluster.start('n1', { backup: { ...cluster.backup, every: '1ms', keep: 1_000 } });
    await until(async () => (await cluster.backups()).length > 1, 'another backup');
    const rows = await node.queries.all();
    const segment = (await cluster.segments(node)).find(({ index }) => index >= indexes[1]!)!;
    await cluster.loseDisks();
    for (const { name } of (await cluster.backups()).slice(0, -1)) damage(cluster.path('archive', name));
    expect(await cluster.restored()).to.deep.equal(rows);
    expect(cluster.output).to.include('is damaged, so an older backup is needed');
    for (const harm of [damage, rmSync]) {
      harm(cluster.path('archive', segment.name));
      const message = new RegExp(`(damaged|missing).*last point before it is entry ${segment.first - 1} of `);
      await rejects(cluster.restored(), { code: 'CORRUPTION', message });
    }
    expect(await cluster.restored({ before: segment.first })).to.deep.equal(rows.slice(0, 1));
  });

  it('runs no background work in a drill, until a start without it', async () => {
    await using cluster = new ArchivedCluster();
    const node = await cluster.start();
    await cluster.add(node, 'a');
    await node.commands.later(500);
    await cluster.loseDisks();
    const runs = new Set<string>();
    const begin = async (drill: boolean) => {
      const each = await cluster.start('n1', { restore: cluster.archive.location, drill });
      each.handle('mail', () => void runs.add('effect'));
      each.cron('tick', '* * * * * *', () => void runs.add('cron'));
      each.lead(() => void runs.add('lead'));
      return each;
    };
    const drill = await begin(true);
    const { tasks } = await drill.tasks();
    await until(() => tasks.every(({ due }) => Date.now() > Number(due) + 200), 'the timer is overdue');
    await drill.commands.add('b');
    expect(await drill.status()).to.include({ timers: 1, effects: 1 });
    expect([...runs]).to.deep.equal([]);
    expect(drill.health().problems.join()).to.include('this is a drill');
    expect(new Set((await cluster.backups()).map(({ history }) => history)).size).to.equal(1);
    await cluster.stop('n1');
    const resumed = await begin(false);
    await until(async () => runs.size === 3 && (await resumed.status()).timers === 0, 'all work has run');
  });

  it('begins a history of its own, which continues its parent', async () => {
    await using cluster = new ArchivedCluster();
    const old = await cluster.start();
    const before = await cluster.add(old, 'a');
    await cluster.add(old, 'mistake');
    await cluster.loseDisks();
    const oldBackups = await cluster.backups();
    const backup = { ...cluster.backup, every: '1ms', keep: 1 };
    const node = await cluster.start('n1', { restore: { from: cluster.archive, before: before + 1 }, backup });
    await cluster.add(node, 'b');
    await cluster.archived(node);
    const at = new Date();
    const isPruned = async () =>
      (await cluster.backups()).filter(({ date }) => date <= +at).length === oldBackups.length;
    await until(isPruned, 'that date is pruned');
    await rejects(cluster.restored({ at }), /begins later/);
    const [rows, { clusterId }] = [await node.queries.all(), node.raft.status()];
    await cluster.loseDisks();
    expect(await cluster.backups()).to.include.deep.members(oldBackups);
    expect(await cluster.restored()).to.deep.equal(rows);
    expect(await cluster.restored({ cluster: clusterId.slice(0, 8) })).to.deep.equal(rows);
    expect(await cluster.restored({ before })).to.deep.equal([]);
  });

  it('needs no older version of the app after a deploy on a log of calls', async () => {
    await using cluster = new ArchivedCluster();
    await cluster.add(await cluster.start('n1', {}, oldNotes()), 'a');
    await cluster.stop('n1');
    const node = await cluster.start('n1', {}, defineReleased({ ...notes, version: 2, previous: notes }));
    await until(async () => (await cluster.backups())[0]?.version === '2', 'a backup of version 2');
    await cluster.add(node, 'b');
    const rows = await node.queries.all();
    await cluster.loseDisks();
    expect(await cluster.restored({}, defineApp({ ...notes, version: 2 }))).to.deep.equal(rows);
  });
});
