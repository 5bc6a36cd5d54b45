import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { RaftHost } from '@lolraft/raft-core';
import { BUILD_VERSIONS } from '@lolraft/raft-core/internal';
import { MemorySnapshots } from '@lolraft/raft-testkit';
import { ShardApp } from '@lolraft/sharding';
import { MemoryStorage } from '@lolraft/storage-memory';
import { nodeIds } from '@lolraft/tool-cluster-kit';
import { until } from '@lolraft/tool-process-kit';
import { devNull } from 'node:os';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ShardService, stock } from './support/shard-service.js';

/** Drops the versions from the reports of hosts, as 0.4.0 sends them. */
function withoutVersions<T extends object>(response: T): T {
  const entries = Object.entries(response).map(([key, value]: [string, unknown]) =>
    value instanceof Uint8Array && Buffer.from(value).includes('"versions":')
      ? [key, Buffer.from(Buffer.from(value).toString().replaceAll('"versions":', '"ignored":'))]
      : [key, value],
  );
  return Object.fromEntries(entries) as T;
}

describe('raftctl with the hosts of a sharded service', function () {
  this.timeout(120_000);

  /** Two shards on n1 to n3, and n4 without replicas. */
  async function started(initialVersion?: number): Promise<ShardService> {
    const service = await Object.assign(new ShardService(), { initialVersion }).startAll({ automatic: false });
    await service.untilListed(/n4 .*mem:n4[^]*shards resume/);
    await service.nodes.get('n1')?.directory.change({ type: 'move', range: { from: 'm' }, to: ['n1', 'n2', 'n3'] });
    await service.untilListed(/^(?![^]*\nmove )[^]*"m" .* 3\/3 .* healthy/);
    return service;
  }

  it('shows all groups through any host, and exits with 1 if a host is down or a range is not served', async () => {
    await using service = await started();
    service.endpoint = 'n4';
    expect(await service.succeeds('status')).to.match(/\nn1 +mem:n1 +voter[^]*"m" +shard-\d+ +n1, n2, n3 +n\d +3\/3/);
    expect(await service.succeeds('members')).to.match(/\nn1 +voter/);
    expect(await service.succeeds('status', '--group', 'main')).to.match(/\nn1 +mem:n1 +voter/);
    await service.succeeds('prioritize', 'n1', '1');
    await service.succeeds('can-stop', 'n3', '--wait');
    await service.stop('n3');
    expect((await service.raftctl(['can-stop', 'n2'])).code).to.equal(1);
    for (const id of ['n3', 'n4']) await service.succeeds('can-stop', id, '--wait');
    const degraded = await service.raftctl(['status']);
    expect(degraded.code).to.equal(1);
    expect(degraded.out).to.match(/2\/3 .* under-replicated[^]*\nn3 is down/);
    expect(await service.succeeds('shards', 'plan')).to.include('main has a replica on n3, which is down');
    await service.stop('n2');
    const { code, out } = await service.shards(['ls']);
    expect(code).to.equal(1);
    expect(out).to.include('the keys from "m" to the end are not served').and.include('the directory is unavailable');
    const removal = await service.raftctl(['remove', 'n3'], undefined, 1_000);
    expect(removal.code).to.equal(1);
    expect(removal.err).to.include('raftctl recover --host n2 --host n3');
  });

  it('shows the cluster id and version after the first group is gone, through any host', async () => {
    await using service = await started();
    const hosts = service.running;
    await hosts[0]?.directory.change({ type: 'move', range: { from: '', to: 'm' }, to: ['n1', 'n2', 'n3'] });
    await until(() => hosts.every(({ host }) => host.listGroups().every(({ id }) => id !== 'main')), 'main is gone');
    await service.untilListed(/^(?![^]*main)/);
    for (const endpoint of ['n1', 'n4']) {
      service.endpoint = endpoint;
      expect(await service.succeeds('info'))
        .to.include(hosts[0]?.host.clusterId)
        .and.match(/^group +directory$/m);
      expect(await service.succeeds('cluster-version')).to.include('the cluster has version');
    }
    expect((await service.raftctl(['info', '--group', 'main'])).code).to.equal(1);
    expect(await service.succeeds('snapshot', 'save', devNull)).to.include('bytes');
  });

  it('renews and replaces a host in all its groups', async () => {
    await using service = await started();
    await service.stop('n3');
    await service.startHost('n3', 'existing');
    expect((await service.raftctl(['status'])).out).to.include('on n3: its host has another data directory');
    expect(await service.succeeds('renew', 'n3')).to.include('done');
    await service.succeeds('status');
    await service.stop('n2');
    const mistaken = await service.raftctl(['replace', 'n2', '--with', 'n4', '--address', 'mem:n3']);
    expect(mistaken.code).to.equal(2);
    expect(mistaken.err).to.include('n4 is at mem:n4, not at mem:n3');
    await service.succeeds('replace', 'n2', '--with', 'n4', '--address', 'mem:n4');
    expect((await service.succeeds('status')).match(/n1, n3, n4 +n\d +3\/3/g)).to.have.length(3);
  });

  it('removes a host that runs, which does not join again, and says why it cannot remove another', async () => {
    await using service = await started();
    await service.succeeds('remove', 'n3');
    const refused = await service.raftctl(['remove', 'n2']);
    expect(refused.code).to.equal(1);
    expect(refused.err).to.include('main cannot leave n2: there is no other host');
    await service.succeeds('shards', 'policy', 'replicas=2', 'replaceAfter=10m');
    await service.succeeds('remove', 'n2');
    const { hosts, policy } = JSON.parse(await service.succeeds('shards', 'ls', '--json')) as Record<string, object>;
    expect(hosts).to.have.all.keys('n1', 'n4');
    expect(policy).to.deep.equal({ automatic: false, replaceAfter: 600_000 });
  });

  it('lets a removed name return only by add, and only with an empty directory', async () => {
    await using service = await started();
    const restartUntil = async (line: RegExp): Promise<void> => {
      const log: string[] = [];
      await service.startNode('n3', { initial: 'existing', log: (each) => void log.push(each) });
      await until(() => log.some((each) => line.test(each)), `n3 logs ${String(line)}`);
    };
    await service.stop('n3');
    await service.succeeds('remove', 'n3');
    expect(JSON.parse(await service.succeeds('remove', 'n3', '--json'))).to.deep.equal({ host: 'n3', changed: false });
    await restartUntil(/n3 was removed from the service: stop it/);
    const old = await service.raftctl(['add', 'n3', 'mem:n3', '--timeout', '500ms'], undefined, 500);
    expect(old.err).to.include('it needs an empty data directory');
    await service.succeeds('remove', 'n3');
    await service.stop('n3');
    await service.wipe('n3');
    await restartUntil(/this one joins after "raftctl add n3 mem:n3"/);
    expect(await service.succeeds('shards', 'ls')).not.to.include('mem:n3');
    expect(await service.succeeds('add', 'n3', 'mem:n3')).to.include('n3 is a host, with 2 replicas');
    expect(JSON.parse(await service.succeeds('add', 'n3', 'mem:n3', '--json'))).to.include({ changed: false });
  });

  it('does not report an added host as done while groups lack the replicas that it should have', async () => {
    await using service = await started();
    await service.succeeds('shards', 'policy', 'replicas=4');
    await service.stop('n4');
    const quota = { limit: 1e9, used: 1e9 };
    await service.startNode('n4', { initial: 'existing', quota: () => quota });
    await service.untilListed(/mem:n4 (?!.*down)/);
    const { code, err } = await service.raftctl(['add', 'n4', 'mem:n4', '--timeout', '2s']);
    expect(code).not.to.equal(0);
    expect(err).to.include('main has 3 of 4 replicas: n4 has no capacity');
    quota.used = 0;
    expect(await service.succeeds('add', 'n4', 'mem:n4')).to.include('n4 is a host, with 3 replicas');
  });

  it('shrinks and grows to the hosts of a file', async () => {
    await using service = await started();
    const folder = mkdtempSync(path.join(tmpdir(), 'lol-hosts-'));
    const file = path.join(folder, 'hosts.json');
    const declare = (count: number): void =>
      writeFileSync(file, JSON.stringify({ members: nodeIds(count).map((id) => ({ id, address: `mem:${id}` })) }));
    try {
      for (const flag of ['--as-file', '--json']) {
        writeFileSync(file, await service.succeeds('members', flag));
        await service.succeeds('plan', file, '--exit-code');
      }
      declare(2);
      expect((await service.raftctl(['apply', '--hosts', file, '--yes'])).err).to.include(
        '3 replicas need more hosts than 2',
      );
      declare(3);
      await service.succeeds('plan', file, '--exit-code');
      for (const count of [3, 5, 3, 5]) {
        declare(count);
        for (const id of nodeIds(count).slice(3)) await service.startHost(id, 'existing');
        await service.succeeds('apply', '--hosts', file, '--yes');
        expect(await service.succeeds('apply', '--hosts', file)).to.equal('the membership is as declared');
        const { hosts } = JSON.parse(await service.succeeds('shards', 'ls', '--json')) as Record<string, object>;
        expect(hosts).to.have.all.keys(nodeIds(count));
        for (const id of nodeIds(5).slice(count)) await service.stop(id);
      }
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it('saves all shards through a host that has no replica while an endpoint is dead, and a named group', async () => {
    await using service = await started();
    const folder = mkdtempSync(path.join(tmpdir(), 'lol-shard-backup-'));
    const [all, one] = [path.join(folder, 'all'), path.join(folder, 'one')];
    try {
      await service.succeeds('snapshot', 'save', one, '--group', 'main');
      expect(await service.succeeds('snapshot', 'info', one)).to.match(/^group +main$/m);
      service.endpoint = 'n4';
      service.otherEndpoints = ['lost'];
      await service.succeeds('snapshot', 'save', all);
      expect(await service.succeeds('snapshot', 'info', all)).to.match(/^group +all-shards$/m);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it('raises the cluster version of all groups, and of none while a member of one is down', async () => {
    await using service = await started(10);
    await service.nodes.get('n1')?.directory.change({ type: 'move', range: { from: 'x' }, to: ['n1', 'n2', 'n4'] });
    await service.untilListed(/^(?![^]*\nmove )[^]*"x" .* 3\/3 .* healthy/);
    const versions = (): number[] =>
      [...(service.nodes.get('n1')?.host.groups.values() ?? [])].map((group) => group.status().clusterVersion);
    const before = versions();
    expect([...new Set(before)]).to.deep.equal([10]);
    await service.stop('n4');
    await service.untilListed(/"x" .* 2\/3 .* under-replicated/);
    const refused = await service.raftctl(['cluster-version', 'raise', '--yes']);
    expect(refused.code).to.equal(1);
    expect(refused.err).to.match(/no group was raised, because n4 of group shard-\d+ is not connected/);
    expect(refused.err).to.include('run "raftctl remove n4"');
    expect(versions()).to.deep.equal(before);
    await service.succeeds('remove', 'n4');
    await service.succeeds('cluster-version', 'raise', '--yes');
    await until(() => versions().every((version) => version === BUILD_VERSIONS.max), 'all groups are raised');
    expect(await service.succeeds('cluster-version', 'raise')).to.include('raised now: 0');
  });

  it('raises no group while a host without replicas is down, and warns of a raise of only some groups', async () => {
    await using service = await started(10);
    await service.stop('n4');
    expect(await service.succeeds('cluster-version')).to.match(/^n4 +host +\? +\?$/m);
    const { code, err } = await service.raftctl(['cluster-version', 'raise', '--yes']);
    expect(code).to.equal(1);
    expect(err).to.match(/no group was raised, because host n4.* is not connected.*"raftctl remove n4"/);
    expect(await service.succeeds('cluster-version')).to.include('has version 10;');
    await service.succeeds('remove', 'n4');
    await service.succeeds('cluster-version', 'raise', '--yes', '--group', 'main');
    expect((await service.raftctl(['status'])).out).to.include('run "raftctl cluster-version raise" again');
    await service.succeeds('cluster-version', 'raise', '--yes');
    expect((await service.raftctl(['status'])).out).not.to.include('cluster-version raise');
  });

  it('raises no group while a host without replicas runs 0.4.0', async () => {
    await using service = await started(10);
    expect(await service.succeeds('cluster-version')).to.match(/^n4 +host +\? +1 to 11$/m);
    const direct = service.transport;
    service.transport = {
      async connect(address, options) {
        const connection = await direct.connect(address, options);
        const call = connection.call.bind(connection);
        return Object.assign(connection, {
          callThen: undefined,
          call: async (...args: Parameters<typeof call>) => withoutVersions(await call(...args)),
        });
      },
    };
    await until(async () => /^n4 .* 1 to 10$/m.test(await service.succeeds('cluster-version')), 'n4 is older');
    const { code, err } = await service.raftctl(['cluster-version', 'raise', '11', '--yes']);
    expect(code).to.equal(1);
    expect(err).to.match(/no group was raised, because host n4.* supports only 10: upgrade it/);
    const held = await service.raftctl(['cluster-version', 'raise', '--yes']);
    expect(held.err).to.include('held back at version 10 by n4');
    expect(held.out).to.include('raised now: 0');
  });

  it('says how to remove a dead learner that keeps the version from being raised', async () => {
    await using service = await started(10);
    const { network } = service;
    const members = ['n1', 'n2', 'n3'].map((id) => ({ id, address: `mem:${id}` }));
    // n5 stands for a learner from before the service had shards, so it is no host of the map.
    const learner = await RaftHost.start({
      ...{ id: 'n5', initial: 'existing', members, cluster: { name: 'stock', token: '' } },
      ...{ transport: network.transport('mem:n5'), storage: new MemoryStorage(), snapshots: new MemorySnapshots() },
      groups: { main: { app: new ShardApp(stock(), { begins: 'with everything' }) } },
    });
    try {
      await service.succeeds('add', 'n5', 'mem:n5', '--learner');
      expect(await service.succeeds('tune', '--node', 'n5', 'compaction.entries=7000')).to.match(/^n5 .* 7000$/m);
    } finally {
      await learner.close();
    }
    await until(async () => /^n5 .* no$/m.test(await service.succeeds('members')), 'the leader has lost the learner');
    for (const flags of [[], ['--group', 'main']]) {
      const { code, err } = await service.raftctl(['cluster-version', 'raise', '--yes', ...flags]);
      expect(code).to.equal(1);
      expect(err).to.include('learners count too').and.include('run "raftctl remove n5 --group main"');
    }
    await service.succeeds('remove', 'n5', '--group', 'main');
    await service.succeeds('cluster-version', 'raise', '--yes');
  });

  it('pauses and resumes, and refuses settings that do not exist', async () => {
    await using service = await started();
    expect(await service.succeeds('shards', 'resume')).to.match(/automatic +true/);
    expect(await service.succeeds('shards', 'pause')).to.match(/automatic +false/);
    for (const setting of ['colour=1', 'maxChanges=0', 'replaceAfter', 'replaceAfter=10', 'automatic=yes'])
      expect((await service.shards(['policy', setting])).code, setting).to.equal(2);
    for (const action of ['drain', 'undrain']) expect((await service.shards([action, 'n9'])).code, action).to.equal(2);
  });
});
