import { randomBytes } from 'node:crypto';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { S3Bucket } from '../src/bucket.js';
import { settingsOf } from '../src/options.js';
import { partSize, S3Writer } from '../src/s3-writer.js';

describe('an object of more than 10,000 times partBytes', () => {
  const settings = settingsOf({ bucket: 'b', client: {} });

  it('is uploaded in parts that grow', async () => {
    const parts: Buffer[] = [];
    // No server takes parts of one byte.
    const bucket: Partial<S3Bucket> = {
      settings: { ...settings, partBytes: 1 },
      location: (key) => key,
      begin: async (key) => ({ key, id: 'upload' }),
      uploadPart: async (_, number, { bytes }) => {
        parts[number - 1] = Buffer.from(bytes);
        return { PartNumber: number };
      },
      complete: async () => undefined,
      head: async () => ({ size: Buffer.concat(parts).length, etag: undefined, writer: undefined }),
    };
    const deps = { bucket: bucket as S3Bucket, key: 'k', tag: new Uint8Array(), signal: undefined };
    const writer = new S3Writer({ ...deps, check: () => undefined, ended: () => undefined });
    const bytes = randomBytes(100_000);
    await writer.write(bytes);
    await writer.commit();
    expect(parts.length).to.be.at.most(10_000);
    expect(Buffer.concat(parts).equals(bytes)).to.equal(true);
  }).timeout(60_000);

  it('can have the documented size', () => {
    const sizes = Array.from({ length: 10_000 }, (_, count) => partSize(count, settings.partBytes));
    expect(Math.floor(sizes.reduce((a, b) => a + b) / 2 ** 30)).to.equal(567);
  });
});
