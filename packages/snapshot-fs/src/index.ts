export { FsSnapshots, type FsSnapshotsOptions } from './fs-snapshots.js';
export { FsArchive } from './fs-archive.js';
