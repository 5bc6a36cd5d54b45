export { MemorySnapshotBucket, type SnapshotHook, type SnapshotStep } from './memory-bucket.js';
export { MemorySnapshots, type MemorySnapshotsOptions } from './memory-snapshots.js';
