import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { leaderOf, type Served, serveKvs, skipWithout } from './support/servers.js';

describe("a follower that serves etcd's API", () => {
  let kvs: Served;
  let follower: number;
  const at = (path: string): string => `http://${kvs.endpoints[follower] ?? ''}${path}`;
  const post = async (path: string, request: object): Promise<unknown> =>
    (await fetch(at(`/v3/${path}`), { method: 'POST', body: JSON.stringify(request) })).json();

  before(async function () {
    skipWithout(this, 'etcdctl');
    kvs = await serveKvs(3);
    follower = ((await leaderOf(kvs)) + 1) % 3;
  });
  after(async () => {
    await kvs?.[Symbol.asyncDispose]();
  });

  it('shows each write that it has acknowledged in its next serializable read', async () => {
    for (let i = 0; i < 100; i++) {
      const key = btoa(`key ${i}`);
      const { header } = (await post('kv/put', { key })) as { header: { revision: string } };
      expect(await post('kv/range', { key, serializable: true, revision: header.revision })).to.include({ count: '1' });
    }
  });

  it('is healthy for serializable reads, but not for others, without a majority', async () => {
    await Promise.all(kvs.nodes.filter((_, i) => i !== follower).map(({ id }) => kvs.kill(id)));
    await until(async () => (await fetch(at('/health'))).status === 503, 'the follower misses the leader');
    const paths = ['/health?serializable=true', '/livez', '/readyz/serializable_read', '/readyz'];
    const statuses = await Promise.all(paths.map(async (path) => (await fetch(at(path))).status));
    expect(statuses).to.deep.equal([200, 200, 200, 503]);
  });
});
