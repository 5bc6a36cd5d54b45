import { type GroupId, type HardState, nodeId } from '@lolraft/raft-core';
import type { ByteReader, ByteWriter } from '@lolraft/storage-kit';
import type { TermList } from './terms.js';

/** Consecutive entries, stored in a record directly after their change. */
export interface EntryRun {
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly byteLength: number;
  readonly terms: TermList;
  /** The entries are not new, but relocated from earlier in the log. */
  readonly isMoved: boolean;
}

/** Describes a group's log without its entries. Written at the start of each segment. */
export interface LogBounds {
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly terms: TermList;
}

/**
 * A change to one group, as stored in a record. The fields take effect in this order. Absent fields change nothing.
 */
export interface GroupChange {
  readonly group: GroupId;
  readonly isRemoved?: true;
  /** The snapshot record, encoded with the core's `encodeSnapshotRecord`. */
  readonly snapshot?: Uint8Array;
  readonly bounds?: LogBounds;
  readonly hardState?: HardState;
  /** The last entry that a truncation leaves. */
  readonly cut?: number;
  readonly entries?: EntryRun;
  /** The first entry that a compaction leaves. */
  readonly firstIndex?: number;
  readonly notes?: Uint8Array;
  readonly commitIndex?: number;
}

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

const REMOVED = 1;
const SNAPSHOT = 2;
const BOUNDS = 4;
const HARD_STATE = 8;
const CUT = 16;
const ENTRIES = 32;
const MOVED = 64;
const FIRST_INDEX = 128;
const NOTES = 256;
const COMMIT_INDEX = 512;

const U64_BYTES = 8;

/** Writes the flags (4 bytes), the group name and the present fields. The caller appends the bytes of the entries. */
export function encodeChange(writer: ByteWriter, change: GroupChange): void {
  const { isRemoved, snapshot, bounds, hardState, cut, entries, firstIndex, notes, commitIndex } = change;
  const flags =
    (isRemoved === undefined ? 0 : REMOVED) |
    (snapshot === undefined ? 0 : SNAPSHOT) |
    (bounds === undefined ? 0 : BOUNDS) |
    (hardState === undefined ? 0 : HARD_STATE) |
    (cut === undefined ? 0 : CUT) |
    (entries === undefined ? 0 : ENTRIES) |
    (entries?.isMoved === true ? MOVED : 0) |
    (firstIndex === undefined ? 0 : FIRST_INDEX) |
    (notes === undefined ? 0 : NOTES) |
    (commitIndex === undefined ? 0 : COMMIT_INDEX);
  writer.u32(flags).name(change.group);
  if (snapshot !== undefined) writer.bytes(snapshot);
  if (bounds !== undefined) encodeTerms(writer.u64(bounds.firstIndex).u64(bounds.lastIndex), bounds.terms);
  if (hardState !== undefined) writer.u64(hardState.term).name(hardState.votedFor ?? '');
  if (cut !== undefined) writer.u64(cut);
  if (entries !== undefined)
    encodeTerms(writer.u64(entries.firstIndex).u64(entries.lastIndex).u32(entries.byteLength), entries.terms);
  if (firstIndex !== undefined) writer.u64(firstIndex);
  if (notes !== undefined) writer.bytes(notes);
  if (commitIndex !== undefined) writer.u64(commitIndex);
}

/** Reads a change, up to the bytes of its entries. Byte fields are views. Throws a `RangeError` on malformed input. */
export function decodeChange(reader: ByteReader): GroupChange {
  const flags = reader.u32();
  const change: Mutable<GroupChange> = { group: reader.name() as GroupId };
  if ((flags & REMOVED) !== 0) change.isRemoved = true;
  if ((flags & SNAPSHOT) !== 0) change.snapshot = reader.bytes();
  if ((flags & BOUNDS) !== 0) change.bounds = decodeBounds(reader);
  if ((flags & HARD_STATE) !== 0) change.hardState = decodeHardState(reader);
  if ((flags & CUT) !== 0) change.cut = reader.u64();
  if ((flags & ENTRIES) !== 0) change.entries = decodeRun(reader, (flags & MOVED) !== 0);
  if ((flags & FIRST_INDEX) !== 0) change.firstIndex = reader.u64();
  if ((flags & NOTES) !== 0) change.notes = reader.bytes();
  if ((flags & COMMIT_INDEX) !== 0) change.commitIndex = reader.u64();
  return change;
}

/**
 * Skips changes, with their entries, up to the next one of `group` or to the end. It follows the layout of
 * `decodeChange` but allocates nothing, because a read of one group passes the changes of hundreds of others.
 */
export function skipToGroup(reader: ByteReader, group: GroupId): void {
  while (!reader.isAtEnd) {
    const start = reader.offset;
    const flags = reader.u32();
    if (matchName(reader, group)) {
      reader.offset = start;
      return;
    }
    let entryBytes = 0;
    if ((flags & SNAPSHOT) !== 0) reader.skip(reader.u32());
    if ((flags & BOUNDS) !== 0) {
      reader.skip(2 * U64_BYTES);
      reader.skip(reader.u32() * U64_BYTES);
    }
    if ((flags & HARD_STATE) !== 0) {
      reader.skip(U64_BYTES);
      reader.skip(reader.u8());
    }
    if ((flags & CUT) !== 0) reader.skip(U64_BYTES);
    if ((flags & ENTRIES) !== 0) {
      reader.skip(2 * U64_BYTES);
      entryBytes = reader.u32();
      reader.skip(reader.u32() * U64_BYTES);
    }
    if ((flags & FIRST_INDEX) !== 0) reader.skip(U64_BYTES);
    if ((flags & NOTES) !== 0) reader.skip(reader.u32());
    if ((flags & COMMIT_INDEX) !== 0) reader.skip(U64_BYTES);
    reader.skip(entryBytes);
  }
}

/** Reads a name, and returns whether it is `expected`, without creating a string. */
function matchName(reader: ByteReader, expected: string): boolean {
  const length = reader.u8();
  const end = reader.offset + length;
  let isSame = length === expected.length;
  for (let i = 0; isSame && i < length; i++) isSame = reader.u8() === expected.charCodeAt(i);
  reader.skip(end - reader.offset);
  return isSame;
}

function decodeRun(reader: ByteReader, isMoved: boolean): EntryRun {
  const firstIndex = reader.u64();
  const lastIndex = reader.u64();
  return { firstIndex, lastIndex, byteLength: reader.u32(), terms: decodeTerms(reader), isMoved };
}

function decodeBounds(reader: ByteReader): LogBounds {
  return { firstIndex: reader.u64(), lastIndex: reader.u64(), terms: decodeTerms(reader) };
}

function decodeHardState(reader: ByteReader): HardState {
  const term = reader.u64();
  const vote = reader.name();
  return { term, votedFor: vote === '' ? undefined : nodeId(vote) };
}

function encodeTerms(writer: ByteWriter, terms: TermList): void {
  writer.u32(terms.length);
  for (const value of terms) writer.u64(value);
}

function decodeTerms(reader: ByteReader): TermList {
  const length = reader.u32();
  const terms: number[] = [];
  for (let i = 0; i < length; i++) terms.push(reader.u64());
  return terms;
}
