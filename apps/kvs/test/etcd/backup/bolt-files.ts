import { BoltFile } from '../../../src/api/etcd/backup/bolt/bolt-file.js';
import { type BoltBucket, BoltDatabase } from '../../../src/api/etcd/backup/bolt/database.js';

export type Entries = readonly (readonly [key: Uint8Array | string, value: Uint8Array | string])[];

/** Buckets for the writer, with names and keys in order. */
export function bucketsWith(buckets: Readonly<Record<string, Entries>>): BoltBucket[] {
  return Object.entries(buckets)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, entries]) => ({
      name,
      entries: () =>
        entries
          .map(([key, value]) => [Buffer.from(key), Buffer.from(value)] as const)
          .sort(([a], [b]) => a.compare(b))
          .map(([key, value]) => ({ key, valueLength: value.length, writeValue: (to, at) => to.set(value, at) })),
    }));
}

export async function databaseOf(buckets: readonly BoltBucket[]): Promise<Buffer> {
  const pieces: Buffer[] = [];
  for await (const piece of (await BoltDatabase.of(buckets)).chunks()) pieces.push(piece);
  return Buffer.concat(pieces);
}

export function openBytes(bytes: Buffer, onRead?: (length: number) => void): Promise<BoltFile | undefined> {
  return BoltFile.open({
    size: bytes.length,
    async read(at, length) {
      onRead?.(length);
      return bytes.subarray(at, at + length);
    },
  });
}
