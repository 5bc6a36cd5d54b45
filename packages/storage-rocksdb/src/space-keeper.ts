import { ClosedError, StorageFullError } from '@lolraft/raft-core';
import type { RocksSpaceGuard } from './files/space.js';
import type { GroupLog, WritePlan } from './log/group-log.js';
import { blockKey } from './log/keys.js';
import type { Database, Operation } from './native/database.js';

/** How many compacted blocks each write deletes: normally, and if space is low. */
const GARBAGE_PER_WRITE = 1024;
const GARBAGE_PER_SHORT_WRITE = 65_536;

/** Rejects entries once free space is down to the reserve, and reclaims the space of compacted entries. */
export class SpaceKeeper {
  readonly #database: Database;
  readonly #guard: RocksSpaceGuard;
  readonly #onFailure: (error: unknown) => void;
  /** Groups with entries that were compacted since space was last reclaimed. */
  readonly #compacted = new Set<GroupLog>();
  #reclaiming = false;
  #isStopped = false;

  constructor(database: Database, guard: RocksSpaceGuard, onFailure: (error: unknown) => void) {
    this.#database = database;
    this.#guard = guard;
    this.#onFailure = onFailure;
  }

  /**
   * Returns undefined if there is known to be space, and otherwise a promise. Only entries and new groups need space.
   * @throws {StorageFullError}
   */
  admit(plans: readonly WritePlan[], reserveShare = 0): Promise<void> | undefined {
    let bytes = 0;
    for (const plan of plans) bytes += plan.appendedBytes;
    if (bytes === 0 && !plans.some(({ isNew }) => isNew)) return undefined;
    return this.#guard.admit(bytes, reserveShare)?.catch((error: unknown) => this.#refused(error));
  }

  /** See `RaftStorage.checkSpace`. */
  check(bytes: number): Promise<void> {
    return this.#guard.check(bytes).catch((error: unknown) => this.#refused(error));
  }

  #refused(error: unknown): never {
    if (error instanceof StorageFullError) this.#reclaim();
    throw error;
  }

  /** Deletions of compacted blocks, to go with a write of the same groups. */
  deletions(plans: readonly WritePlan[]): Operation[] {
    const operations: Operation[] = [];
    const limit = this.#guard.isShort ? GARBAGE_PER_SHORT_WRITE : GARBAGE_PER_WRITE;
    for (const { log, dropped } of plans) {
      if (dropped > 0) this.#compacted.add(log);
      for (const key of log.garbage.take(log.prefix, limit - operations.length)) operations.push({ type: 'del', key });
    }
    return operations;
  }

  /** Begins no further compaction. */
  stop(): void {
    this.#isStopped = true;
  }

  /**
   * Makes RocksDB reclaim the space of deleted blocks. On its own it does that only during writes, which are now
   * rejected.
   */
  #reclaim(): void {
    if (this.#reclaiming || this.#compacted.size === 0) return;
    this.#reclaiming = true;
    const logs = [...this.#compacted];
    this.#compacted.clear();
    this.#compact(logs)
      .catch((error: unknown) => {
        if (!(error instanceof ClosedError)) this.#onFailure(error);
      })
      .finally(() => {
        this.#reclaiming = false;
      });
  }

  async #compact(logs: readonly GroupLog[]): Promise<void> {
    for (const { prefix, state } of logs) {
      if (this.#isStopped) return;
      await this.#database.compact(blockKey(prefix, 0, 0), blockKey(prefix, state?.firstIndex ?? 0, 0));
    }
  }
}
