import { bucketOf, parseLocation } from '@lolraft/node/internal';
import type { SnapshotStore } from '@lolraft/raft-core';

/** The store at a URL like that of an archive; undefined if `text` names no bucket. @throws {InvalidArgumentError} */
export async function bucketSnapshots(text: string | undefined): Promise<SnapshotStore | undefined> {
  const location = text?.startsWith('s3://') === true ? parseLocation(text, 'the snapshots') : undefined;
  if (location?.type !== 's3') return undefined;
  const { S3Snapshots } = await import('@lolraft/snapshot-s3');
  return new S3Snapshots(bucketOf(location));
}
