import type { OpenBucket } from '@lolraft/node/internal';
import type { SnapshotStore } from '@lolraft/raft-core';
import { FsSnapshots } from '@lolraft/snapshot-fs';
import type { Settings } from '../settings/settings.js';
import { parseSnapshotLocation } from '../settings/snapshot-location.js';

/** Returns undefined for `none`: no snapshots are taken, and the log is never compacted. */
export async function openSnapshots(settings: Settings): Promise<SnapshotStore | undefined> {
  const location = parseSnapshotLocation(settings.snapshots);
  switch (location.type) {
    case 'none':
      return undefined;
    case 'dir':
      return new FsSnapshots(location.path);
    case 's3': {
      // Imported lazily: the AWS SDK takes longer to load than everything else.
      const { S3Snapshots } = await import('@lolraft/snapshot-s3');
      // Credentials come from the SDK's default chain: the environment, the shared files, or the machine's role.
      return new S3Snapshots({ bucket: location.bucket, prefix: location.prefix, client: s3Client(settings) });
    }
  }
}

/** The configuration of the SDK's client. */
export function s3Client({ s3Endpoint, s3Region, s3PathStyle }: Settings): Parameters<OpenBucket>[0]['client'] {
  return {
    ...(s3Endpoint === undefined ? undefined : { endpoint: s3Endpoint }),
    ...(s3Region === undefined ? undefined : { region: s3Region }),
    ...(s3PathStyle && { forcePathStyle: true }),
  };
}
