import { crc32 } from 'node:zlib';
import type { EntryBatch } from '@lolraft/raft-core';

/**
 * What tells an entry from that of another log. Two clones may use the same index and term, but hardly the same log
 * time in milliseconds, with the same contents.
 */
export interface EntryId {
  readonly index: number;
  readonly term: number;
  readonly time: number;
  /** The entry's checksum, if known. A snapshot does not have the checksum of its last entry. */
  readonly checksum?: number | undefined;
}

export function idIn(batch: EntryBatch, index: number): EntryId {
  return { index, term: batch.term(index), time: batch.time(index), checksum: batch.checksum(index) };
}

/** Stands for an entry in a name. */
export interface EntryName {
  readonly index: number;
  /** See `tagOf`. */
  readonly tag: string;
}

export const tagOf = ({ term, time, checksum }: EntryId): string =>
  crc32([term, time, checksum].join()).toString(16).padStart(8, '0');

/** Whether two entries with one index are the same. A missing checksum matches any. */
export function isSameEntry(a: EntryId, b: EntryId): boolean {
  return a.term === b.term && a.time === b.time && (a.checksum ?? b.checksum) === (b.checksum ?? a.checksum);
}

/** Whether `earlier` can precede `later` in one log, in which neither the term nor the log time ever falls. */
export function mayPrecede(earlier: EntryId, later: EntryId): boolean {
  return earlier.term <= later.term && earlier.time <= later.time;
}
