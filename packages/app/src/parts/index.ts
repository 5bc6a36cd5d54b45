// A sorted map with constant-time copies.
export { newTree, rank, type Tree } from './tree.js';

// Writes and reads a snapshot in chunks.
export { itemPieces } from './item-pieces.js';
export { ItemSplitter } from './item-splitter.js';
export { ByteReader } from './byte-reader.js';

// Long work that yields to the event loop.
export { TimeSlicer } from './time-slicer.js';
export { complete, WorkBudget, ended, type Stepwise } from './stepwise.js';

// Lease expiry on the leader.
export {
  LeaseKeeper,
  type AttachedLeases,
  type Expiry,
  type KeeperDeps,
  type LeaseInfo,
} from './leases/lease-keeper.js';
export type { StallDetectionOptions } from './leases/stall-aware-clock.js';
export type { CheckpointDeps, LeaseCheckpoints } from './leases/checkpointer.js';
export type { KeeperOptions } from './leases/keeper-options.js';
export { Leadership, type LeadershipGroup } from './leases/leadership.js';
