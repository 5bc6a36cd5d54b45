import { KvsClient, NotOnShardsError } from '@lolraft/kvs-client';
import { ShardAdmin } from '@lolraft/sharding';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { once } from 'node:events';
import { until } from '@lolraft/tool-process-kit';
import { kvs } from '../support/call.js';
import { ServedCommands } from './support.js';

describe('kvs watch, of a store with shards', function () {
  this.timeout(300_000);
  let served: ServedCommands;
  let client: KvsClient;
  let admin: ShardAdmin;

  const another = (): KvsClient => new KvsClient({ transport: new WsClientTransport(), endpoints: [served.address] });

  before(async () => {
    served = await ServedCommands.start({ shards: 2 });
    ({ client } = served);
    admin = new ShardAdmin({ transport: new WsClientTransport(), endpoints: [served.address] });
    await until(async () => {
      const { shards, moves } = await admin.map();
      return shards.length === 2 && moves.length === 0;
    }, 'two shards');
  });
  after(async () => {
    await admin.close();
    await served[Symbol.asyncDispose]();
  });

  it('prints the changes of keys in all of them', async () => {
    const child = served.spawn(['watch', '--prev']);
    const closed = once(child, 'close');
    let out = '';
    child.stdout.on('data', (chunk: Buffer) => (out += chunk.toString()));
    // Wait until the watch has started.
    await until(async () => {
      await client.put('first', 'x');
      return out !== '';
    }, 'the first line');
    await client.put('a', '1');
    await client.put('z', '1');
    await client.put('z', '2');
    await client.delete('a');
    const lines = (key: string): string[] => out.split('\n').filter((line) => line.split('\t')[1] === key);
    const [a, z] = [
      ['put\ta\t1\t', 'delete\ta\t\t1'],
      ['put\tz\t1\t', 'put\tz\t2\t1'],
    ];
    await until(
      () => lines('a').length + lines('z').length >= 4,
      () => out,
    );
    child.kill();
    await closed;
    expect([lines('a'), lines('z')]).to.deep.equal([a, z]);
  });

  it('begins with a revision of one shard, and says what to do for keys of several', async () => {
    const { code, err } = await kvs(['watch', '--from-revision', '2']);
    expect(code).to.equal(1);
    expect(err).to.include('each of which counts its own revisions: watch from now on');
    const { revision } = await client.put('a', 'again');
    // The first shard has the key, so a client may not have noticed any others.
    await using fresh = another();
    for (let i = 0; i < 2; i++) {
      const one = fresh.watch({ key: 'a' }, { fromRevision: revision });
      expect((await one.next()).value).to.include({ type: 'put', revision });
      await one.return();
      const all = fresh.watch('all', { fromRevision: revision });
      expect(await all.next().catch((error: unknown) => error)).to.be.instanceOf(NotOnShardsError);
    }
  });

  it('watches an empty range, and ends on request', async () => {
    const watch = client.watch({ from: 'b', to: 'b' });
    await watch.started();
    const next = watch.next();
    await client.put('b', '');
    await watch.return();
    expect(await next).to.deep.equal({ done: true, value: undefined });
    await using closing = another();
    const open = closing.watch('all');
    await open.started();
    const last = open.next().catch((error: unknown) => error);
    await closing.close();
    expect(await last).to.include({ code: 'CLOSED' });
  });
});
