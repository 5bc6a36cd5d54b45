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

// Former names.
export type {
  /** @deprecated Use `StallDetectionOptions`. */
  StallDetectionOptions as AttentionOptions,
} from './leases/stall-aware-clock.js';
export {
  /** @deprecated Use `DeadlineItem`. */
  type DeadlineItem as Dated,
  /** @deprecated Use `DeadlineHeap`. */
  DeadlineHeap as Deadlines,
} from '@lolraft/raft-core/internal';
export type {
  /** @deprecated Use `LeadershipGroup`. */
  LeadershipGroup as LedGroup,
} from './leases/leadership.js';
export type {
  /** @deprecated Use `LeaseInfo`. */
  LeaseInfo as LeaseTerms,
  /** @deprecated Use `KeeperDeps`. */
  KeeperDeps as KeeperSite,
} from './leases/lease-keeper.js';
export {
  /** @deprecated Use `NO_FORWARDING`. */
  NO_FORWARDING as NOT_PASSED_ON,
} from './leases/no-forwarding.js';
export {
  /** @deprecated Use `TimeSlicer`. */
  TimeSlicer as Slices,
} from './time-slicer.js';
export {
  /** @deprecated Use `WorkBudget`. */
  WorkBudget as Effort,
} from './stepwise.js';
