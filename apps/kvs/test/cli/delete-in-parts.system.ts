import { MAX_TXN_KEYS } from '@lolraft/kvs-client';
import { ShardAdmin } from '@lolraft/sharding';
import { until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { kvs, output } from '../support/call.js';
import { ServedCommands } from './support.js';

async function load(keys: readonly string[]): Promise<void> {
  await output(['load'], keys.map((key) => `${JSON.stringify({ key, value: 'v' })}\n`).join(''));
}

describe('kvs del --in-parts', function () {
  this.timeout(300_000);

  it('deletes more keys than one command may, and no others', async () => {
    await using served = await ServedCommands.start();
    const keys = Array.from({ length: MAX_TXN_KEYS + 1 }, (_, i) => `old/${i}`);
    await load(['old', ...keys, 'old0']);
    const refused = await kvs(['del', '--prefix', 'old/']);
    expect(refused.code).to.equal(1);
    expect(refused.err).to.include('--in-parts');
    expect((await kvs(['del', '--prefix', '', '--in-parts'])).code).to.equal(2);
    expect(await served.client.count('all')).to.equal(keys.length + 2);

    expect(await output(['del', '--prefix', 'old/', '--in-parts'])).to.equal(`deleted ${keys.length}\n`);
    expect(await output(['range', 'a'])).to.equal('old\tv\nold0\tv\n');
    expect((await kvs(['del', '--prefix', 'old/', '--in-parts'])).code).to.equal(3);
  });

  it('deletes keys of several shards', async () => {
    await using served = await ServedCommands.start({ shards: 2 });
    await using admin = new ShardAdmin({ transport: new WsClientTransport(), endpoints: [served.address] });
    await until(async () => {
      const { shards, moves } = await admin.map();
      return shards.length === 2 && moves.length === 0;
    }, 'two shards');
    await load(['a', 'w', 'x', 'y', 'z']);
    expect((await kvs(['del', '--all'])).err).to.include('--in-parts');
    expect(await output(['del', '--all', '--in-parts', '--json'])).to.equal('{"deleted":5}\n');
    expect(await served.client.count('all')).to.equal(0);
  });

  it('obeys a guard', async () => {
    await using served = await ServedCommands.start();
    await output(['put', 'a', 'v', '--guard', 'g', '--guard-token', '2']);
    expect((await kvs(['del', '--all', '--in-parts', '--guard', 'g', '--guard-token', '1'])).code).not.to.equal(0);
    expect(await served.client.count('all')).to.equal(1);
  });
});
