import { listBackups } from '@lolraft/node/internal';
import { FsArchive } from '@lolraft/snapshot-fs';
import { LocalCluster, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { start } from '../../src/index.js';
import { freeMembers } from '../support/cluster.js';
import { sharded as app } from './support/bank.js';
import { cpSync } from 'node:fs';

describe('the archive of a sharded app', () => {
  it('gets a backup after a restart', async () => {
    await using nodes = new LocalCluster();
    const to = new FsArchive(nodes.path('archive'));
    nodes.members = await freeMembers(['n1']);
    for (const count of [1, 2]) {
      await using _ = await start({ ...nodes.options('n1'), app, backup: { to } });
      await until(async () => (await listBackups(to)).length >= count, 'a backup');
    }
    expect(await listBackups(to)).to.have.length(2);
  });

  it('begins another history on an old copy of the directory', async () => {
    await using nodes = new LocalCluster();
    const to = new FsArchive(nodes.path('archive'));
    nodes.members = await freeMembers(['n1']);
    const run = async (folder: string, writes: number): Promise<void> => {
      const backup = { to, every: 100, keep: 1_000 };
      await using node = await start({ ...nodes.options('n1'), folder: nodes.path(folder), app, backup });
      for (let i = 0; i < writes; i++) await node.commands.deposit('ann');
      const goal = (await listBackups(to)).length + 2;
      await until(async () => (await listBackups(to)).length >= goal, 'two more backups');
    };
    await run('n1', 1);
    cpSync(nodes.path('n1'), nodes.path('copy'), { recursive: true });
    await run('n1', 30);
    await run('copy', 0);
    expect(new Set((await listBackups(to)).map(({ history }) => history)).size).to.equal(2);
  });

  it('gets backups of all shards on a schedule, and restores the latest one', async () => {
    await using nodes = new LocalCluster();
    const to = new FsArchive(nodes.path('archive'));
    const backup = { to, every: 100, keep: 1_000 };
    nodes.members = await freeMembers(['n1']);
    const node = nodes.adopt(await start({ ...nodes.options('n1'), app, shards: { splitAt: ['middle'] }, backup }));
    await until(() => node.host.groups.size > 2, 'the split');
    for (const owner of ['ann', 'zoe']) await node.commands.deposit(owner);
    // The next backup may have begun before the writes.
    const goal = (await listBackups(to)).length + 2;
    await until(async () => (await listBackups(to)).length >= goal, 'two more backups');
    await node.close();

    nodes.members = await freeMembers(['m1', 'm2']);
    const restore = async (id: string) =>
      nodes.adopt(await start({ ...nodes.options(id), app, restore: { from: to } }));
    const [{ queries }] = await Promise.all([restore('m1'), restore('m2')]);
    expect([await queries.balance('ann'), await queries.balance('zoe')]).to.deep.equal([1, 1]);
  });
});
