import { readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { KvsClient } from '@lolraft/kvs-client';
import { ShardAdmin } from '@lolraft/sharding';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { kvs, output } from '../../support/call.js';
import { Fleet } from '../support/fleet.js';

const VALUE = 'v'.repeat(16_384);
const PREFIXES = ['0', 'z'];

describe('kvs defrag', function () {
  this.timeout(300_000);

  for (const flags of [[], ['--shards', '2']])
    it(`frees the space of every group, also after another node has failed ${flags.join(' ')}`, async () => {
      await using fleet = await Fleet.bootstrap(['n1'], flags);
      const { address, dataDir } = fleet.node('n1');
      const options = { transport: fleet.transport, endpoints: [address], timeout: 60_000 };
      await using client = new KvsClient(options);
      await using admin = new ShardAdmin(options);
      if (flags.length > 0) await until(async () => (await admin.map()).shards.length === 2, 'the shards exist');
      const storedValues = (): number =>
        readdirSync(dataDir, { recursive: true, encoding: 'utf8' })
          .filter((name) => name.endsWith('.values'))
          .reduce((sum, name) => sum + statSync(path.join(dataDir, name)).size / VALUE.length, 0);
      for (const prefix of PREFIXES) for (let i = 0; i < 30; i++) await client.put(`${prefix}${i % 3}/${i}`, VALUE);
      for (const prefix of PREFIXES) await client.deleteRange({ prefix: `${prefix}0/` });
      await client.compact();

      const { address: stopped } = await fleet.declare('n2', ['n1']);
      const { code, out, err } = await kvs(['defrag', '--endpoints', `${stopped},${address}`, '--timeout', '60000']);
      expect(code).to.equal(1);
      expect(err).to.include(`kvs: ${stopped}: UNAVAILABLE`);
      expect(out.toString().match(/segments went from/g)).to.have.length(flags.length > 0 ? 2 : 1);
      await until(() => storedValues() === 40, 'only the current values are stored');

      await fleet.kill('n1');
      await fleet.start('n1');
      for (const prefix of PREFIXES) expect((await client.get(`${prefix}1/1`))?.value).to.have.length(VALUE.length);
      expect(await output(['defrag', '--json', '--endpoints', address])).to.include('"group":"main","bytesBefore":');
    });
});
