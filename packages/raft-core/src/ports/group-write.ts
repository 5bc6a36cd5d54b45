import { isBlank, validateConfiguration } from '../model/configuration.js';
import { InvalidArgumentError } from '../model/errors.js';
import { MAX_NOTES_BYTES } from '../model/notes.js';
import { MAX_TAG_BYTES } from '../model/snapshot-record.js';
import type { HardState } from '../model/state.js';
import type { GroupWrite, StoredGroup } from './storage.js';

const MAX_U32 = 0xffff_ffff;
const FRESH: HardState = { term: 0, votedFor: undefined };

/**
 * Computes a group's stored state after a write. Pure, and shared by all storages. `before` is undefined for a new
 * group.
 *
 * Rejects invalid writes, so that a bug above the port cannot corrupt the disk: a gap in the log, a decreasing term, a
 * second vote in one term, or an entry or snapshot whose term exceeds the hard state's (rules 1, 3 and 14).
 *
 * @throws {InvalidArgumentError} if `write` contradicts `before`. The storage must then write nothing.
 */
export function planGroupWrite(before: StoredGroup | undefined, write: GroupWrite): StoredGroup {
  const { group } = write;
  if (before === undefined) {
    const { snapshot } = write;
    if (snapshot === undefined) return refuse(write, 'a new group begins with its initial record');
    before = { group, hardState: FRESH, snapshot, firstIndex: snapshot.index + 1, lastIndex: snapshot.index };
  }
  const hardState = write.hardState ?? before.hardState;
  checkHardState(write, before.hardState, hardState);

  const base = before.snapshot.index;
  let firstIndex = before.firstIndex;
  let lastIndex = before.lastIndex;
  const { truncateFrom, entries, compactTo } = write;
  if (truncateFrom !== undefined) {
    if (truncateFrom <= (before.commitIndex ?? 0)) refuse(write, `entry ${truncateFrom} is already committed`);
    if (!isIndex(truncateFrom) || truncateFrom <= base || truncateFrom > lastIndex + 1) {
      refuse(write, `truncateFrom ${truncateFrom} is not within ${base + 1}..${lastIndex + 1}`);
    }
    lastIndex = truncateFrom - 1;
  }
  if (entries !== undefined) {
    for (const batch of entries) {
      if (batch.count === 0) continue;
      if (batch.firstIndex !== lastIndex + 1) refuse(write, `entries begin at ${batch.firstIndex} after ${lastIndex}`);
      lastIndex = batch.lastIndex;
      const term = batch.term(lastIndex);
      if (term > hardState.term) refuse(write, `entry ${lastIndex} has term ${term}, over ${hardState.term}`);
    }
  }
  const snapshot = write.snapshot ?? before.snapshot;
  if (write.snapshot !== undefined) checkSnapshot(write, before, hardState);
  if (compactTo !== undefined) {
    if (!isIndex(compactTo) || compactTo > snapshot.index) {
      refuse(write, `compactTo ${compactTo} is not within 0..${snapshot.index}, which the snapshot covers`);
    }
    firstIndex = Math.max(firstIndex, compactTo + 1);
  }
  if (firstIndex > lastIndex) [firstIndex, lastIndex] = [snapshot.index + 1, snapshot.index];
  if (lastIndex < snapshot.index) refuse(write, `its log would end at ${lastIndex}, below ${snapshot.index}`);
  const notes = write.notes ?? before.notes;
  if (notes !== undefined && notes.length > MAX_NOTES_BYTES)
    refuse(write, `its notes are over ${MAX_NOTES_BYTES} bytes`);
  const { commitIndex } = before;
  return {
    group,
    hardState,
    snapshot,
    firstIndex,
    lastIndex,
    ...(commitIndex === undefined ? undefined : { commitIndex }),
    ...(notes === undefined ? undefined : { notes }),
  };
}

/**
 * Checks that terms never decrease along the log. `before` is the term of the last entry after the write's truncation,
 * or of the snapshot if no entry remains.
 *
 * @throws {InvalidArgumentError} as `planGroupWrite` does.
 */
export function checkTermOrder(before: number, write: GroupWrite): void {
  for (const batch of write.entries ?? []) {
    if (batch.count === 0) continue;
    const term = batch.term(batch.firstIndex);
    if (term < before) refuse(write, `entry ${batch.firstIndex} has term ${term} after ${before}`);
    before = batch.term(batch.lastIndex);
  }
}

function checkHardState(write: GroupWrite, before: HardState, next: HardState): void {
  if (!isIndex(next.term)) refuse(write, `term ${next.term} is not a safe integer`);
  if (next.term < before.term) refuse(write, `term ${next.term} is below ${before.term}`);
  if (next.term === before.term && before.votedFor !== undefined && next.votedFor !== before.votedFor) {
    refuse(write, `the vote of term ${next.term} belongs to ${before.votedFor}, not to ${String(next.votedFor)}`);
  }
}

function checkSnapshot(write: GroupWrite, before: StoredGroup, hardState: HardState): void {
  const next = write.snapshot ?? before.snapshot;
  const { index, term, time, configurationIndex, size, version, checksum } = next;
  if (
    ![index, term, time, configurationIndex, size, version].every(isIndex) ||
    !isIndex(checksum) ||
    checksum > MAX_U32
  ) {
    refuse(write, 'its snapshot record has a number out of range');
  }
  // Only a joining node starts with a blank configuration.
  if (index > 0 || !isBlank(next.configuration)) validateConfiguration(next.configuration);
  if (next.index < before.snapshot.index || next.term < before.snapshot.term) {
    refuse(
      write,
      `snapshot ${next.index} of term ${next.term} is older than ${before.snapshot.index} of term ` +
        `${before.snapshot.term}`,
    );
  }
  if (next.term > hardState.term)
    refuse(write, `its snapshot is of term ${next.term}, the hard state of ${hardState.term}`);
  if (next.tag !== undefined && next.tag.length > MAX_TAG_BYTES)
    refuse(write, `its tag is over ${MAX_TAG_BYTES} bytes`);
}

function isIndex(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0;
}

function refuse(write: GroupWrite, why: string): never {
  throw new InvalidArgumentError(`write to group ${write.group} refused: ${why}`);
}
