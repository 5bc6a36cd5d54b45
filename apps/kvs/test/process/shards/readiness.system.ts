import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Fleet } from '../support/fleet.js';
import { ShardedStore } from '../support/sharded-store.js';

const IDS = ['n1', 'n2', 'n3'];

describe('the readiness of a node with shards', function () {
  this.timeout(300_000);

  it('waits for lost replicas, and only notes a shard that has lost its majority elsewhere', async () => {
    const fleet = await Fleet.bootstrap(IDS, ['--shards', '2', '--http-listen', '127.0.0.1:0']);
    await using store = new ShardedStore(fleet, IDS);
    const untilPage = async (id: string, path: string, ...texts: readonly string[]): Promise<string> => {
      let page = '';
      await until(
        async () => {
          const url = [...fleet.log(id).matchAll(/"url":"([^"]+)","msg":"health and metrics"/g)].at(-1)?.[1] ?? '';
          page = await (await fetch(url + path)).text();
          return texts.every((text) => page.includes(text));
        },
        () => `${path} of ${id} has ${texts.join(' and ')}:\n${page}`,
      );
      return page;
    };
    const [READY, PASSED] = ['/readyz?verbose', 'readyz check passed'];
    await store.waitForShards(2);
    await until(async () => (await store.admin.map()).policy !== undefined, 'the store has its policy');
    await store.admin.configure({ automatic: false });
    const { shards } = await store.admin.split('z', { hosts: ['n1', 'n3'] });
    const small = shards.at(-1)?.group ?? '';
    await Promise.all(IDS.map((id) => untilPage(id, READY, PASSED)));

    await fleet.kill('n2');
    fleet.wipe('n2');
    const node = fleet.node('n2');
    fleet.joins.set(node.id, fleet.addressesOf('n1'));
    await fleet.start('n2');
    await untilPage('n2', READY, '[-]group/main/voter failed', 'readyz check failed');
    await store.admin.renew('n2');
    await untilPage('n2', READY, PASSED);

    await fleet.kill('n3');
    await untilPage('n1', READY, `[!]group/${small}/leader: no leader is known; the group has lost`, PASSED);
    const metrics = await untilPage('n1', '/metrics', 'lol_shards_unavailable 1\n', 'lol_shards_under_replicated 3\n');
    expect(metrics).to.include('lol_shards_hosts_down 1\n').and.include('lol_kvs_quota_full 0\n');
  });
});
