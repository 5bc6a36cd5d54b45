import {
  checkTermOrder,
  CorruptionError,
  type GroupId,
  type GroupWrite,
  type HardState,
  InvalidArgumentError,
  planGroupWrite,
  type SnapshotRecord,
  type StoredGroup,
} from '@lolraft/raft-core';
import { copyBytes, decodeSnapshotRecord, encodeSnapshotRecord, invariant } from '@lolraft/raft-core/internal';
import { BlockIndex, type Extent } from './block-index.js';
import { packRuns } from './entry-runs.js';
import type { GroupChange } from './group-change.js';
import { InternCache } from './intern-cache.js';
import type { SegmentUsage } from './segment-usage.js';
import { Terms } from './terms.js';

/** A change, and the bytes of its entries, which follow it in the log. */
export interface StoredChange {
  readonly change: GroupChange;
  readonly bytes: readonly Uint8Array[];
}

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

const NO_BYTES: readonly Uint8Array[] = [];
const NO_SNAPSHOT = new Uint8Array(0);

const RECORDS = new InternCache(decodeSnapshotRecord);
const NOTES = new InternCache(() => undefined);

/**
 * The in-memory state of one group, and the locations of its entries. Only `apply` changes it, with exactly the
 * changes that the log holds, so replay produces the same state.
 */
export class GroupLog {
  readonly group: GroupId;
  readonly blocks: BlockIndex;
  readonly #terms = new Terms();
  #state: Mutable<StoredGroup> | undefined;
  #snapshotBytes: Uint8Array = NO_SNAPSHOT;

  constructor(group: GroupId, usage: SegmentUsage) {
    this.group = group;
    this.blocks = new BlockIndex(usage);
  }

  /** The group's state, or undefined until its first change is applied. Callers only read it; `apply` mutates it. */
  get state(): StoredGroup | undefined {
    return this.#state;
  }

  /**
   * Converts a write to changes, without applying them.
   * @param commitIndex The highest known commit index.
   * @throws {InvalidArgumentError} if the write is inconsistent with the group's state.
   */
  plan(write: GroupWrite, commitIndex: number): StoredChange[] {
    const state = this.#state;
    const next = planGroupWrite(state, write);
    const { truncateFrom, entries = [], notes } = write;
    checkTermOrder(state === undefined ? next.snapshot.term : this.#termBefore(truncateFrom), write);
    const snapshot = write.snapshot === undefined ? undefined : encodeSnapshot(write);
    const changes: { change: Mutable<GroupChange>; bytes: readonly Uint8Array[] }[] = packRuns(
      entries.filter(({ count }) => count > 0),
    ).map(({ run, bytes }) => ({ change: { group: this.group, entries: run }, bytes }));
    // Fields that take effect before the entries go in the first change, and the others in the last.
    const first = changes[0] ?? { change: { group: this.group }, bytes: NO_BYTES };
    if (changes.length === 0) changes.push(first);
    const last = changes.at(-1) ?? first;
    if (state === undefined) {
      changes.unshift({ change: this.#initialChange(next, snapshot), bytes: NO_BYTES });
    } else {
      if (!isSameHardState(state.hardState, next.hardState)) first.change.hardState = next.hardState;
      if (truncateFrom !== undefined && truncateFrom <= state.lastIndex) first.change.cut = truncateFrom - 1;
      if (snapshot !== undefined) last.change.snapshot = snapshot;
      if (next.firstIndex !== state.firstIndex) last.change.firstIndex = next.firstIndex;
    }
    if (notes !== undefined) last.change.notes = notes;
    const committed = Math.min(commitIndex, next.lastIndex);
    if (committed > (state?.commitIndex ?? 0)) last.change.commitIndex = committed;
    return changes.filter(({ change }) => Object.keys(change).length > 1);
  }

  /** @param extent The location of the record that holds the change. */
  apply(change: GroupChange, extent: Extent): void {
    const { snapshot, bounds, hardState, cut, entries, firstIndex, notes, commitIndex } = change;
    const record = snapshot === undefined ? undefined : RECORDS.intern(snapshot);
    if (record !== undefined) this.#snapshotBytes = record.bytes;
    if (bounds !== undefined) {
      invariant(hardState !== undefined && record !== undefined, `group ${this.group} begins with a partial state`);
      const { firstIndex, lastIndex } = bounds;
      this.#state = { group: this.group, hardState, snapshot: record.value, firstIndex, lastIndex };
      this.#terms.reset(bounds.terms);
    }
    const state = this.#state;
    invariant(state !== undefined, `group ${this.group} is not there`);
    if (hardState !== undefined) state.hardState = { ...hardState };
    if (cut !== undefined) {
      state.lastIndex = cut;
      this.blocks.cut(cut);
      this.#terms.truncateAfter(cut);
    }
    if (entries !== undefined) {
      const { firstIndex: first, lastIndex: last, byteLength, terms, isMoved } = entries;
      if (isMoved) {
        this.blocks.move(first, last, byteLength, extent);
      } else {
        invariant(first === state.lastIndex + 1, `group ${this.group}: entry ${first} after ${state.lastIndex}`);
        this.blocks.append(first, last, byteLength, extent);
        this.#terms.append(terms);
        state.lastIndex = last;
      }
    }
    if (record !== undefined) state.snapshot = record.value;
    if (firstIndex !== undefined) {
      state.firstIndex = firstIndex;
      // Compaction past the last entry restarts the log after the snapshot.
      state.lastIndex = Math.max(state.lastIndex, firstIndex - 1);
      this.blocks.dropBefore(firstIndex);
      this.#terms.dropBefore(firstIndex);
    }
    if (notes !== undefined) state.notes = NOTES.intern(notes).bytes;
    if (commitIndex !== undefined) state.commitIndex = commitIndex;
  }

  /** The group's full state, without entry locations. Each segment starts with the state of every group. */
  describe(): GroupChange {
    const state = this.#state;
    invariant(state !== undefined, `group ${this.group} is not there`);
    const { hardState, firstIndex, lastIndex, notes, commitIndex } = state;
    return {
      group: this.group,
      snapshot: this.#snapshotBytes,
      bounds: { firstIndex, lastIndex, terms: this.#terms.list },
      hardState,
      ...(notes === undefined ? undefined : { notes }),
      ...(commitIndex === undefined ? undefined : { commitIndex }),
    };
  }

  /** A deep copy of the state. */
  copyState(): StoredGroup {
    const state = this.#state;
    invariant(state !== undefined, `group ${this.group} is not there`);
    const { hardState, notes } = state;
    return {
      ...state,
      hardState: { ...hardState },
      snapshot: decodeSnapshotRecord(this.#snapshotBytes),
      ...(notes === undefined ? undefined : { notes: copyBytes(notes) }),
    };
  }

  /** The first index that no block holds, or undefined if none is missing. */
  missing(): number | undefined {
    const { firstIndex, lastIndex } = this.#state ?? { firstIndex: 1, lastIndex: 0 };
    const { blocks } = this;
    let next = firstIndex;
    for (let i = 0; i < blocks.length && blocks.first(i) === next; i++) next = blocks.last(i) + 1;
    return next > lastIndex ? undefined : next;
  }

  /** The term of the last entry that a truncation leaves, or of the snapshot. */
  #termBefore(truncateFrom: number | undefined): number {
    const { firstIndex, lastIndex, snapshot } = this.#state ?? { firstIndex: 1, lastIndex: 0, snapshot: { term: 0 } };
    const left = truncateFrom === undefined ? lastIndex : truncateFrom - 1;
    return left < firstIndex ? snapshot.term : this.#terms.at(left);
  }

  /** The state of a new group, before the entries of its first write. */
  #initialChange({ snapshot: { index }, hardState }: StoredGroup, snapshot: Uint8Array | undefined): GroupChange {
    invariant(snapshot !== undefined, `group ${this.group} begins without a record`);
    return { group: this.group, snapshot, bounds: { firstIndex: index + 1, lastIndex: index, terms: [] }, hardState };
  }
}

function isSameHardState(a: HardState, b: HardState): boolean {
  return a.term === b.term && a.votedFor === b.votedFor;
}

function encodeSnapshot({ group, snapshot }: GroupWrite): Uint8Array {
  const record = snapshot as SnapshotRecord;
  const bytes = encodeSnapshotRecord(record);
  try {
    // Never write a record that cannot be read back.
    if (RECORDS.intern(bytes).value.version === record.version) return bytes;
  } catch (error) {
    if (!(error instanceof CorruptionError)) throw error;
  }
  throw new InvalidArgumentError(`write to group ${group} refused: its snapshot record has a number out of range`);
}
