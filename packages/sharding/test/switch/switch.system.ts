import { rejects } from 'node:assert/strict';
import { type DeclaredApp, defineApp, Table } from '@lolraft/app';
import { Caller, decodeResult } from '@lolraft/app/internal';
import { systemClock } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { shardApp, type ShardedApp } from '../../src/declared/index.js';
import { bank1, released, sharded1, version2 } from '../declared/support/bank.js';
import { depositing, OWNERS } from '../declared/support/depositing.js';
import { DeclaredService } from '../declared/support/service.js';
import { save } from '../support/save.js';

const THREE = ['h1', 'h2', 'h3'];
const old1 = released(sharded1);

/** A service as 0.4.0 has left it. Nothing moves by itself, so a later host stays without replicas. */
async function oldService<A extends DeclaredApp>(sharded: ShardedApp<A>, ids = THREE): Promise<DeclaredService> {
  const cluster = new DeclaredService(systemClock(), ids);
  cluster.options = { cluster: { name: 'map', token: '', initialVersion: 10 }, policy: { automatic: false } };
  return cluster.deploy(sharded, ids);
}

const logged = ({ lines }: DeclaredService, text: string) =>
  until(() => lines.some((line) => line.includes(text)), text);

describe('the end of the logs of calls on shards', function () {
  this.timeout(120_000);

  it('waits for a host without replicas, saves backups, and loses no write while keys move', async () => {
    await using cluster = await oldService(old1);
    await cluster.deploy(old1, ['h4']);
    await cluster.admin.split('m', { hosts: THREE });
    const client = cluster.connect(sharded1);
    const stop = depositing(client, cluster.service.clock);
    for (const id of THREE) await cluster.deploy(sharded1, [id]);
    await logged(cluster, 'because h4 runs a release before 0.5.0');
    expect(cluster.clusterVersions()).to.deep.equal([10]);

    await cluster.deploy(sharded1, ['h4']);
    await Promise.all([cluster.admin.split('p', { hosts: THREE }), cluster.untilSwitched()]);
    await cluster.untilSwitched();
    await cluster.admin.merge('m');
    const balances = await stop();
    expect(await Promise.all(OWNERS.map((owner) => client.queries.balance(owner)))).to.deep.equal(balances);
    expect(cluster.lines.filter((line) => line.includes('has saved a backup of all shards'))).to.have.length(4);
    await until(() => cluster.clusterVersions().join() === '11', 'all groups are raised');
    expect(cluster.failures()).to.deep.equal([]);
  });

  it('comes after a pending migrate in all shards, and refuses another version afterwards', async () => {
    await using cluster = await oldService(old1, ['h1']);
    for (const owner of OWNERS) await cluster.connect(old1).commands.deposit({ owner, amount: 1 });
    await cluster.admin.split('m');
    const restore = await save(cluster.service.client);
    await cluster.deploy(
      version2((owner, n) => [owner === 'pear' ? 'other' : owner, { cents: 100 * n }]),
      ['h1'],
    );
    await logged(cluster, 'must keep their shard key');
    await logged(cluster, 'has version 1, and the hosts run 2');
    expect(cluster.clusterVersions()).to.deep.equal([10]);

    const next = version2();
    await cluster.deploy(next, ['h1']);
    await cluster.untilSwitched();
    const { queries } = cluster.connect(next);
    expect(await Promise.all(OWNERS.map((owner) => queries.cents(owner)))).to.deep.equal([100, 100, 100, 100]);
    await cluster.deploy(shardApp(defineApp({ ...next.app, version: 3, previous: next.app }), next.keys), ['h1']);
    await until(
      () => cluster.apps.get('h1')?.localReport().buildProblem?.includes('version 2 for good'),
      'the refusal',
    );

    await using restored = new DeclaredService(systemClock(), ['h1']);
    restored.options = { restore };
    await restored.deploy(sharded1, ['h1']);
    await restored.untilSwitched();
    expect(await restored.connect(sharded1).queries.balance('pear')).to.equal(1);
  });

  it('migrates no group beyond the version of the map', async () => {
    await using cluster = await oldService(old1, ['h1']);
    await cluster.connect(old1).commands.deposit({ owner: 'fig', amount: 1 });
    const { host, directory } = cluster.service.node('h1');
    await host.group('directory').raiseClusterVersion(11);
    await cluster.service.untilMap('it has its policy', ({ policy }) => policy !== undefined);
    for (const isFinal of [false, true])
      await directory.change({ type: 'lastVersion', version: 1, isFinal, expected: (await directory.read()).epoch });
    await cluster.deploy(version2(), ['h1']);
    await logged(cluster, 'the data has version 1 for good');
    await cluster.deploy(sharded1, ['h1']);
    await cluster.untilSwitched();
    expect(await cluster.connect(sharded1).status()).to.deep.include({ version: 1, migrations: [] });
  });

  it('leaves no call for edited code to replay', async () => {
    await using cluster = await oldService(old1);
    await cluster.connect(old1).commands.deposit({ owner: 'fig', amount: 1 });
    const { lastIndex } = cluster.service.node('h1').host.group('main').status();
    await cluster.deploy(sharded1);
    await cluster.untilSwitched();
    await until(
      () => cluster.service.running.every(({ host }) => host.group('main').log.baseIndex >= lastIndex),
      'the logs are dropped',
    );
    const deposit: typeof bank1.commands.deposit = () => 0;
    const edited = shardApp(defineApp({ ...bank1, commands: { ...bank1.commands, deposit } }), sharded1.keys);
    await cluster.deploy(edited);
    expect(await cluster.connect(edited).queries.balance('fig')).to.equal(1);
  });

  it('waits after edited code has replayed the calls of any shard', async () => {
    await using cluster = await oldService(old1, ['h1']);
    await cluster.admin.split('m');
    await cluster.connect(old1).commands.deposit({ owner: 'pear', amount: 1 });
    const deposit: typeof bank1.commands.deposit = (...call) => bank1.commands.deposit(...call);
    await cluster.deploy(shardApp(defineApp({ ...bank1, commands: { ...bank1.commands, deposit } }), sharded1.keys), [
      'h1',
    ]);
    await logged(cluster, 'h1 has found that earlier calls of deposit were run again');
    const groups = cluster.service.running.flatMap(({ host }) => [...host.groups.values()]);
    await rejects(Promise.all(groups.map((group) => group.checkpoint())), /takes no snapshot/);
    expect(cluster.clusterVersions()).to.deep.equal([10]);
    await cluster.deploy(sharded1, ['h1']);
    await cluster.untilSwitched();
    expect(await cluster.connect(sharded1).queries.balance('pear')).to.equal(1);
  });

  it('makes replicas equal that have differed', async () => {
    let calls = 0;
    const app = defineApp({
      name: 'map',
      state: () => ({ rows: new Table<string, number>() }),
      commands: { count: ({ rows }, key: string) => void rows.set(key, ++calls) },
      queries: { get: ({ rows }, key: string) => rows.get(key) },
    });
    const sharded = shardApp(app, { count: (key) => key, get: (key) => key });
    await using cluster = await oldService(released(sharded));
    await cluster.connect(sharded).commands.count('fig');
    await until(() => cluster.lines.filter((line) => line.includes('no majority agrees')).length === 3, 'three alarms');
    await cluster.deploy(sharded);
    await cluster.untilSwitched();
    await cluster.connect(sharded).commands.count('pear');
    const sizes = () => new Set([...cluster.apps.values()].map((each) => each.localReport().memory?.used));
    const groups = () => cluster.service.running.map(({ host }) => host.group('main').status());
    await until(() => sizes().size === 1 && groups().every(({ divergence }) => divergence === undefined), 'the repair');
    const request = new Caller(app, undefined as never, {}).request('query', 'get', 'fig', 'fig');
    const reads = cluster.service.running.map(({ host }) => host.group('main').read(request, { level: 'local' }));
    expect(new Set((await Promise.all(reads)).map(({ value }) => decodeResult(value))).size).to.equal(1);
    cluster.divergences.length = 0;
  });

  it('gives a log of calls to the empty replacement of a lost shard, so that a rollback stays possible', async () => {
    await using cluster = await oldService(old1, ['h1']);
    await cluster.deploy(old1, ['h2']);
    await cluster.admin.split('m', { hosts: ['h2'] });
    await cluster.deploy(old1, ['h3']);
    await cluster.admin.drain('h3');
    await cluster.deploy(sharded1, ['h1']);
    await cluster.service.stop('h2');
    await cluster.admin.recover({ hosts: ['h2'], allowEmpty: true });
    expect(await cluster.connect(sharded1).commands.deposit({ owner: 'pear', amount: 1 })).to.equal(1);
    expect(cluster.service.node('h1').host.groups.size).to.equal(3);
    expect(cluster.clusterVersions()).to.deep.equal([10]);
    expect(await cluster.connect(sharded1).status()).not.to.have.property('migrations');
  });
});
