import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { BUILD_VERSIONS } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { until } from './support/cluster.js';
import { ShardService } from './support/shard-service.js';

describe('raftctl with the hosts of a sharded service', function () {
  this.timeout(120_000);

  /** Two shards on n1 to n3, and n4 without replicas. */
  async function started(): Promise<ShardService> {
    const service = await new ShardService().start({ automatic: false });
    await service.until(/n4 .*mem:n4[^]*shards resume/);
    await service.hosts.get('n1')?.directory.change({ type: 'move', range: { from: 'm' }, to: ['n1', 'n2', 'n3'] });
    await service.until(/^(?![^]*\nmove )[^]*"m" .* 3\/3 .* healthy/);
    return service;
  }

  async function succeeds(service: ShardService, ...args: string[]): Promise<string> {
    const { code, out, err } = await service.raftctl(args, undefined, 60_000);
    expect(code, `${args.join(' ')}: ${out}${err}`).to.equal(0);
    return out;
  }

  it('shows all groups through any host, and exits with 1 if a host is down or a range is not served', async () => {
    await using service = await started();
    service.endpoint = 'n4';
    expect(await succeeds(service, 'status')).to.match(/\nn1 +mem:n1 +voter[^]*"m" +shard-\d+ +n1, n2, n3 +n\d +3\/3/);
    expect(await succeeds(service, 'members')).to.match(/\nn1 +voter/);
    expect(await succeeds(service, 'status', '--group', 'main')).to.match(/\nn1 +mem:n1 +voter/);
    await succeeds(service, 'prioritize', 'n1', '1');
    await service.stop('n3');
    const degraded = await service.raftctl(['status']);
    expect(degraded.code).to.equal(1);
    expect(degraded.out).to.match(/2\/3 .* under-replicated[^]*\nn3 is down/);
    expect(await succeeds(service, 'shards', 'plan')).to.include('main has a replica on n3, which is down');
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
    const hosts = [...service.hosts.values()];
    await hosts[0]?.directory.change({ type: 'move', range: { from: '', to: 'm' }, to: ['n1', 'n2', 'n3'] });
    await until('main is gone', () => hosts.every(({ host }) => host.listGroups().every(({ id }) => id !== 'main')));
    await service.until(/^(?![^]*main)/);
    for (const endpoint of ['n1', 'n4']) {
      service.endpoint = endpoint;
      expect(await succeeds(service, 'info'))
        .to.include(hosts[0]?.host.clusterId)
        .and.match(/^group +directory$/m);
      expect(await succeeds(service, 'cluster-version')).to.include('the cluster has version');
    }
    expect((await service.raftctl(['info', '--group', 'main'])).code).to.equal(1);
  });

  it('renews and replaces a host in all its groups', async () => {
    await using service = await started();
    await service.stop('n3');
    await service.startHost('n3', 'existing');
    expect((await service.raftctl(['status'])).out).to.include('on n3: its host has another data directory');
    expect(await succeeds(service, 'renew', 'n3')).to.include('done');
    await succeeds(service, 'status');
    await service.stop('n2');
    const mistaken = await service.raftctl(['replace', 'n2', '--with', 'n4', '--address', 'mem:n3']);
    expect(mistaken.code).to.equal(2);
    expect(mistaken.err).to.include('n4 is at mem:n4, not at mem:n3');
    await succeeds(service, 'replace', 'n2', '--with', 'n4', '--address', 'mem:n4');
    expect((await succeeds(service, 'status')).match(/n1, n3, n4 +n\d +3\/3/g)).to.have.length(3);
  });

  it('removes a host that runs, which does not join again, and says why it cannot remove another', async () => {
    await using service = await started();
    await succeeds(service, 'remove', 'n3');
    const refused = await service.raftctl(['remove', 'n2']);
    expect(refused.code).to.equal(1);
    expect(refused.err).to.include('main cannot leave n2: there is no other host');
    await succeeds(service, 'shards', 'policy', 'replicas=2', 'replaceAfter=10m');
    await succeeds(service, 'remove', 'n2');
    const { hosts, policy } = JSON.parse(await succeeds(service, 'shards', 'ls', '--json')) as Record<string, object>;
    expect(hosts).to.have.all.keys('n1', 'n4');
    expect(policy).to.deep.equal({ automatic: false, replaceAfter: 600_000 });
  });

  it('saves all shards through a host that has no replica, and one group if that is named', async () => {
    await using service = await started();
    const folder = mkdtempSync(path.join(tmpdir(), 'lol-shard-backup-'));
    const [all, one] = [path.join(folder, 'all'), path.join(folder, 'one')];
    try {
      await succeeds(service, 'snapshot', 'save', one, '--group', 'main');
      expect(await succeeds(service, 'snapshot', 'info', one)).to.match(/^group +main$/m);
      service.endpoint = 'n4';
      await succeeds(service, 'snapshot', 'save', all);
      expect(await succeeds(service, 'snapshot', 'info', all)).to.match(/^group +all-shards$/m);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it('raises the cluster version of all groups, and of none while a member of one is down', async () => {
    await using service = await started();
    await service.hosts.get('n1')?.directory.change({ type: 'move', range: { from: 'x' }, to: ['n1', 'n2', 'n4'] });
    await service.until(/^(?![^]*\nmove )[^]*"x" .* 3\/3 .* healthy/);
    const versions = (): number[] =>
      [...(service.hosts.get('n1')?.host.groups.values() ?? [])].map((group) => group.status().clusterVersion);
    const before = versions();
    expect(Math.min(...before)).to.be.below(BUILD_VERSIONS.max);
    await service.stop('n4');
    await service.until(/"x" .* 2\/3 .* under-replicated/);
    const refused = await service.raftctl(['cluster-version', 'raise', '--yes']);
    expect(refused.code).to.equal(1);
    expect(refused.err).to.match(/no group was raised, because n4 of group shard-\d+ is not connected/);
    expect(versions()).to.deep.equal(before);
    await succeeds(service, 'remove', 'n4');
    await succeeds(service, 'cluster-version', 'raise', '--yes');
    await until('all groups are raised', () => versions().every((version) => version === BUILD_VERSIONS.max));
    expect(await succeeds(service, 'cluster-version', 'raise')).to.include('raised now: 0');
  });

  it('pauses and resumes, and refuses settings that do not exist', async () => {
    await using service = await started();
    expect(await succeeds(service, 'shards', 'resume')).to.match(/automatic +true/);
    expect(await succeeds(service, 'shards', 'pause')).to.match(/automatic +false/);
    for (const setting of ['colour=1', 'maxChanges=0', 'replaceAfter', 'replaceAfter=10', 'automatic=yes'])
      expect((await service.shards(['policy', setting])).code, setting).to.equal(2);
    for (const action of ['drain', 'undrain']) expect((await service.shards([action, 'n9'])).code, action).to.equal(2);
  });
});
