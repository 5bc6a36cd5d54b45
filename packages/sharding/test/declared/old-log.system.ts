import { systemClock } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { released, sharded1, version2 } from './support/bank.js';
import { depositing, OWNERS } from './support/depositing.js';
import { DeclaredService } from './support/service.js';

const old1 = released(sharded1);

describe('the versions of a declared app on shards that log calls', function () {
  this.timeout(120_000);

  it('survives a rolling deploy under load, with a split and a rollback in the middle', async () => {
    await using cluster = await new DeclaredService(systemClock()).deploy(old1);
    const sharded2 = released(version2());
    const client = cluster.connect(sharded2);
    const stop = depositing(cluster.connect(sharded1), cluster.service.clock);

    await cluster.deploy(sharded2, ['h1']);
    await cluster.deploy(sharded2, ['h2']);
    await cluster.admin.split('m');
    await cluster.deploy(old1, ['h2']);
    expect(await client.status()).to.include({ version: 1 });
    expect(cluster.failures()).to.deep.equal([]);

    await cluster.deploy(sharded2, ['h2']);
    await cluster.deploy(sharded2, ['h3']);
    await until(async () => (await client.status()).version === 2, 'all shards run version 2');
    const balances = await stop();
    const cents = await Promise.all(OWNERS.map((owner) => client.queries.cents(owner)));
    expect(cents).to.deep.equal(balances.map((balance) => 100 * balance));
    expect(cluster.failures()).to.deep.equal([]);
  });

  it('migrates keys that move to a newer group, and holds back keys that would stop older code', async () => {
    await using cluster = await new DeclaredService(systemClock()).deploy(old1);
    const sharded2 = released(version2());
    const client = cluster.connect(sharded2);
    const { admin, service } = cluster;
    for (const owner of OWNERS) await client.commands.deposit({ owner, amount: 3 });
    await cluster.deploy(sharded2, ['h4']);

    const { shards } = await admin.split('p', { hosts: ['h4'] });
    expect(await client.queries.cents('pear')).to.equal(300);
    await admin.move({ from: 'm', to: 'p' }, shards[1]!.group);
    expect(await client.queries.cents('melon')).to.equal(300);
    expect(await client.status()).to.include({ version: 1 });

    const hasError = (text: string) => () => service.errors.some((line) => line.includes(text));
    const toNewGroup = admin.move({ from: 'p' }, ['h3', 'h4']);
    await until(hasError('runs that code on h3'), 'the new group waits for h3');
    await cluster.deploy(sharded2, ['h3']);
    await toNewGroup;
    const toOldGroup = admin.merge('m');
    await until(hasError('wait until all members'), 'the old group waits for its members');
    expect(await client.commands.deposit({ owner: 'melon', amount: 1 })).to.equal(4);
    expect(cluster.failures()).to.deep.equal([]);

    await cluster.deploy(sharded2, ['h1']);
    await cluster.deploy(sharded2, ['h2']);
    await toOldGroup;
    expect(await Promise.all(OWNERS.map((owner) => client.queries.cents(owner)))).to.deep.equal([300, 300, 400, 300]);
  });

  it('keeps the old version if a migration moves rows to another key', async () => {
    await using cluster = await new DeclaredService(systemClock()).deploy(old1);
    const client = cluster.connect(sharded1);
    for (const owner of ['apple', 'fig']) await client.commands.deposit({ owner, amount: owner.length });
    await cluster.deploy(version2((owner, cents) => [owner === 'fig' ? 'apple' : 'fig', { cents }]));
    await until(async () => (await client.status()).upgradeError !== undefined, 'the migration has failed');
    const { version, upgradeError } = await client.status();
    expect(version).to.equal(1);
    expect(upgradeError).to.contain('rows must keep their shard key');
    expect(await client.queries.balance('fig')).to.equal(3);
  });
});
