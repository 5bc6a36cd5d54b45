/** @deprecated Import `@lolraft/app/parts`. */
export * from '@lolraft/app/parts';

export {
  /** @deprecated Use `StallDetectionOptions`. */
  type StallDetectionOptions as AttentionOptions,
  /** @deprecated Use `DeadlineItem`. */
  type DeadlineItem as Dated,
  /** @deprecated Use `DeadlineHeap`. */
  DeadlineHeap as Deadlines,
  /** @deprecated Use `LeadershipGroup`. */
  type LeadershipGroup as LedGroup,
  /** @deprecated Use `LeaseInfo`. */
  type LeaseInfo as LeaseTerms,
  /** @deprecated Use `KeeperDeps`. */
  type KeeperDeps as KeeperSite,
  /** @deprecated Use `NO_FORWARDING`. */
  NO_FORWARDING as NOT_PASSED_ON,
  /** @deprecated Use `TimeSlicer`. */
  TimeSlicer as Slices,
  /** @deprecated Use `WorkBudget`. */
  WorkBudget as Effort,
} from '@lolraft/app/parts';
