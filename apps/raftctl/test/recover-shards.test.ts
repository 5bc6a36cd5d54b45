import { ShardAdmin } from '@lolraft/sharding';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ShardService } from './support/shard-service.js';

describe('raftctl recover --host', function () {
  this.timeout(120_000);

  it('asks first, names a shard without a survivor, and serves it again with --allow-empty', async () => {
    await using service = await new ShardService().startAll();
    await service.untilListed(/n4 .*mem:n4/);
    await using admin = new ShardAdmin(service.connection('n1'));
    await admin.split('m', { hosts: ['n4'] });
    await service.nodes.get('n4')?.close();
    const args = ['recover', '--host', 'n4'];
    expect((await service.raftctl(args, () => 'yes')).err).to.include('nothing was changed');
    const named = await service.raftctl([...args, '--yes-i-know']);
    expect(named.code, named.err).to.equal(1);
    expect(named.out).to.match(/^UNAVAILABLE: shard-\d+ has no surviving replica$/m);
    const emptied = await service.raftctl([...args, '--yes-i-know', '--allow-empty']);
    expect(emptied.code, emptied.err).to.equal(0);
    expect(emptied.out).to.match(/^LOST: no group has all keys from "m" to the end .*served again/m);

    const mixed = await service.raftctl(['recover', 'data', '--into', 'new', '--group', 'main', '--yes-i-know']);
    expect(mixed.err).to.include('recovered with all its groups');
    expect((await service.raftctl(['recover', '--into', 'x'])).err).to.include('give either a data directory');
    expect((await service.raftctl(['recover', '--yes-i-know'])).err).to.include('nothing to recover');
  });

  it('leaves a sole survivor unhealthy, and lets the lost hosts be removed', async () => {
    await using service = await new ShardService().startAll();
    await service.untilListed(/n4 .*mem:n4/);
    const lost = ['n2', 'n3', 'n4'];
    for (const id of lost) await service.stop(id);
    // A leader without its majority may still append entries, and a recovery refuses a log that changes.
    const replicas = () => [...service.node('n1').host.groups.values()];
    await service.until(() => replicas().every((each) => each.status().role !== 'leader'), 'n1 leads no group');
    expect(await service.succeeds('recover', ...lost.flatMap((id) => ['--host', id]), '--yes-i-know')).to.include(
      'raftctl add',
    );
    await service.untilListed(/1\/3/);
    expect((await service.raftctl(['status'])).code).to.equal(1);
    await service.succeeds('remove', 'n2');
  });
});
