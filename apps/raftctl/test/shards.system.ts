import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { RaftHost } from '@lolraft/raft-core';
import { MemorySnapshots } from '@lolraft/raft-testkit';
import { DIRECTORY, DirectoryClient, directoryApp, ShardAdmin, ShardApp, ShardClient } from '@lolraft/sharding';
import { MemoryStorage } from '@lolraft/storage-memory';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { ShardService, stock, stockCodec } from './support/shard-service.js';

describe('raftctl shards', function () {
  this.timeout(120_000);

  const service = new ShardService();
  const { network } = service;
  const shards = service.shards.bind(service);

  before(() => service.startAll());
  after(() => service[Symbol.asyncDispose]());

  it('splits, moves and merges shards, and shows them', async () => {
    await service.untilListed(/n4 .*mem:n4/);
    await using client = new ShardClient({ transport: network.client(), endpoints: ['mem:n1'] });
    const call = async (kind: 'write' | 'read', item: string): Promise<number> =>
      stockCodec.answer.decode((await client[kind](item, stockCodec.command.encode(item))).value);
    for (const item of ['apple', 'melon']) await call('write', item);
    const split = await shards(['split', 'm']);
    expect(split.code, split.err).to.equal(0);
    expect(split.out).to.match(/^FROM +GROUP +HOSTS\n"" +main +n1, n2, n3\n"m" +shard-\d+ +n\d, n\d, n\d\n/);
    expect((await shards(['split', 'm'])).out, 'again').to.equal(split.out);
    expect(await call('write', 'melon')).to.equal(2);

    const no = await shards(['move', 'm', 'main'], () => 'no');
    expect([no.code, no.asked.length]).to.deep.equal([1, 1]);
    expect(no.err)
      .to.match(/keys from "m" to the end go from shard-\d+ to main/)
      .and.include('nothing was changed');
    const moved = await shards(['move', 'm', 'main'], () => 'yes');
    expect(moved.out, moved.err).to.match(/"" +main .*\n\n/);
    expect((await shards(['move', 'x', 'main'])).err).to.include('no shard begins at "x"');
    expect(await call('read', 'melon')).to.equal(2);
  });

  it('does not let the snapshot of one group pass for a backup', async () => {
    const { code, err } = await service.raftctl(['snapshot', 'save', '-', '--node', 'mem:n1']);
    expect(code).to.not.equal(0);
    expect(err).to.include('this cluster has shards');
  });

  it('refuses the state of a shard as a backup, also from a host that knows no map', async () => {
    await using other = new ShardService();
    await using host = await RaftHost.start({
      ...{
        id: 'n1',
        initial: 'new',
        members: [{ id: 'n1', address: 'mem:n1' }],
        cluster: { name: 'stock', token: '' },
      },
      ...{
        transport: other.network.transport('mem:n1'),
        storage: new MemoryStorage(),
        snapshots: new MemorySnapshots(),
      },
      groups: { main: { app: new ShardApp(stock(), { begins: 'with nothing' }) } },
    });
    const file = path.join(tmpdir(), `lol-one-shard-${host.storeId}`);
    const { code, err } = await other.raftctl(['snapshot', 'save', file]);
    expect([code, existsSync(file)]).to.deep.equal([2, false]);
    expect(err).to.include('this cluster has shards');
  });

  it('leaves the backup of a key-value server with shards to kvs', async () => {
    await using other = new ShardService();
    const TimeToLive = { kind: 'unary', role: 'read', handle: async () => new Uint8Array() } as const;
    other.services = [{ name: 'lol.kvs.v1.Lessor', methods: { TimeToLive } }];
    await (await other.startAll()).untilListed(/n4 .*mem:n4/);
    const { code, err } = await other.raftctl(['snapshot', 'save', '-']);
    // Only a real server has the service that joins its shards.
    expect(code).not.to.equal(0);
    expect(err).to.include('lol.sharding.v1.Backup');
  });

  it('drains a host', async () => {
    const { out } = await shards(['drain', 'n3']);
    expect(out).to.include('a replica of main goes from n3 to n4 (host leaves)').and.include('of directory');
    const applied = await shards(['apply'], () => 'y');
    expect(applied.code, applied.err).to.equal(0);
    expect(applied.out)
      .to.match(/"" +main +n1, n2, n4/)
      .and.match(/n3 +0 +zone-n3 +mem:n3 \(drained\)/);
    expect((await shards(['plan'])).out).to.equal('replicas are where they should be');
    expect((await shards(['balance', '--yes'])).code).to.equal(0);
  });
});

describe('raftctl shards, while others change the service', function () {
  this.timeout(120_000);

  it('plans again if the plan is stale by the time it is confirmed', async () => {
    await using service = await new ShardService().startAll();
    await service.untilListed(/n4 .*mem:n4/);
    await using other = new ShardAdmin(service.connection('n1'));
    await other.drain('n3');
    const applied = await service.shards(['apply'], async () => {
      if ((await other.map()).hosts.n3?.isLeaving !== true) return 'yes';
      await other.drain('n3', false);
      await other.drain('n2');
      const [change, ...rest] = await other.plan();
      expect([change?.from, rest.length], 'main and the directory').to.deep.equal(['n2', 1]);
      await other.apply([change!]);
      return 'yes';
    });
    expect(applied.code, applied.err).to.equal(0);
    expect(applied.err).to.include('planned anew');
    expect(applied.asked).to.have.length(2);
    expect(applied.out)
      .to.match(/"" +main +n1, n3, n4/)
      .and.match(/n2 +0 /);
  });

  it('makes all possible leadership transfers, and reports the others', async () => {
    await using service = await new ShardService().startAll();
    await service.untilListed(/n4 .*mem:n4/);
    await using admin = new ShardAdmin(service.connection('n1'));
    for (const at of ['c', 'f', 'i', 'l', 'o']) await admin.split(at, { hosts: ['n1', 'n2', 'n3'] });
    await service.nodes.get('n2')?.close();
    service.nodes.delete('n2');
    const balanced = await service.shards(['balance', '--yes']);
    expect(balanced.code, balanced.out).to.equal(1);
    expect(balanced.err)
      .to.match(/n\d still leads \S+, and could not hand over to n2: /)
      .and.include('run it again');
    const asJson = await service.shards(['--json', 'balance', '--yes']);
    expect([asJson.code, asJson.out]).to.deep.equal([1, '']);
    expect(JSON.parse(asJson.err)).to.have.nested.property('error.code', 'APP_ERROR');
  });

  it('says why it finds no shard map', async () => {
    await using service = new ShardService();
    await using _host = await RaftHost.start({
      ...{ id: 'n1', initial: 'new', cluster: { name: 'stock', token: '' }, storage: new MemoryStorage() },
      transport: service.network.transport('mem:n1'),
      members: [{ id: 'n1', address: 'mem:n1' }],
      groups: { main: { app: directoryApp() } },
    });
    const { code, err } = await service.shards(['ls'], undefined, 2_000);
    expect(code).to.equal(1);
    expect(err).to.include('found no shard map: the nodes that respond run without shards');
  });

  it('says that a service has no shards yet, and not that one is missing', async () => {
    await using service = new ShardService();
    const members = [{ id: 'n1', address: 'mem:n1' }];
    const host = await RaftHost.start({
      ...{ id: 'n1', initial: 'new', cluster: { name: 'stock', token: '' }, storage: new MemoryStorage() },
      transport: service.network.transport('mem:n1'),
      members,
      groups: { [DIRECTORY]: { app: directoryApp() } },
    });
    try {
      await using directory = new DirectoryClient(service.connection('n1'));
      expect((await directory.read()).epoch).to.equal(0);
      const early = await service.shards(['--timeout', '2s', 'move', '', 'main', '--yes'], undefined, 2_000);
      expect(early.code).to.equal(1);
      expect(early.err)
        .to.include('its hosts have not bootstrapped it yet: nothing was changed')
        .and.not.include('no shard begins');
      await directory.change({ type: 'found', group: 'main', directory: DIRECTORY, hosts: members, replicas: 1 });
      expect((await service.shards(['move', 'm', 'main', '--yes'])).err).to.include('no shard begins at "m"');
    } finally {
      await host.close();
    }
  });
});

describe('raftctl shards apply', function () {
  this.timeout(120_000);

  async function started(): Promise<ShardService> {
    const service = await new ShardService().startAll({ automatic: false });
    await service.untilListed(/n4 .*mem:n4[^]*shards resume/);
    return service;
  }

  it('fails if there are too few hosts for the replicas, as status does', async () => {
    await using service = await started();
    await service.succeeds('shards', 'policy', 'replicas=5');
    const { code, err } = await service.shards(['apply', '--yes']);
    expect(code).to.equal(1);
    expect(err).to.include('main has 4 of 5 replicas: there is no other host');
  });

  it('places a replica on a host that comes up just after a plan was made', async () => {
    await using service = await started();
    await service.succeeds('shards', 'policy', 'replicas=4');
    await service.stop('n4');
    await using admin = new ShardAdmin(service.connection('n1'));
    const restart = async (): Promise<void> => {
      await service.startHost('n4', 'existing', { automatic: false });
      await until(async () => (await admin.health()).hosts.every(({ problem }) => problem === undefined), 'n4 is up');
    };
    let restarted: Promise<void> | undefined;
    service.transport = {
      async connect(...dial) {
        const connection = await service.network.client().connect(...dial);
        const call = connection.call.bind(connection);
        connection.call = async (request, options) => {
          const response = await call(request, options);
          if (request.type === 'invoke' && request.method === 'Survey') await (restarted ??= restart());
          return response;
        };
        return connection;
      },
    };
    await service.succeeds('shards', 'apply', '--yes');
    expect((await admin.map()).groups['main']?.hosts).to.have.length(4);
  });
});
