/** @deprecated Import `@lolraft/cli/serve`. */
export * from '@lolraft/cli/serve';

export {
  /** @deprecated Use `SnapshotCollector`. */
  type SnapshotCollector as Gathering,
  /** @deprecated Use `SnapshotCollectorOptions`. */
  type SnapshotCollectorOptions as GatheringOptions,
  /** @deprecated Use `RawSettings`. */
  type RawSettings as Given,
  /** @deprecated Use `integer`. */
  integer as whole,
} from '@lolraft/cli/serve';
