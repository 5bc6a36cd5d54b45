import { MAX_RETENTION_REVISIONS } from '@lolraft/kvs-client';
import { decodeCommand } from '@lolraft/kvs-client/internal';
import { EntryKind } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Cluster, type Node } from './support/cluster.js';

function commandsOf({ host }: Node): string[] {
  const { log } = host.group('main').consensusState;
  const entries = log.cached(log.baseIndex + 1, log.lastIndex, Infinity)!;
  const types: string[] = [];
  for (let index = log.baseIndex + 1; index <= log.lastIndex; index++)
    if (entries.kind(index) === EntryKind.Command) types.push(decodeCommand(entries.payload(index)).type);
  return types;
}

describe('the history of a store', function () {
  this.timeout(120_000);

  it('gets its retention as the first command of a new store, once, whichever node leads', async () => {
    await using cluster = await Cluster.start(3, { quotaBytes: 2 ** 30 });
    const client = cluster.client();
    await cluster.done(client.put('a', '1'));
    const wanted = { revisions: MAX_RETENTION_REVISIONS, bytes: 2 ** 28 };
    expect((await cluster.done(client.stats())).retention).to.deep.equal(wanted);
    await cluster.done(client.setRetention({ revisions: 5, bytes: 1_000 }));
    const first = await cluster.leader();
    cluster.isolate(first);
    const next = await cluster.nextLeader(first);
    await cluster.done(cluster.client(next.id).put('b', '1'));
    expect(commandsOf(next)).to.deep.equal(['setRetention', 'put', 'setRetention', 'put']);
    expect(next.app.store.retention).to.deep.equal({ revisions: 5, bytes: 1_000 });
  });

  it('is compacted, the oldest first, before a put is refused', async () => {
    const quotaBytes = 1_000_000;
    await using cluster = await Cluster.start(3, { quotaBytes });
    const client = cluster.client();
    await cluster.done(client.setRetention({ revisions: 1_000_000, bytes: quotaBytes }));
    const value = new Uint8Array(10_000);
    const { app } = await cluster.leader();
    for (let round = 0; round < 30; round++) {
      await cluster.done(Promise.all(Array.from({ length: 10 }, (_, i) => client.put(`key${i}`, value))));
      expect(app.store.memoryBytes).to.be.at.most(quotaBytes);
    }
    expect(app.store.history.bytes, 'most of the history stays').to.be.above(0.7 * quotaBytes);
    let keys = 10;
    const fill = async (): Promise<void> => {
      for (; keys < 200; keys++) await client.put(`key${keys}`, value);
    };
    expect(await cluster.fails(fill())).to.include({ code: 'QUOTA_EXCEEDED' });
    expect(keys).to.be.within(90, 97);
    expect(app.store.memoryBytes).to.be.at.most(quotaBytes);
    expect(app.store.history.bytes, 'watches keep some history').to.be.above(0.03 * quotaBytes);
    await cluster.done(client.deleteRange({ prefix: 'key1' }));
    await cluster.done(client.put('after', value));
    await cluster.done(client.compact());
    await cluster.done(client.compact(), 'a compaction with nothing to compact');
  });

  it('can be longer than that of a new store', async () => {
    await using cluster = await Cluster.start(1);
    const client = cluster.client();
    const all = { revisions: Number.MAX_SAFE_INTEGER, bytes: Number.MAX_SAFE_INTEGER };
    await cluster.done(client.setRetention(all));
    expect((await cluster.done(client.stats())).retention).to.deep.equal(all);
  });

  it('is compacted by age, equally on all nodes', async () => {
    await using cluster = await Cluster.start(3, { historyTime: 10_000 });
    const client = cluster.client();
    const { revision } = await cluster.done(client.put('a', '1'));
    for (let i = 0; i < 20; i++) {
      await cluster.clock.advance(500);
      await cluster.done(client.put('a', String(i)));
    }
    expect((await cluster.done(client.get('a', { revision })))?.version, 'after nearly ten seconds').to.equal(1);
    await cluster.clock.advance(2_500);
    const refused = await cluster.fails(client.get('a', { revision }));
    expect(refused).to.include({ code: 'COMPACTED' });
    const oldest = cluster.running.map(({ app }) => app.store.compactRevision);
    expect(new Set(oldest).size).to.equal(1);
    await cluster.clock.advance(20_000);
    const before = commandsOf(await cluster.leader()).length;
    await cluster.clock.advance(100_000);
    expect(commandsOf(await cluster.leader()).length, 'nothing more where nothing changes').to.equal(before);
  });
});
