import { UnavailableError } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, beforeEach, describe, it } from 'mocha';
import { ShardService } from './support/shard-service.js';

describe('raftctl with hosts that lack the first group', function () {
  this.timeout(120_000);

  const service = new ShardService();
  const entriesOf = (id: string): unknown[] =>
    [...(service.nodes.get(id)?.host.groups.values() ?? [])].map(
      (group) => group.getConfig().find(({ name }) => name === 'compaction.entries')?.value,
    );

  // `main` and the directory are on n1 to n3, n4 has another shard, and n5 has no replica.
  before(async () => {
    await service.startAll({ automatic: false });
    await service.startHost('n5', 'existing', { automatic: false });
    await service.untilListed(/^(?=[^]*mem:n4)(?=[^]*mem:n5)[^]*shards resume/);
    await service.nodes.get('n1')?.directory.change({ type: 'move', range: { from: 'm' }, to: ['n1', 'n2', 'n4'] });
    await service.untilListed(/^(?![^]*\nmove )[^]*"m" .* 3\/3 .* healthy/);
  });
  beforeEach(() => {
    Object.assign(service, { endpoint: 'n5', otherEndpoints: [], transport: service.network.client() });
  });
  after(() => service[Symbol.asyncDispose]());

  it('tunes all replicas of all hosts, and names a host that has none', async () => {
    const { code, out } = await service.raftctl(['tune', '--all', 'compaction.entries=5000']);
    expect(['n1', 'n3', 'n4'].map(entriesOf)).to.deep.equal([[5000, 5000, 5000], [5000, 5000], [5000]]);
    expect(out).to.match(/^n5 +not changed +n5 has no replica/m);
    expect(code).to.equal(1);
    await service.succeeds('tune', '--node', 'n4', 'compaction.entries=6000');
    expect(await service.succeeds('config', '--node', 'n4')).to.match(/^compaction.entries +6000 /m);
    await service.succeeds('tune', '--all', '--group', 'directory', 'compaction.entries=7000');
    expect([entriesOf('n3').sort(), entriesOf('n4')]).to.deep.equal([[5000, 7000], [6000]]);
    expect((await service.raftctl(['config', '--node', 'n9'])).err).to.include('the hosts are n1, n2, n3, n4, n5');
  });

  it('adds no member to a shard that the map does not place on that host', async () => {
    const group = service.nodes.get('n1')?.directory.known.shards[1]?.group ?? '';
    service.endpoint = 'n1';
    const { code, err } = await service.raftctl(['add', 'n5', 'mem:n5', '--learner', '--group', group]);
    expect(err).to.include(`the map does not place ${group} on n5`);
    expect(code).not.to.equal(0);
    expect(await service.succeeds('members', '--group', group)).not.to.include('n5');
  });

  it('reads the metrics of each host', async () => {
    const nodesOf = async (...flags: string[]): Promise<string[]> =>
      (await service.succeeds('metrics', '--json', ...flags))
        .split('\n')
        .map((line) => (JSON.parse(line) as { node: string }).node);
    expect(await nodesOf('--all')).to.have.members(['n1', 'n2', 'n3', 'n4', 'n5']);
    expect(await nodesOf('--node', 'n5')).to.deep.equal(['n5']);
    expect(await nodesOf('--all', '--group', 'main')).to.have.members(['n1', 'n2', 'n3']);
  });

  it('says that the cluster exists, and does not advise to begin again', async () => {
    expect(await service.succeeds('init', '--timeout', '5s')).to.match(/exists already: n1, n2, n3; n\d leads/);
  });

  it('does not count an endpoint that is no member against the group that is named', async () => {
    service.otherEndpoints = ['n1'];
    expect(await service.succeeds('status', '--group', 'main')).to.not.include('unreachable');
  });

  it('says if a command was about one group alone', async () => {
    expect((await service.raftctl(['tune', 'group.leases=false'])).err).to.include('this is only about group main');
    expect(await service.raftctl(['cluster-version'])).to.include({ code: 0, err: '' });
  });

  for (const [firewall, host] of [
    ['refuses', 'n1'],
    ['drops', 'n5'],
  ])
    it(`reaches all nodes through one tunnel to ${host}, behind a firewall that ${firewall}`, async () => {
      service.endpoint = 'tunnel';
      service.transport = {
        connect: (address, options) =>
          address === 'mem:tunnel'
            ? service.network.client().connect(`mem:${host}`, options)
            : new Promise((_, reject) => {
                const fail = (): void => reject(new UnavailableError(`no route to ${address}`, 'not_applied'));
                if (firewall === 'refuses') fail();
                else options?.signal?.addEventListener('abort', fail);
              }),
      };
      const status = await service.succeeds('status');
      expect(status.match(/^n\d +mem:\S+ +voter +\w+ +(leader|follower)/gm)).to.have.length(3);
      await service.succeeds('tune', '--node', 'n4', 'compaction.entries=8000');
    });

  // These two tests change the service, so they come last.
  it('goes on after the first group is gone, or says which option is missing', async () => {
    const hosts = service.running;
    await hosts[0]?.directory.change({ type: 'move', range: { from: '', to: 'm' }, to: ['n1', 'n2', 'n3'] });
    await until(() => hosts.every(({ host }) => host.listGroups().every(({ id }) => id !== 'main')), 'main is gone');
    await service.untilListed(/^(?![^]*main)/);
    for (const args of [['metrics'], ['config'], ['tune', '--node', 'n1', 'compaction.entries=9000'], ['init']])
      await service.succeeds(...args);
    expect((await service.raftctl(['members'])).err).to.include('has no group main: name one');
  });

  it('does not advise to begin again while only a host without replicas runs', async () => {
    await service.stop('n1', 'n2', 'n3', 'n4');
    const { code, err } = await service.raftctl(['init', '--timeout', '100ms']);
    expect(code).to.equal(1);
    expect(err).to.include('the cluster exists already').and.not.include('empty directory');
  });
});
