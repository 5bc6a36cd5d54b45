// A snapshot store and an archive in an S3 bucket.
export { S3Archive, type S3ArchiveOptions } from './s3-archive.js';
export { S3Snapshots } from './s3-snapshots.js';
export type { S3SnapshotsOptions } from './options.js';
