import type { Archive } from '@lolraft/raft-core';
import type { S3Bucket } from './bucket.js';

export type AbandonedUploads = Parameters<NonNullable<Archive['abortUploads']>>[0];

/** If the server does not say when an upload got its last part, the upload must be older by these milliseconds. */
const UNKNOWN_ACTIVITY_MARGIN = 86_400_000;

/** See `Archive.abortUploads`. An upload without a date stays. */
export async function abortOldUploads(
  bucket: S3Bucket,
  { matches, begunBefore, idleSince }: AbandonedUploads,
  signal: AbortSignal | undefined,
): Promise<void> {
  const { prefix } = bucket.settings;
  for await (const upload of bucket.uploads(prefix, { signal })) {
    const { key, begunAt = Infinity } = upload;
    if (begunAt >= begunBefore || !matches(key.slice(prefix.length))) continue;
    const lastPartAt = await bucket.lastPartAt(upload, { signal });
    const activeAt = lastPartAt ?? begunAt + UNKNOWN_ACTIVITY_MARGIN;
    if (activeAt < idleSince) await bucket.abortUpload(upload, { signal });
  }
}
