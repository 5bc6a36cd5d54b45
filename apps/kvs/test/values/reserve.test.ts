import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { mock } from 'node:test';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { put } from '../support/requests.js';
import { Replica } from './support.js';

describe('the reserve of segments', () => {
  afterEach(() => {
    mock.restoreAll();
    syncBuiltinESMExports();
  });

  it('is 128 MiB, also where blocks are smaller than the size of a transfer', async () => {
    using replica = await Replica.start();
    Object.assign(replica.options, { minFreeBytes: undefined });
    const disk = { bavail: 128 * 256 - 1, frsize: 4096, bsize: 2 ** 20 };
    mock.method(fs, 'statfsSync', () => disk);
    syncBuiltinESMExports();
    replica.apply(put('a', 'x'.repeat(100_000)));
    await replica.checkpoint();
    expect(replica.diskBytes).to.equal(0);
    disk.bavail++;
    replica.apply(put('b', 'x'.repeat(100_000)));
    await replica.checkpoint();
    expect(replica.diskBytes).to.be.at.least(100_000);
  });
});
