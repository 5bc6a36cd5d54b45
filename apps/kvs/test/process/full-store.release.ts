import { readFileSync } from 'node:fs';
import { KvsClient, QuotaExceededError } from '@lolraft/kvs-client';
import { ShardAdmin } from '@lolraft/sharding';
import { freePortRange, until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Fleet } from './support/fleet.js';
import { SingleNode } from './support/serve.js';
import { ShardedStore } from './support/sharded-store.js';
import { kvs as run, output } from '../support/call.js';

const QUOTA = 2_000_000;
const VALUE = new Uint8Array(16_000);
const DOCUMENT = readFileSync(new URL('../../../../../docs/reference/generated/metrics.md', import.meta.url), 'utf8');

async function page(port: number, path: string, body?: object): Promise<string> {
  const request = body === undefined ? {} : { method: 'POST', body: JSON.stringify(body) };
  const response = await fetch(`http://127.0.0.1:${port}${path}`, request);
  expect(response.status, path).to.equal(200);
  return response.text();
}

describe('a full store', function () {
  this.timeout(300_000);

  for (const hasShards of [false, true])
    it(`reports that, stays ready, and accepts puts again after a delete${hasShards ? ', with shards' : ''}`, async () => {
      await using node = await SingleNode.create();
      const http = await freePortRange(2);
      const etcd = http + 1;
      const kind = hasShards ? ['--shards', '2'] : ['--etcd-listen', `127.0.0.1:${etcd}`];
      await node.start(node.dataDir, ['--quota-bytes', String(QUOTA), '--http-listen', `127.0.0.1:${http}`, ...kind]);
      const kvs = (command: string): Promise<string> => output([command, '--endpoints', node.address]);
      const alarms = (): Promise<string> => page(etcd, '/v3/maintenance/alarm', { action: 'GET' });
      const transport = new WsClientTransport();
      await using client = new KvsClient({ transport, endpoints: [node.address], timeout: 60_000 });
      if (hasShards) {
        // Keys that are moving count twice.
        await using admin = new ShardAdmin({ transport, endpoints: [node.address], timeout: 60_000 });
        await until(async () => {
          const { shards, moves } = await admin.map();
          return shards.length === 2 && moves.length === 0;
        }, 'the store has its shards');
      }
      const fill = async (): Promise<void> => {
        for (let i = 0; i < 1_000; i++) await client.put(`key/${i}`, VALUE);
      };
      expect(await fill().catch((error: unknown) => error)).to.be.instanceOf(QuotaExceededError);

      const status = await run(['status', '--endpoints', node.address]);
      expect(status.code).to.equal(1);
      expect(status.out.toString()).to.include(hasShards ? 'the quota of n1 is full' : 'the store is full');
      expect(await page(http, '/readyz?verbose')).to.include('[!]quota: the store is full');
      const metrics = await page(http, '/metrics');
      expect(metrics).to.include(`lol_kvs_quota_bytes ${QUOTA}\n`).and.include('lol_kvs_quota_full 1\n');
      expect(metrics.match(/^lol_kvs_\w+/gm)).to.deep.equal(DOCUMENT.match(/(?<=^\| `)lol_kvs_\w+/gm));
      await until(() => node.log.includes('"msg":"the store is full'), 'the log has a warning');
      expect(node.log.match(/"msg":"the store is nearly full/g)).to.have.lengthOf(1);
      if (!hasShards) {
        expect(await alarms()).to.include('NOSPACE');
        const health = await fetch(`http://127.0.0.1:${etcd}/health`);
        expect([health.status, await health.json()]).to.deep.equal([503, { health: 'false', reason: 'ALARM NOSPACE' }]);
        expect(await page(etcd, '/health?exclude=NOSPACE')).to.include('"health":"true"');
        expect(await page(etcd, '/v3/maintenance/status', {})).to.include('alarm:NOSPACE');
        expect(await page(etcd, '/metrics')).to.include(`etcd_server_quota_backend_bytes ${QUOTA}\n`);
      }

      await client.deleteRange({ prefix: 'key/' });
      // With shards, this key is in the other one.
      await client.put(Uint8Array.of(0xff), new Uint8Array(QUOTA / 4));
      expect(await page(http, '/readyz?verbose')).to.include('[+]quota ok');
      if (!hasShards) expect(await alarms()).to.not.include('NOSPACE');
      await client.compact();
      expect(await kvs('compact')).to.include('compacted');
    });

  it('frees space by compacting other shards, whichever node leads them', async () => {
    const ids = ['n1', 'n2', 'n3'];
    const fleet = await Fleet.bootstrap(ids, ['--shards', '3', '--quota-bytes', String(QUOTA)]);
    await using store = new ShardedStore(fleet, ids);
    const { client } = store;
    await store.waitForShards(3);
    for (let i = 0; i < 50; i++)
      await Promise.all([client.put(Uint8Array.of(1), VALUE), client.put(Uint8Array.of(0xff), VALUE)]);
    const isPut = (key: string): Promise<boolean> =>
      client.put(key, VALUE).then(
        () => true,
        (error: unknown) => {
          // The leader of another shard may be behind with its compaction.
          if (error instanceof QuotaExceededError) return false;
          throw error;
        },
      );
    for (let i = 0; i < 100; i++) await until(() => isPut(`key/${i}`), 'there is free space');
    expect(await client.count('all')).to.equal(102);
  });
});
