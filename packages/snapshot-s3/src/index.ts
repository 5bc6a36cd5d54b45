// A snapshot store in an S3 bucket.
export { S3Snapshots } from './s3-snapshots.js';
export type { S3SnapshotsOptions } from './options.js';
