import type { InspectedEntry } from '@lolraft/raft-core';
import { cutEntries, StoredEntries } from '@lolraft/raft-core/internal';
import { damage } from '@lolraft/storage-kit/internal';
import type { KeyValue } from '../native/database.js';
import type { GroupRecord } from '../log/group-record.js';
import { parseKey } from '../log/keys.js';

/**
 * Walks one group's stored entries in order, starting at `from`. Includes damaged entries if their blocks are
 * identifiable.
 */
export class LogWalk {
  readonly #record: GroupRecord;
  readonly #from: number;
  readonly #entries: StoredEntries;
  /** Last index and epoch of the previous block. */
  #last: number | undefined;
  #epoch = 0;

  constructor(record: GroupRecord, from: number) {
    this.#record = record;
    this.#from = from;
    this.#entries = new StoredEntries(from);
  }

  *block({ key, value }: KeyValue): Generator<InspectedEntry, void, undefined> {
    const parsed = parseKey(key);
    if (parsed?.kind !== 'block') return;
    const { last, epoch } = parsed;
    const record = this.#record;
    // The block is compacted, and not deleted yet.
    if (last < record.firstIndex) return;
    const entries = cutEntries(value);
    const first = last - entries.length + 1;
    yield* this.#entries.missing(first);
    const hasReappeared =
      (last > record.lastIndex ? epoch !== record.epoch : epoch > record.epoch) ||
      (this.#last !== undefined && (first <= this.#last || epoch < this.#epoch));
    this.#epoch = epoch;
    this.#last = last;
    for (const [i, bytes] of entries.entries()) {
      const entry = this.#entries.judge(first + i, bytes);
      const blockProblem = hasReappeared ? 'it was deleted but has reappeared' : undefined;
      if (entry.index >= this.#from) yield { ...entry, problem: entry.problem ?? blockProblem };
    }
  }

  /** Reports entries missing at the end. @param reach The index that the log must reach. */
  end(reach: number): readonly InspectedEntry[] {
    return this.#entries.missing(reach + 1);
  }

  /** Reports that the database cannot be read any further. */
  unreadable(reason: string): InspectedEntry {
    return this.#entries.unreadable(reason);
  }
}

/** @throws {CorruptionError} if the record is missing. */
export function requireRecord(record: GroupRecord | undefined, group: string): GroupRecord {
  if (record === undefined) throw damage(`the record of group ${group} is missing or damaged`);
  return record;
}
