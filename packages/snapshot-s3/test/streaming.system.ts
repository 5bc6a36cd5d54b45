import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import type { S3Client } from '@aws-sdk/client-s3';
import type { Gauged } from '@lolraft/raft-testkit';
import { removeBucket } from './support/fixture.js';
import { newBucket, strictest } from './support/servers.js';

/** Large enough that buffering it all would exceed the memory limit. For a soak: `LOL_SNAPSHOT_MIB=2048`. */
const MEBIBYTES = Number(process.env['LOL_SNAPSHOT_MIB'] ?? 192);
const MAX_STALL_MS = 50;
/** A virtual machine counts its own pauses as CPU time of the thread. A stall of the store is in every run. */
const RUNS = 5;
const child = fileURLToPath(new URL('./children/stream.js', import.meta.url));

const server = strictest();

describe(`a large resource, on ${server.name}`, function () {
  this.timeout(RUNS * (60_000 + MEBIBYTES * 500));
  let fixture: { readonly bucket: string; readonly client: S3Client } | undefined;
  after(async () => {
    if (fixture === undefined) return;
    await removeBucket(fixture.client, fixture.bucket);
    fixture.client.destroy();
  });
  server.hooks();
  before(async () => {
    fixture = await newBucket(server);
  });

  it('is uploaded and downloaded in little memory, without a stall', async () => {
    const args = [child, server.endpoint(), fixture?.bucket ?? '', String(MEBIBYTES)];
    let shortest = Infinity;
    for (let run = 0; run < RUNS && shortest >= MAX_STALL_MS; run++) {
      const { stdout } = await promisify(execFile)(process.execPath, args);
      const { grownBytes, stallMs } = JSON.parse(stdout) as Gauged;
      console.log(
        `      ${MEBIBYTES} MiB: memory grew by ${Math.round(grownBytes / 1e6)} MB, the longest stall was ${stallMs.toFixed(1)} ms`,
      );
      expect(grownBytes).to.be.lessThan(150e6);
      shortest = Math.min(shortest, stallMs);
    }
    expect(shortest).to.be.lessThan(MAX_STALL_MS);
  });
});
