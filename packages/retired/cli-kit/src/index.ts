/** @deprecated Import `@lolraft/cli`. */
export * from '@lolraft/cli';

export {
  /** @deprecated Use `UserFacingError`. */
  type UserFacingError as ToldError,
  /** @deprecated Use `isUserFacing`. */
  isUserFacing as isTold,
  /** @deprecated Use `responseToJson`. */
  responseToJson as plainAnswer,
  /** @deprecated Use `NodeResponse`. */
  type NodeResponse as NodeAnswer,
  /** @deprecated Use `exitOnOutputError`. */
  exitOnOutputError as endWithReader,
  /** @deprecated Use `withWaitReports`. */
  withWaitReports as tellingWaits,
} from '@lolraft/cli';
