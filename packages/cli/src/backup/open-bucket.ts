import type { OpenBucket } from '@lolraft/node/internal';

/** The AWS SDK takes longer to load than everything else, so it is imported here. */
export const openBucket: OpenBucket = async (options) => new (await import('@lolraft/snapshot-s3')).S3Archive(options);
