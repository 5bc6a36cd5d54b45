import { readFileSync } from 'node:fs';
import { KvsClient } from '@lolraft/kvs-client';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Fleet } from '../support/fleet.js';

const KEYS = 150_000;
const PREFIXES = 10;
/** Small enough to stay in memory. */
const VALUE = 'v'.repeat(900);

describe('kvs serve after a delete and a compaction', function () {
  this.timeout(600_000);

  it('returns the memory of small values to the operating system', async function () {
    if (process.platform !== 'linux') this.skip();
    await using fleet = await Fleet.bootstrap(['n1']);
    const endpoints = fleet.addressesOf('n1');
    await using client = new KvsClient({ transport: fleet.transport, endpoints, timeout: 60_000 });
    const status = `/proc/${String(fleet.node('n1').process?.pid)}/status`;
    const resident = (): number => 1024 * Number(/VmRSS:\s+(\d+)/.exec(readFileSync(status, 'utf8'))?.[1]);
    const empty = resident();

    let next = 0;
    const fill = async (): Promise<void> => {
      while (next < KEYS) await client.put(`${next % PREFIXES}/${next++}`, VALUE);
    };
    await Promise.all(Array.from({ length: 256 }, fill));
    expect(resident() - empty).to.be.above(KEYS * VALUE.length);

    for (let prefix = 0; prefix < PREFIXES; prefix++) await client.deleteRange({ prefix: `${prefix}/` });
    await client.compact();
    await until(() => resident() - empty < KEYS * VALUE.length, 'the memory is returned', 300_000);
  });
});
