import type { RaftStorage } from '@lolraft/raft-core';

/** A test fixture that holds one store: a directory or memory. */
export interface StorageFixture {
  /** Opens the store. The first call formats it. Never called while the store is open. */
  open(): Promise<RaftStorage>;
  /**
   * Simulates a process crash of the open store: `close` is not called, and unsynced data is lost. The next `open`
   * recovers what is left. If absent, crashes are not tested.
   */
  crash?(): Promise<void>;
  /** Removes the fixture. The store is already closed. */
  destroy(): Promise<void>;
}

/** Gives the suite access to the storage under test. */
export interface StorageFactory {
  create(): Promise<StorageFixture>;
}
