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
export { LeaseKeeper, type Expiry, type KeeperDeps, type LeaseInfo } from './leases/lease-keeper.js';
export type { StallDetectionOptions } from './leases/stall-aware-clock.js';
export type { CheckpointDeps, LeaseCheckpoints } from './leases/checkpointer.js';
export type { KeeperOptions } from './leases/keeper-options.js';
export { Leadership, type LeadershipGroup } from './leases/leadership.js';

// For lol's own packages, tools and tests.
/** @internal */
export { PIECE_BYTES } from './item-pieces.js';
/** @internal */
export { LENGTH_BYTES } from './item-splitter.js';
/** @internal */
export { DeadlineHeap, type DeadlineItem } from '@lolraft/raft-core/internal';
/** @internal */
export { DEFAULT_KEEPER_OPTIONS } from './leases/keeper-options.js';
/** @internal */
export { NO_FORWARDING } from './leases/no-forwarding.js';
/** @internal */
export { keyAt, lowerBound } from './tree.js';
