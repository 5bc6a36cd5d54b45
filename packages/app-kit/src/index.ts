export { ByteReader } from './byte-reader.js';
export { itemPieces, PIECE_BYTES } from './item-pieces.js';
export { ItemSplitter, LENGTH_BYTES } from './item-splitter.js';
export type { StallDetectionOptions } from './leases/stall-aware-clock.js';
export { type DeadlineItem, DeadlineHeap } from '@lolraft/raft-core/internal';
export type { CheckpointDeps, LeaseCheckpoints } from './leases/checkpointer.js';
export { DEFAULT_KEEPER_OPTIONS, type KeeperOptions } from './leases/keeper-options.js';
export { Leadership, type LeadershipGroup } from './leases/leadership.js';
export { type Expiry, type KeeperDeps, LeaseKeeper, type LeaseInfo } from './leases/lease-keeper.js';
export { NO_FORWARDING } from './leases/no-forwarding.js';
export { TimeSlicer } from './time-slicer.js';
export { complete, WorkBudget, ended, type Stepwise } from './stepwise.js';
export { keyAt, lowerBound, newTree, rank, type Tree } from './tree.js';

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
