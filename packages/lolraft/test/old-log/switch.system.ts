import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { asReleased } from '@lolraft/app/internal';
import { DEFAULT_GROUP } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { defineApp, start } from '../../src/index.js';
import { ArchivedCluster, type Notes, notes, notesWith } from '../archive/support.js';

const released = asReleased(notes);
const logOf = (node: Notes) => node.raft.host.group(DEFAULT_GROUP).log;
const switched = (node: Notes): Promise<unknown> =>
  until(async () => (await node.status()).migrations !== undefined, 'the app logs changes');

describe('the end of a log of calls on real nodes', () => {
  it('keeps the log until the archive has it, and each point of the archive restores', async () => {
    await using cluster = new ArchivedCluster();
    const old = await cluster.start('n1', {}, released);
    await cluster.add(old, 'a');
    const index = await cluster.add(old, 'b');
    await cluster.archived(old);
    await cluster.stop('n1');

    cluster.archive.fault = () => 'fail';
    const first = await cluster.start();
    await switched(first);
    await first.commands.add('c');
    await until(() => first.raft.status().snapshotIndex > index + 5, 'a snapshot follows the switch');
    await cluster.stop('n1');
    expect(logOf(first).baseIndex).to.be.below(index);

    cluster.archive.fault = undefined;
    const edited = notesWith('!');
    const node = await cluster.start('n1', {}, edited);
    await node.commands.add('d');
    await until(() => logOf(node).baseIndex > index, 'the calls are dropped');
    await cluster.archived(node);
    const segments = await cluster.segments(node);
    expect(segments.filter(({ first }, at) => first > (segments[at - 1]?.index ?? Infinity) + 1)).to.deep.equal([]);
    const rows = await node.queries.all();
    expect(rows.map((row) => row.split(' ')[0])).to.deep.equal(['a', 'b', 'c', 'd!']);
    await until(async () => (await cluster.backups())[0]?.version === '2', 'a backup follows the switch');
    expect(await cluster.restored({}, edited)).to.deep.equal(rows);
    expect(await cluster.restored({ before: index })).to.deep.equal(rows.slice(0, 1));
  });

  it('logs the file of a backup that restores a log of calls, until an erasure deletes it', async () => {
    await using cluster = new ArchivedCluster();
    await (await cluster.start('n1', {}, released)).commands.add('a');
    await cluster.stop('n1');
    const node = await cluster.start();
    await switched(node);
    const file = /can restore: the file (.+), without its header \("tail -c \+65 /.exec(cluster.output)![1]!;
    const restore = cluster.path('backup.lol');
    writeFileSync(restore, readFileSync(file).subarray(64));
    const members = { back: 'ws://127.0.0.1:0' };
    const back = cluster.adopt(await start({ ...cluster.options('back'), members, app: released, restore }));
    expect(await back.queries.all()).to.deep.equal(await node.queries.all());
    expect(await back.status()).not.to.have.property('migrations');
    const address = await node.client.upToDateNode();
    await node.client.compactLog(address);
    expect(existsSync(file)).to.equal(true);
    await node.client.eraseAt(address, 'replica');
    expect(existsSync(file)).to.equal(false);
  });

  it('only warns while it waits for a member or a slow query', async () => {
    const slow = {
      ...notes,
      queries: {
        ...notes.queries,
        report(): void {
          for (const start = process.cpuUsage(); process.cpuUsage(start).user < 1_500_000; )
            for (let i = 0; i < 1e6; i++);
        },
      },
    };
    const app = defineApp(slow);
    await using cluster = await new ArchivedCluster().useMembers('n1', 'n2');
    const run = async (id: string, code: typeof app) =>
      cluster.adopt(await start({ ...cluster.options(id), app: code }));
    const [first] = await Promise.all([run('n1', asReleased(app)), run('n2', asReleased(app))]);
    await first.commands.add('a');
    await cluster.stop('n1');
    const node = await run('n1', app);
    const problems = (): string => node.health().problems.join();
    await until(
      () => node.health().ready && problems().includes('waits for n2: runs a release before 0.5.0'),
      problems,
    );
    await node.queries.report(undefined, { level: 'local' });
    expect(problems()).to.match(/n1: the query report has taken \d+ ms.*set timeLimits: { query: \d+00 }/);
    const [check] = node.raft.host.condition().problems?.filter(({ kind }) => kind === 'switch') ?? [];
    expect(check).to.include({ severity: 'warning' });
  });
});
