import { createHash } from 'node:crypto';
import { CorruptionError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { bucketsWith, databaseOf, type Entries, openBytes } from './bolt-files.js';

const PAGE = 4096;
const MANY: Entries = Array.from({ length: 20_000 }, (_, i) => [String(i).padStart(40, '0'), `value ${i}`]);
const SOME = MANY.slice(0, 500);

async function read(bytes: Buffer, bucket = 'a', onRead?: (length: number) => void): Promise<Entries> {
  const entries: [string, string][] = [];
  const file = await openBytes(bytes, onRead);
  await file?.forEach(bucket, (key, value) => entries.push([key.toString(), value.toString()]));
  return entries;
}

async function expectDamage(bytes: Buffer, text: string): Promise<void> {
  const error: unknown = await read(bytes).catch((thrown: unknown) => thrown);
  expect(error).to.be.instanceOf(CorruptionError).and.have.property('message').that.includes(text);
}

/** A leaf page with one entry. */
function leaf(id: number, key: string, value: Buffer, flags = 0): Buffer {
  const head = Buffer.alloc(32);
  for (const [i, word] of [id, 0, 0x1_0002, 0, flags, 16, key.length, value.length].entries())
    head.writeUInt32LE(word, 4 * i);
  return Buffer.concat([head, Buffer.from(key), value]);
}

/** A file that our writer cannot make: each meta page points to an inline bucket `a` with its transaction id. */
function handMade(pageBytes: number, transactions: readonly [number, number]): Buffer {
  const file = Buffer.alloc(4 * pageBytes);
  for (const [id, transaction] of transactions.entries()) {
    const meta = file.subarray(id * pageBytes + 16);
    for (const [i, word] of [0xed0cdaed, 2, pageBytes, 0, 2 + id, 0, 0, 0, 0, 0, 4, 0, transaction].entries())
      meta.writeUInt32LE(word, 4 * i);
    let hash = 0xcbf29ce484222325n;
    for (const byte of meta.subarray(0, 56)) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
    meta.writeBigUInt64LE(hash, 56);
    const inline = Buffer.concat([Buffer.alloc(16), leaf(0, 'of', Buffer.from(String(transaction)))]);
    leaf(2 + id, 'a', inline, 1).copy(file, (2 + id) * pageBytes);
  }
  return file;
}

describe('the reader of bbolt', () => {
  it('reads deep trees page by page, overflow pages, and empty buckets', async () => {
    const large: Entries = [['large', 'x'.repeat(70_000)]];
    const bytes = await databaseOf(bucketsWith({ a: MANY, b: large, c: [] }));
    let longestRead = 0;
    expect(await read(bytes, 'a', (length) => (longestRead = Math.max(longestRead, length)))).to.deep.equal(MANY);
    expect(longestRead).to.equal(PAGE);
    expect(await read(bytes, 'b')).to.deep.equal(large);
    expect(await read(bytes, 'c')).to.deep.equal([]);
  });

  for (const pageBytes of [1024, 16_384, 65_536])
    it(`takes the later meta page, and refuses an invalid one, with pages of ${pageBytes} bytes`, async () => {
      expect(await read(handMade(pageBytes, [8, 7]))).to.deep.equal([['of', '8']]);
      expect(await read(handMade(pageBytes, [8, 9]))).to.deep.equal([['of', '9']]);
      for (const at of [0, pageBytes])
        await expectDamage(handMade(pageBytes, [8, 7]).fill(0, at, at + 100), 'meta pages is invalid');
    });

  it('verifies the checksum of a snapshot', async () => {
    const database = await databaseOf(bucketsWith({ a: SOME }));
    const snapshot = Buffer.concat([database, createHash('sha256').update(database).digest()]);
    expect(await read(snapshot)).to.deep.equal(SOME);
    snapshot.write('V', snapshot.indexOf('value 7'));
    await expectDamage(snapshot, 'fails its checksum');
    for (const size of [50, PAGE, database.length - PAGE, snapshot.length - 1])
      await expectDamage(snapshot.subarray(0, size), size === 50 ? 'no valid meta page' : 'cut short');
  });

  it('refuses a tree with a cycle', async () => {
    const bytes = await databaseOf(bucketsWith({ a: SOME }));
    let branch = 3;
    while (bytes.readUInt16LE(branch * PAGE + 8) !== 1) branch++;
    bytes.writeUInt32LE(branch, branch * PAGE + 24);
    await expectDamage(bytes, 'is used twice');
  });

  it('does not take other files for a database', async () => {
    for (const size of [0, 10, 100_000]) expect(await openBytes(Buffer.alloc(size, 1))).to.equal(undefined);
  });
});
