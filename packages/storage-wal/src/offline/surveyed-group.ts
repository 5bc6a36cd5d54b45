import type { GroupId, HardState, InspectedGroup, SnapshotRecord } from '@lolraft/raft-core';
import { decodeSnapshotRecord } from '@lolraft/raft-core/internal';
import type { Extent } from '../log/block-index.js';
import type { EntryRun, GroupChange, LogBounds } from '../log/group-change.js';
import { Terms } from '../log/terms.js';
import { EntryLocations } from './entry-locations.js';

/** The recoverable state of one group in a possibly damaged log. Like `GroupLog`, but tolerates missing changes. */
export class SurveyedGroup implements InspectedGroup {
  readonly group: GroupId;
  readonly places = new EntryLocations();
  hardState: HardState | undefined;
  snapshot: SnapshotRecord | undefined;
  firstIndex = 0;
  reach = 0;
  /** The terms from the latest segment head, and the last index for which they are valid. */
  readonly #terms = new Terms();
  #termsValidTo = 0;

  constructor(group: GroupId) {
    this.group = group;
  }

  /** Applies a change from a valid record. @throws {CorruptionError} if its snapshot record is unreadable. */
  apply({ snapshot, bounds, hardState, cut, entries, firstIndex }: GroupChange, extent: Extent): void {
    if (snapshot !== undefined) this.snapshot = decodeSnapshotRecord(snapshot);
    if (bounds !== undefined) this.#reset(bounds);
    if (hardState !== undefined) this.hardState = hardState;
    if (cut !== undefined) this.#truncateAfter(cut);
    if (entries !== undefined) this.hold(entries, extent);
    if (firstIndex !== undefined) {
      this.firstIndex = firstIndex;
      this.reach = Math.max(this.reach, firstIndex - 1);
      this.places.dropBefore(firstIndex);
    }
  }

  /** Adds the entries of a record, which may be damaged. */
  hold({ firstIndex: first, lastIndex: last, isMoved }: EntryRun, extent: Extent): void {
    if (isMoved) {
      this.places.move(first, last, extent);
      this.reach = Math.max(this.reach, last);
      return;
    }
    // Truncate, in case the record of the truncation before these entries is lost.
    this.#truncateAfter(first - 1);
    this.places.append(first, last, extent);
    this.reach = last;
  }

  /** Whether an entry with this index and term was removed by a truncation whose record is unreadable. */
  isRemoved(index: number, term: number): boolean {
    return index <= this.#termsValidTo && this.#terms.at(index) !== term;
  }

  #truncateAfter(last: number): void {
    this.places.cut(last);
    this.#termsValidTo = Math.min(this.#termsValidTo, last);
    this.reach = Math.min(this.reach, last);
  }

  /** Applies a segment head, which has the group's full state except for entry locations. */
  #reset({ firstIndex, lastIndex, terms }: LogBounds): void {
    this.places.cut(lastIndex);
    this.places.dropBefore(firstIndex);
    this.#terms.reset(terms);
    this.#termsValidTo = lastIndex;
    this.firstIndex = firstIndex;
    this.reach = lastIndex;
  }
}
