import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { type BoltBucket, BoltDatabase } from '../../../src/api/etcd/backup/bolt/database.js';
import type { BoltEntry } from '../../../src/api/etcd/backup/bolt/page-builder.js';
import { type Bucket, BoltReader } from './bolt-reader.js';

/** Reuses one buffer for all keys, which the contract allows. */
function* entriesOf(bucket: Bucket): Generator<BoltEntry> {
  const memory = Buffer.alloc(40_000);
  for (const [key, value] of bucket) {
    memory.write(key, 'latin1');
    yield {
      key: memory.subarray(0, key.length),
      valueLength: value.length,
      writeValue: (target, at) => void target.write(value, at, 'latin1'),
    };
    memory.fill(0xee);
  }
}

async function written(buckets: Readonly<Record<string, Bucket>>): Promise<ReadonlyMap<string, Bucket>> {
  const database = await BoltDatabase.of(
    Object.entries(buckets).map(([name, bucket]): BoltBucket => ({ name, entries: () => entriesOf(bucket) })),
  );
  const pieces: Buffer[] = [];
  for await (const piece of database.chunks()) {
    expect(piece.length).to.be.within(1, 64 * 1024);
    pieces.push(piece);
  }
  const file = Buffer.concat(pieces);
  expect(file.length).to.equal(database.bytes);
  return new BoltReader(file).buckets;
}

const numbered = (count: number, value: string): Bucket =>
  Array.from({ length: count }, (_, i) => [String(i).padStart(8, '0'), value] as const);

describe('a database of bbolt', () => {
  it('has all buckets, also empty ones, and entries of any size', async () => {
    const length = fc.oneof({ weight: 5, arbitrary: fc.nat(60) }, fc.nat(5_000), fc.constantFrom(4_060, 4_061, 70_000));
    const text = fc.tuple(length, fc.integer({ min: 97, max: 122 })).map(([n, c]) => String.fromCharCode(c).repeat(n));
    const key = fc.oneof(
      fc.string({ minLength: 1, maxLength: 30 }),
      fc.nat(3_000).map((n) => 'k'.repeat(n + 1)),
    );
    const latin = key.map((input) => Buffer.from(input).toString('latin1'));
    const bucket = fc
      .dictionary(latin, text, { maxKeys: 300 })
      .map((input): Bucket => Object.entries(input).sort(([a], [b]) => (a < b ? -1 : 1)));
    await fc.assert(
      fc.asyncProperty(fc.record({ a: bucket, b: bucket, c: fc.constant([]) }), async (buckets) => {
        expect(Object.fromEntries(await written(buckets))).to.deep.equal(buckets);
      }),
      { numRuns: 50 },
    );
  });

  it('has at least two children for each branch, however long their keys are', async () => {
    const long = numbered(9, '').map(([key]) => [key.padEnd(9_000, 'x'), 'a value'] as const);
    expect((await written({ long })).get('long')).to.deep.equal(long);
  });

  it('has several levels of branches if there are many entries', async () => {
    const many = numbered(30_000, 'a value');
    expect((await written({ many })).get('many')).to.deep.equal(many);
  });
});
