import { once } from 'node:events';
import { spawn } from 'node:child_process';
import { buffer, text } from 'node:stream/consumers';
import type { KvsClient } from '@lolraft/kvs-client';
import { freePort, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { withLeaseTimes } from '../../src/cli/bulk-leases.js';
import { dumpLines } from '../../src/cli/bulk-lines.js';
import { ShardedStore } from '../process/support/sharded-store.js';
import { kvs, output } from '../support/call.js';
import { PROGRAM } from '../support/program.js';
import { ServedCommands } from './support.js';

const HOUR = 3_600_000;
const line = (key: string, lease?: unknown): string => `${JSON.stringify({ key, value: 'x', lease })}\n`;

async function sharded(): Promise<ShardedStore> {
  const store = await ShardedStore.bootstrap(['n1'], 2);
  await store.waitForShards(2);
  return store;
}

for (const [name, open] of [
  ['one group', () => ServedCommands.start()],
  ['shards', sharded],
] as const)
  describe(`the leases of a dump, with ${name}`, function () {
    this.timeout(120_000);
    let store: ServedCommands | ShardedStore;
    let client: KvsClient;
    const leaseOf = async (key: string): Promise<number | undefined> => (await client.get(key))?.lease;
    const gone = (key: string): Promise<unknown> =>
      until(async () => (await leaseOf(key)) === undefined, `${key} ends`);

    before(async () => {
      store = await open();
      ({ client } = store);
    });
    after(() => store[Symbol.asyncDispose]());

    it('are kept by a store that still has them, and are otherwise granted again and shared', async () => {
      const [shared, single] = [(await client.leases.grant(HOUR)).id, (await client.leases.grant(HOUR)).id];
      // The keys that share a lease are in different batches and shards.
      for (const key of ['0', 'z']) await client.put(key, 'x', { lease: shared });
      await client.put('1', 'x', { lease: single });
      await output(['load'], Array.from({ length: 200 }, (_, i) => line(`m${i}`)).join(''));
      const dump = await output(['dump']);
      await output(['load'], dump);
      expect(await Promise.all(['0', 'z', '1'].map(leaseOf))).to.deep.equal([shared, shared, single]);

      for (const id of [shared, single]) await client.leases.revoke(id);
      for (const key of ['0', 'z', '1']) await gone(key);
      expect(await kvs(['load'], dump)).to.include({ code: 0, err: '' });
      const [first = 0, last, other, none] = await Promise.all(['0', 'z', '1', 'm0'].map(leaseOf));
      expect([last, none, new Set([0, shared, first, other]).size]).to.deep.equal([first, 0, 4]);
      expect((await client.leases.timeToLive(first))?.ttl).to.be.within(HOUR - 120_000, HOUR);
    });

    it('end after the time that they had left, and do not join another lease with their id', async () => {
      await client.leases.grant(2 * HOUR, { id: 5 });
      expect(await output(['load'], line('short', { id: 5, ttl: HOUR, left: 1_500 }))).to.equal('loaded 1\n');
      await gone('short');
    });

    it('may end during the dump', async () => {
      const { id } = await client.leases.grant(HOUR);
      await client.put('during', 'x', { lease: id });
      async function* keys() {
        yield* client.range({ prefix: 'during' });
        await client.leases.revoke(id);
      }
      const dumped = await buffer(dumpLines(withLeaseTimes(client, keys())));
      await gone('during');
      const { code, out, err } = await kvs(['load'], dumped);
      expect([code, out.toString(), await leaseOf('during')]).to.deep.equal([0, 'loaded 0\n', undefined]);
      expect(err).to.include('their lease has ended: 1');
    });

    it('may end during the load', async () => {
      const lease = { id: 6, ttl: HOUR, left: HOUR };
      const child = spawn(process.execPath, [PROGRAM, 'load']);
      const ended = Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
      try {
        // A repeated key ends a batch.
        child.stdin.write(line('0early', lease) + line('mark') + line('mark'));
        await until(async () => (await leaseOf('0early')) !== undefined, 'the first batch is loaded');
        await client.leases.revoke((await leaseOf('0early'))!);
        child.stdin.write(line('zlate', lease) + line('plain') + line('plain') + line('zlater', lease));
      } finally {
        child.stdin.end();
      }
      const [out, err] = await ended;
      expect([out, child.exitCode], err).to.deep.equal(['loaded 5\n', 0]);
      expect(err).to.include('their lease has ended: 2');
      expect(await Promise.all(['zlate', 'zlater', 'plain'].map(leaseOf))).to.deep.equal([undefined, undefined, 0]);
    });

    it('are refused if they are malformed, and dropped with a warning if they are only an id', async () => {
      for (const lease of [{}, { id: 1, ttl: 5 }, { id: 0, ttl: 5, left: 5 }, { id: 1, ttl: 5, left: -1 }])
        expect((await kvs(['load'], line('bad', lease))).err).to.include('the lease of line 1 must have');
      expect((await kvs(['load'], line('old', 7))).err).to.include('"lease" is dropped, so the keys never expire');
      expect([await leaseOf('bad'), await leaseOf('old')]).to.deep.equal([undefined, 0]);
    });

    it('are not loaded with success if the dump has failed', async () => {
      const dump = await kvs(['dump', '--endpoints', `ws://127.0.0.1:${await freePort()}`, '--timeout', '100ms']);
      const { code, err } = await kvs(['load'], dump.out);
      expect([dump.code === 0, code]).to.deep.equal([false, 2]);
      expect(err).to.include('the dump has failed there');
    });
  });
