import type { Effect } from '../../consensus/effects.js';
import type { EntryBatch } from '../../model/entry-batch.js';
import { invariant } from '../../model/errors.js';
import type { GroupId } from '../../model/ids.js';
import type { HardState, SnapshotRecord } from '../../model/state.js';
import type { GroupWrite } from '../../ports/storage.js';

type WriteEffect = Extract<Effect, { type: 'write' }>;

/** Entry bytes after which a write is full, so that a busy group does not delay the votes and writes of the others. */
const SHARE_BYTES = 4 * 1024 * 1024;

/**
 * Writes that free disk space: the record of a local snapshot, and the removal of the entries it covers. They are
 * independent of other writes, so they may overtake entries that wait for space.
 */
export interface Housekeeping {
  readonly record?: { readonly snapshot: SnapshotRecord; readonly done: () => void };
  readonly compactTo?: number;
  /** Called when `compactTo` is durable, unless a later one has replaced it. */
  readonly compacted?: () => void;
}

/**
 * One group's queued writes, merged into one: the newest hard state, and the net change to the log. The merged write
 * has the same result as its parts in order.
 */
export class PendingWrite {
  readonly group: GroupId;
  #hardState: { readonly write: number; readonly state: HardState } | undefined;
  #truncateFrom: number | undefined;
  #entries: EntryBatch[] = [];
  #replacement: SnapshotRecord | undefined;
  #housekeeping: Housekeeping = {};
  #notes: Uint8Array | undefined;
  #last = 0;
  /** The size of all entries added, including any that were truncated since. */
  #addedBytes = 0;

  constructor(group: GroupId) {
    this.group = group;
  }

  /** The number of the newest merged write. 0 if there is only housekeeping. */
  get last(): number {
    return this.#last;
  }

  /** The number of entries and bytes that this write adds to the log. */
  get size(): { readonly entries: number; readonly bytes: number } {
    let entries = 0;
    let bytes = 0;
    for (const batch of this.#entries) {
      entries += batch.count;
      bytes += batch.byteLength;
    }
    return { entries, bytes };
  }

  /** Whether more writes may be merged. False after a snapshot that replaces the log, which later writes depend on. */
  get open(): boolean {
    return this.#replacement === undefined;
  }

  /** Whether the group's share of one disk write is used up. */
  get isFull(): boolean {
    return this.#addedBytes >= SHARE_BYTES;
  }

  add(effect: WriteEffect): void {
    invariant(this.open && effect.write > this.#last, () => `write ${effect.write} after ${this.#last}`);
    this.#last = effect.write;
    if (effect.hardState !== undefined) this.#hardState = { write: effect.write, state: effect.hardState };
    if (effect.truncateFrom !== undefined) this.#truncate(effect.truncateFrom);
    if (effect.entries !== undefined) {
      this.#entries.push(effect.entries);
      this.#addedBytes += effect.entries.byteLength;
    }
    if (effect.snapshot !== undefined) this.#replace(effect.snapshot);
    this.#notes = effect.notes ?? this.#notes;
  }

  /** Merges a later write into this one, as if its parts had been added here. */
  absorb(next: PendingWrite): void {
    const { record } = next.#housekeeping;
    invariant(
      this.open && (record === undefined || this.#housekeeping.record === undefined),
      'the writes cannot be merged',
    );
    this.#last = Math.max(this.#last, next.#last);
    this.#hardState = next.#hardState ?? this.#hardState;
    this.#notes = next.#notes ?? this.#notes;
    if (next.#truncateFrom !== undefined) this.#truncate(next.#truncateFrom);
    this.#entries.push(...next.#entries);
    if (next.#replacement !== undefined) this.#replace(next.#replacement);
    this.addHousekeeping(next.#housekeeping);
  }

  /**
   * Drops the pending entries if the snapshot covers them all. The snapshot frees space, so it must not wait for
   * entries that may not fit on the disk.
   */
  #replace(snapshot: SnapshotRecord): void {
    this.#replacement = snapshot;
    const last = this.#entries[this.#entries.length - 1];
    if (last !== undefined && last.lastIndex <= snapshot.index) this.#entries = [];
  }

  addHousekeeping(housekeeping: Housekeeping): void {
    this.#housekeeping = { ...this.#housekeeping, ...housekeeping };
  }

  #truncate(from: number): void {
    const first = this.#entries[0];
    // If only unwritten entries are cut, the storage has nothing to truncate.
    if (first === undefined || from < first.firstIndex)
      this.#truncateFrom = Math.min(this.#truncateFrom ?? Infinity, from);
    const kept: EntryBatch[] = [];
    for (const batch of this.#entries) {
      if (batch.firstIndex >= from) break;
      kept.push(batch.lastIndex < from ? batch : batch.slice(batch.firstIndex, from - 1));
    }
    this.#entries = kept;
  }

  /** Moves the housekeeping into a separate write. Undefined if there is none. */
  splitHousekeeping(): PendingWrite | undefined {
    const { record, compactTo } = this.#housekeeping;
    if (record === undefined && compactTo === undefined) return undefined;
    const split = new PendingWrite(this.group);
    split.addHousekeeping(this.#housekeeping);
    this.#housekeeping = {};
    return split;
  }

  /** The newest hard state, and the number of the write that it came with. */
  get hardState(): { readonly write: number; readonly state: HardState } | undefined {
    return this.#hardState;
  }

  /** The hard state of write `upTo`, or of a later one, is durable already: an older one must not replace it. */
  hardStateWritten(upTo: number): void {
    if (this.#hardState !== undefined && this.#hardState.write <= upTo) this.#hardState = undefined;
  }

  /** Only entries can be refused for lack of space. */
  get needsSpace(): boolean {
    return this.#entries.length > 0;
  }

  /** Whether there is nothing to store. The write number may still have to be confirmed, after earlier ones. */
  get hasNoData(): boolean {
    return (
      this.#hardState === undefined &&
      this.#notes === undefined &&
      this.#truncateFrom === undefined &&
      this.#entries.length === 0 &&
      this.#replacement === undefined &&
      this.#housekeeping.record === undefined &&
      this.#housekeeping.compactTo === undefined
    );
  }

  /** Whether there is nothing to store and nothing to confirm. */
  get isEmpty(): boolean {
    return this.#last === 0 && this.#housekeeping.record === undefined && this.#housekeeping.compactTo === undefined;
  }

  /** Empties the write because its group has stopped, so that it is neither retried nor confirmed. */
  abandon(): void {
    this.#last = 0;
    this.#hardState = undefined;
    this.#notes = undefined;
    this.#truncateFrom = undefined;
    this.#entries = [];
    this.#replacement = undefined;
    this.#housekeeping = {};
  }

  /** Called when the write is durable. */
  done(): void {
    this.#housekeeping.record?.done();
    this.#housekeeping.compacted?.();
  }

  toGroupWrite(): GroupWrite {
    const snapshot = this.#replacement ?? this.#housekeeping.record?.snapshot;
    const compactTo = this.#replacement?.index ?? this.#housekeeping.compactTo;
    const write: { -readonly [Part in keyof GroupWrite]: GroupWrite[Part] } = { group: this.group };
    if (this.#hardState !== undefined) write.hardState = this.#hardState.state;
    if (this.#truncateFrom !== undefined) write.truncateFrom = this.#truncateFrom;
    if (this.#entries.length > 0) write.entries = this.#entries;
    if (snapshot !== undefined) write.snapshot = snapshot;
    if (compactTo !== undefined) write.compactTo = compactTo;
    if (this.#notes !== undefined) write.notes = this.#notes;
    return write;
  }
}
