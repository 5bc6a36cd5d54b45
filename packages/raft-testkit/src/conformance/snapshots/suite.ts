import type { SnapshotStore } from '@lolraft/raft-core';

/** A test fixture that holds snapshots: a directory, a bucket or memory. */
export interface SnapshotFixture {
  /** Opens a store on this fixture. Several may be open at once, as for several nodes. They report the same realm. */
  open(): Promise<SnapshotStore>;
  /**
   * Simulates a process crash of an open store: `close` is not called, and data that is not yet durable is lost.
   * Pending operations may or may not take effect. If absent, crashes are not tested.
   */
  crash?(store: SnapshotStore): Promise<void>;
  /** Removes the fixture. Its stores are already closed. */
  destroy(): Promise<void>;
}

/** Gives the suite access to the store under test. */
export interface SnapshotFactory {
  create(): Promise<SnapshotFixture>;
  /** Boundary sizes of the store's buffers, blocks and parts, in bytes. Each is tested, plus and minus one. */
  readonly borders?: readonly number[];
}
