import type { MaybePromise, RaftApp } from '@lolraft/raft-core';

/** A test fixture that holds the files of one replica, such as a directory. */
export interface DurableStateFixture {
  /** Creates an app on the files, as a new process would. Never called while the previous app is open. */
  open(): MaybePromise<RaftApp>;
  /** Closes the app and keeps its files. */
  close(): MaybePromise<void>;
  /** Ends the app instead of `close`, and discards unsynced writes. If absent, power loss is not tested. */
  powerLoss?(): MaybePromise<void>;
  /** Deletes the files of the closed app. If absent, lost files are not tested. */
  loseFiles?(): MaybePromise<void>;
  /** Removes the fixture. The app is already closed. */
  destroy(): MaybePromise<void>;
}

/** Gives the suite access to the app under test. */
export interface DurableStateFactory {
  /** Each case creates several fixtures, which must not share files. */
  create(): MaybePromise<DurableStateFixture>;
  /**
   * Returns command `n`, from 1 to 40, as it stands in the log. Commands should change the state and reach the files.
   * @param app Has applied the earlier commands. Use it for `prepareEntry`.
   */
  command(n: number, app: RaftApp): Uint8Array;
  /**
   * Returns the state as plain values or bytes that are equal on all replicas. Default: the bytes of
   * `comparison.state`, or else of `snapshot`.
   */
  readState?(app: RaftApp): unknown;
}
