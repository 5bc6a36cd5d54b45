import { getKey, KvsClient, putKey, QuotaExceededError } from '@lolraft/kvs-client';
import { encodeQuery } from '@lolraft/kvs-client/internal';
import { groupId } from '@lolraft/raft-core';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { SingleNode } from './support/serve.js';

const GROUP = groupId('main');

describe('a node under memory pressure', function () {
  this.timeout(300_000);

  it('delays responses until there is capacity, and so rejects none', async () => {
    await using node = await SingleNode.create();
    await node.start();
    await using client = new KvsClient({ transport: new WsClientTransport(), endpoints: [node.address] });
    await client.put('large', new Uint8Array(1_500_000), { timeout: 60_000 });
    const connection = await new WsClientTransport().connect(node.address);
    const payload = encodeQuery(getKey('large'));
    // Together, the responses exceed what a connection may buffer for its client.
    const responses = await Promise.all(
      Array.from({ length: 60 }, () =>
        connection.call(
          { type: 'query', group: GROUP, level: { type: 'linearizable' }, payload },
          { timeout: 100_000 },
        ),
      ),
    );
    await connection.close();
    for (const response of responses) expect(response.type === 'query' && response.value.length).to.be.above(1_500_000);
  });

  it('rejects puts at its quota, and accepts them again after deletes and compaction', async () => {
    process.env['KVS_QUOTA_BYTES'] = '500000';
    try {
      await using node = await SingleNode.create();
      await node.start();
      await using client = new KvsClient({ transport: new WsClientTransport(), endpoints: [node.address] });
      const fill = async (): Promise<void> => {
        for (let i = 0; ; i++)
          await client.txn(
            [],
            Array.from({ length: 100 }, (_, j) => putKey(`k/${i}/${j}`, 'v')),
          );
      };
      const refusal: unknown = await fill().catch((error: unknown) => error);
      expect(refusal).to.be.instanceOf(QuotaExceededError);
      expect(await client.count('all')).to.be.above(0);
      const { revision } = await client.deleteRange('all');
      // In so small a store, the history may be compacted already.
      const { compactRevision } = await client.stats();
      if (compactRevision < revision) await client.compact(revision);
      await client.put('after', '1');
      // What is in the log is applied, however full the state was.
      await node.stop();
      await node.start();
      expect(await client.count('all')).to.equal(1);
    } finally {
      delete process.env['KVS_QUOTA_BYTES'];
    }
  });
});
