import { type AppliedCommand, type ConsensusState, groupId, type SnapshotRecord } from '@lolraft/raft-core';
import { isCheckpoint } from '@lolraft/raft-core/internal';
import type { Ledger } from '../checks/ledger.js';
import type { GroupImage } from '../storage/disk-image.js';
import type { SimDisk } from '../storage/sim-disk.js';

/** Checks rule 25 for one group on one node, across its processes. */
export class ReplicaChecker {
  readonly #ledger: Ledger;
  readonly #node: { readonly id: string; readonly disk: SimDisk };
  /** The indexes of the checkpoints whose sync has completed. */
  readonly #synced = new Set<number>();
  /** Whether a follower has needed compacted entries since the last export. */
  #hasLaggingFollower = false;
  /** Requests of peers and callers. Each justifies one export. */
  exportRequests = 0;

  constructor(ledger: Ledger, node: { readonly id: string; readonly disk: SimDisk }) {
    this.#ledger = ledger;
    this.#node = node;
  }

  fail(what: string): void {
    this.#ledger.violate('durable state', `${this.#node.id} ${what}`);
  }

  get #image(): GroupImage | undefined {
    return this.#node.disk.group(groupId(this.#ledger.group));
  }

  synced(index: number): void {
    this.#synced.add(index);
  }

  /** The disk refuses to compact beyond its record, so checking the record covers the log. */
  stored(record: SnapshotRecord): void {
    if (isCheckpoint(record) && !this.#synced.has(record.index))
      this.fail(`records checkpoint ${record.index}, which the app has not synced`);
  }

  reportedAsRecorded(index: number): void {
    const record = this.#image?.state?.snapshot;
    if (record?.index !== index || !isCheckpoint(record)) this.fail(`reports checkpoint ${index} before it is durable`);
  }

  writesInPlace({ index, term }: AppliedCommand): void {
    if (this.#image?.termAt(index) !== term) this.fail(`writes entry ${index} to its files before its log`);
  }

  observeFollowers({ leadership, log }: Readonly<ConsensusState>): void {
    for (const { nextIndex } of leadership?.peers.values() ?? [])
      if (nextIndex <= log.baseIndex) this.#hasLaggingFollower = true;
  }

  /** The node has called `snapshot`. A diverged replica does so to keep its state for inspection. */
  copiesState(state: Readonly<ConsensusState>, hasCaller: boolean): void {
    if (!isCheckpoint(state.snapshot) || state.divergence !== undefined) return;
    this.observeFollowers(state);
    if (!hasCaller && !this.#hasLaggingFollower && this.exportRequests-- <= 0)
      this.fail('exports a snapshot that nobody needs');
    this.#hasLaggingFollower = false;
  }

  /** All earlier requests have been served. */
  forgetRequests(): void {
    this.#hasLaggingFollower = false;
    this.exportRequests = 0;
  }
}
