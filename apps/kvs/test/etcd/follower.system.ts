import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { leaderOf, type Served, serveKvs, skipWithout } from './support/servers.js';

describe("a follower that serves etcd's API", () => {
  let kvs: Served;
  let follower: number;
  const at = (path: string): string => `http://${kvs.endpoints[follower] ?? ''}${path}`;
  const send = (path: string, request: object, endpoint = kvs.endpoints[follower]): Promise<Response> =>
    fetch(`http://${endpoint ?? ''}/v3/${path}`, { method: 'POST', body: JSON.stringify(request) });
  const post = async (path: string, request: object): Promise<unknown> => (await send(path, request)).json();
  const revisionOf = (response: unknown): string => (response as { header: { revision: string } }).header.revision;

  /** The second response of a watch. */
  async function afterCreation(key: string, start_revision: string): Promise<unknown> {
    const { body } = await send('watch', { create_request: { key, start_revision } });
    let text = '';
    for await (const chunk of body ?? []) {
      const lines = (text += Buffer.from(chunk as Uint8Array).toString()).split('\n');
      if (lines.length > 2) return (JSON.parse(lines[1] ?? '') as { result: unknown }).result;
    }
    throw new Error(`the watch has ended: ${text}`);
  }

  before(async function () {
    skipWithout(this, 'etcdctl');
    kvs = await serveKvs(3);
    follower = ((await leaderOf(kvs)) + 1) % 3;
  });
  after(async () => {
    await kvs?.[Symbol.asyncDispose]();
  });

  it('reports a size for an empty store', async () => {
    const { dbSize, dbSizeInUse } = (await post('maintenance/status', {})) as Record<string, string>;
    expect([Number(dbSize) > 0, Number(dbSizeInUse) > 0]).to.deep.equal([true, true]);
  });

  it('cancels a watch from before a compaction that the leader has just acknowledged', async () => {
    const leader = kvs.endpoints[await leaderOf(kvs)];
    const key = btoa('compacted');
    for (let i = 0; i < 20; i++) {
      const from = revisionOf(await post('kv/put', { key }));
      const revision = revisionOf(await post('kv/put', { key }));
      await (await send('kv/compaction', { revision }, leader)).json();
      expect(await afterCreation(key, from)).to.include({ canceled: true, compact_revision: revision });
      expect(await afterCreation(key, revision)).to.have.property('events');
    }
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

  it('serves a watch with a start revision without a majority', async () => {
    const key = btoa('key 99');
    const revision = revisionOf(await post('kv/range', { key, serializable: true }));
    expect(await afterCreation(key, revision)).to.have.property('events');
  });
});
