import type { Consensus } from '../../consensus/consensus.js';
import type { Input } from '../../consensus/effects.js';
import type { EntryBatch } from '../../model/entry-batch.js';
import type { RaftError } from '../../model/errors.js';
import type { GroupId, NodeId } from '../../model/ids.js';
import type { TransferMessage } from '../../model/messages.js';
import type { SnapshotRecord } from '../../model/state.js';
import type { RaftApp } from '../../ports/app.js';
import type { Clock } from '../../ports/clock.js';
import type { SnapshotOwner, SnapshotStore } from '../../ports/snapshots.js';
import type { Applier } from '../group/applier.js';
import type { StoredDigests } from '../comparison/result-digest.js';
import type { Events, HostEvents } from '../events.js';
import type { LogReads } from '../disk/log-reads.js';

/** The interface between snapshots and replica comparison: see `Comparison`. */
export interface SnapshotComparison {
  /** The error for calls while the replica has diverged. Its snapshots are not served then. */
  readonly refusal: RaftError | undefined;
  blocksSnapshot(isRequested: boolean): boolean;
  readonly mayLoseResults: boolean;
  storeDigests(): StoredDigests;
  installed(index: number, stored: StoredDigests, unappliedIndex?: number): void;
}

/** The dependencies that a group provides to its snapshot components. */
export interface SnapshotDeps {
  readonly group: GroupId;
  readonly owner: SnapshotOwner;
  readonly store: SnapshotStore;
  readonly app: RaftApp;
  readonly clock: Clock;
  readonly consensus: Consensus;
  readonly applier: Applier;
  readonly comparison: SnapshotComparison;
  readonly reads: LogReads;
  readonly events: Events<HostEvents>;
  readonly maxReadBytes: number;
  /** Committed entries from the cache or from storage. */
  entries(from: number, to: number, maxBytes: number): EntryBatch | Promise<EntryBatch>;
  /** See `Trailing.followed`. */
  followed(): number[];
  /** See `RaftStorage.checkSpace`. */
  checkSpace(bytes: number): Promise<void>;
  step(input: Input): void;
  /** Writes the record of a locally taken snapshot, and calls `done` once it is durable. */
  record(snapshot: SnapshotRecord, done: () => void): void;
  /** Removes the entries up to `to` from the storage. No read of them may be in flight. */
  removeEntries(to: number, done: () => void): void;
  /** Everything up to `index` is part of the app's state now, though it was not applied here. */
  installed(index: number): void;
  send(to: NodeId, message: TransferMessage): void;
  /** Wakes the group, because deadlines may have changed. */
  wake(): void;
  stop(error: RaftError): void;
}
