import { defineApp } from '@lolraft/app';
import { systemClock } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { shardApp } from '../../src/declared/index.js';
import { save } from '../support/save.js';
import { bank1, inCents, rejection, sharded1 } from './support/bank.js';
import { OWNERS } from './support/depositing.js';
import { DeclaredService } from './support/service.js';

const failsForPear = () => inCents((owner) => expect(owner).not.to.equal('pear'));

/** Starts a service with two shards, in which each owner has a balance of 1. */
async function twoShards(ids = ['h1', 'h2', 'h3']): Promise<DeclaredService> {
  const cluster = await new DeclaredService(systemClock(), ids).deploy(sharded1, ids);
  const { commands } = cluster.connect(sharded1);
  for (const owner of OWNERS) await commands.deposit({ owner, amount: 1 });
  await cluster.admin.split('m');
  return cluster;
}

function balances(cluster: DeclaredService, sharded = sharded1): Promise<unknown[]> {
  const { queries } = cluster.connect(sharded);
  return Promise.all(OWNERS.map((owner) => queries.balance(owner)));
}

describe('a deploy on shards', function () {
  this.timeout(120_000);

  it('halts at a migration that fails in one shard, moves no keys between the two, and takes a correction', async () => {
    await using cluster = await twoShards();
    const client = cluster.connect(sharded1);
    const reportOf = (id: string) => cluster.apps.get(id)!.localReport();
    const second = (await cluster.admin.map()).shards[1]!.group;
    await cluster.deploy(failsForPear(), ['h1']);
    await until(() => reportOf('h1').build?.lastMigration.state === 'failed', 'the failure');
    await until(async () => (await balances(cluster)).join() === '100,100,1,1', 'the other shard has migrated');
    expect(reportOf('h1').buildProblem).to.include(`group ${second}: the migration cents has failed`);
    expect(reportOf('h2').buildProblem).to.equal(undefined);
    expect(cluster.apps.get('h1')!.localReport(['main']).buildProblem, 'a replica that only arrives').to.equal(
      undefined,
    );
    expect(await client.commands.deposit({ owner: 'pear', amount: 1 })).to.equal(2);
    expect((await client.status()).migrations).to.deep.equal([]);

    expect(await rejection(cluster.admin.merge('m'))).to.include({ appCode: 'SHARDS_DIFFER' });
    await cluster.service.node('h2').directory.change({ type: 'move', range: { from: 'm' }, to: 'main' });
    const { shards } = await cluster.service.untilMap('the move is cancelled', ({ moves }) => moves.length === 0);
    expect(shards).to.have.length(2);
    const restore = await save(cluster.service.client);

    for (const id of ['h1', 'h2', 'h3']) await cluster.deploy(inCents(), [id]);
    await until(async () => (await client.status()).migrations?.length === 1, 'both shards have it');
    await cluster.admin.merge('m');
    expect(await balances(cluster)).to.deep.equal([100, 100, 100, 200]);
    expect(cluster.failures()).to.deep.equal([]);

    await using restored = new DeclaredService(systemClock(), ['h1']);
    restored.options = { restore };
    await restored.deploy(inCents(), ['h1']);
    expect(await balances(restored, inCents())).to.deep.equal([100, 100, 100, 200]);
  });

  it('migrates one group of a host at a time', async () => {
    await using cluster = await twoShards(['h1']);
    await cluster.admin.split('p');
    cluster.lines.length = 0;
    await cluster.deploy(inCents(), ['h1']);
    expect(await balances(cluster, inCents())).to.deep.equal([100, 100, 100, 100]);
    const steps = () => cluster.lines.flatMap((line) => /commands wait|is applied/.exec(line) ?? []);
    await until(() => steps().length === 6, 'all lines');
    expect(steps()).to.deep.equal(Array(3).fill(['commands wait', 'is applied']).flat());
  });

  it('takes an edited command, and stays ready through splits and merges', async () => {
    await using cluster = await twoShards();
    const deposit: typeof bank1.commands.deposit = (state, { owner, amount }) =>
      bank1.commands.deposit(state, { owner, amount: 2 * amount });
    const edited = shardApp(defineApp({ ...bank1, commands: { ...bank1.commands, deposit } }), sharded1.keys);
    for (const id of ['h1', 'h2', 'h3']) await cluster.deploy(edited, [id]);
    const isReady = () => [...cluster.apps.values()].every((app) => app.localReport().buildProblem === undefined);
    await until(isReady, 'the last host has started');
    const problems = new Set<string | undefined>();
    const timer = setInterval(() => cluster.apps.forEach((app) => problems.add(app.localReport().buildProblem)), 2);
    await cluster.admin
      .split('p')
      .then(() => cluster.admin.merge('m'))
      .finally(() => clearInterval(timer));
    expect(await cluster.connect(edited).commands.deposit({ owner: 'pear', amount: 1 })).to.equal(3);
    expect([...problems]).to.deep.equal([undefined]);
  });

  it('logs changes from the start, in all groups, after a bootstrap at cluster version 10', async () => {
    await using cluster = new DeclaredService(systemClock());
    cluster.options = { cluster: { name: 'map', token: '', initialVersion: 10 }, cuts: () => ['m'] };
    await cluster.deploy(sharded1);
    await cluster.service.untilMap('it is split', ({ shards, moves }) => shards.length === 2 && moves.length === 0);
    await until(() => cluster.clusterVersions().join() === '11', 'all groups are raised');
    expect(await cluster.connect(sharded1).status())
      .to.deep.include({ migrations: [] })
      .and.not.have.property('switchWaitsFor');
    expect([cluster.lines, (await cluster.admin.map()).lastVersion]).to.deep.equal([[], undefined]);
  });
});
