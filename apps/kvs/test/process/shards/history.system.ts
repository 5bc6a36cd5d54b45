import { CompactedError, CrossShardError, KvsClient, KvsError, NotOnShardsError } from '@lolraft/kvs-client';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { kvs, output } from '../../support/call.js';
import { failure } from '../../support/failure.js';
import { ShardedStore } from '../support/sharded-store.js';

describe('the history of a store with shards', function () {
  this.timeout(300_000);

  it('is kept by each shard since its last move, until it is compacted or too old', async () => {
    await using store = await ShardedStore.bootstrap(['n1'], 2);
    const { admin, client, fleet } = store;
    await store.waitForShards(2);
    const valueAt = async (revision: number): Promise<string> =>
      Buffer.from((await client.get('z', { revision }))?.value ?? []).toString();
    const { revision: first } = await client.put('z', 'one');
    await client.put('z', 'two');
    expect(await valueAt(first)).to.equal('one');
    expect(await output(['get', 'z', '--revision', String(first)])).to.equal('one\n');
    expect(await client.count({ from: 'y' }, { revision: first })).to.equal(1);
    const [listed] = [await client.range({ from: 'y' }, { revision: first }).next()];
    expect(listed.value).to.include({ modRevision: first });
    expect(await failure(client.range('all', { revision: first }).next())).to.be.instanceOf(CrossShardError);
    expect(await failure(client.get('z', { revision: first + 9 }))).to.include({ code: 'FUTURE_REVISION' });

    await admin.split('y');
    const moved = await failure(client.get('z', { revision: first }));
    expect(moved).to.be.instanceOf(KvsError).and.include({ code: 'MOVED' });
    expect(String(moved)).to.include('keys of this shard have moved');
    const { revision: third } = await client.put('z', 'three');
    await client.put('z', 'four');
    expect(await valueAt(third)).to.equal('three');

    // A client that knows of the shards, and one that does not yet.
    await using other = new KvsClient({ transport: fleet.transport, endpoints: fleet.addressesOf('n1') });
    for (const one of [client, other]) {
      const watch = one.watch({ key: 'z' }, { fromRevision: third });
      const received = [await watch.next(), await watch.next()].map(({ value }) => value?.revision);
      expect(received).to.deep.equal([third, third + 1]);
      await watch.return();
      expect(await failure(one.watch({ key: 'z' }, { fromRevision: first }).next())).to.be.instanceOf(CompactedError);
      expect(await failure(one.watch('all', { fromRevision: third }).next())).to.be.instanceOf(NotOnShardsError);
    }

    const stats = [];
    for await (const { range, keys, revision } of client.shardStats())
      stats.push([Buffer.from(range.key).toString(), keys, revision > third]);
    expect(stats).to.deep.equal([
      ['\0', 0, false],
      ['i', 0, false],
      ['y', 1, true],
    ]);
    const lines = (await output(['history'])).trimEnd().split('\n');
    expect(lines).to.have.length(4);
    expect(lines[3]).to.match(/^y +\d+ to \d+ +\d+ +\d+$/);
    const json = (await output(['history', '--json'])).trimEnd().split('\n');
    expect(json.map((line) => JSON.parse(line).from)).to.deep.equal([undefined, 'i', 'y']);
    for (const args of [
      ['compact', '5'],
      ['history', '--revisions', '5'],
      ['history', '--revisions', '5', '--bytes', '5'],
    ]) {
      const refused = await kvs(args);
      expect([refused.code, refused.err.includes('this store has shards')], args.join()).to.deep.equal([1, true]);
    }
    expect(await output(['compact'])).to.equal('compacted every shard\n');
    expect(await failure(client.get('z', { revision: third }))).to.include({ code: 'COMPACTED' });
    expect(await output(['compact'])).to.equal('compacted every shard\n');

    const bounds = async (): Promise<number[]> => {
      const bytes = new Set<number>();
      for await (const { retention } of client.shardStats()) bytes.add(retention.bytes);
      return [...bytes];
    };
    expect(await bounds()).to.deep.equal([16 * 2 ** 20]);
    expect(await output(['history', '--bytes', '300000'])).to.match(/( 300000\n.*){2} 300000\n$/);
    await admin.split('zz');
    await admin.merge('i');
    expect(await bounds()).to.deep.equal([300_000]);
    const { revision: large } = await client.put('z', Buffer.alloc(200_000));
    await client.put('z', Buffer.alloc(200_000));
    await client.get('z', { revision: large });
    await client.put('z', '');
    expect(await failure(client.get('z', { revision: large }))).to.include({ code: 'COMPACTED' });

    fleet.flags = [...fleet.flags, '--history-time', '500ms'];
    await fleet.terminate('n1');
    await fleet.start('n1');
    const { revision: late } = await client.put('z', 'five');
    await client.put('z', 'six');
    await until(async () => {
      const error = await client.get('z', { revision: late }).catch((why: unknown) => why);
      return error instanceof KvsError && error.code === 'COMPACTED';
    }, 'it is too old');
  });

  it('lets a range read continue while the store gets shards: every key comes once', async () => {
    await using store = await ShardedStore.bootstrap(['n1'], 1);
    const { admin, client } = store;
    await store.waitForShards(1);
    const keys = Array.from('abcdefgh');
    // Three of them fill a page.
    for (const key of keys) await client.put(key, Buffer.alloc(400_000, key));
    for (const [at, range] of [
      ['g', { from: 'a', to: 'f' }],
      ['d', 'all'],
    ] as const) {
      const found: string[] = [];
      // A client that knows of no other shard yet.
      await using reader = new KvsClient({ transport: store.fleet.transport, endpoints: client.raft.addresses });
      for await (const { key } of reader.range(range)) {
        if (found.push(Buffer.from(key).toString()) !== 1) continue;
        await client.put('a', 'later');
        await admin.split(at);
      }
      expect(found).to.deep.equal(range === 'all' ? keys : keys.slice(0, 5));
    }
  });
});
