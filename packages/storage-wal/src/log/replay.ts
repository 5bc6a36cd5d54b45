import { setImmediate } from 'node:timers/promises';
import { DamagedDirectoryError, RaftError } from '@lolraft/raft-core';
import { damage } from '@lolraft/storage-kit/internal';
import { PREAMBLE_BYTES, type SegmentFolder } from '../files/segment-folder.js';
import type { Extent } from './block-index.js';
import type { GroupChange } from './group-change.js';
import { Groups } from './groups.js';
import { HEADER_BYTES, isBodyValid, readHeader, type RecordHeader, segmentSeed } from './record.js';
import { readChanges } from './record-reader.js';
import { classifyTail, type Tail } from './tail.js';
import type { LogEnd } from './write-draft.js';

/** The longest that replay blocks the event loop, in milliseconds, provided that records are short. */
const SLICE_MS = 5;
const WRITES_PER_CLOCK_CHECK = 32;

/** A write that is known to be acknowledged: its number, and the checksum of its last record. */
export interface Acknowledged {
  readonly write: number;
  readonly checksum: number;
}

/** The torn tail that was discarded from the log. */
export interface TornEnd {
  readonly file: string;
  /** The byte offset at which the tail started. */
  readonly offset: number;
}

export interface Replayed {
  readonly groups: Groups;
  readonly end: LogEnd;
  /** The bytes of the last complete write. */
  readonly lastWrite: Buffer;
  /** Size of the last segment's head, which holds the state of all groups. */
  readonly headBytes: number;
  /** Bytes of each segment, in order. */
  readonly sizes: Map<number, number>;
  readonly torn: TornEnd | undefined;
}

/**
 * Reads and verifies the entire log.
 * @param marked The log must extend at least to this write.
 * @throws {CorruptionError} if an acknowledged write is damaged or missing.
 */
export async function replay(folder: SegmentFolder, marked: Acknowledged): Promise<Replayed> {
  const segments = await folder.list();
  const run = new Replay(folder, marked);
  const sizes = new Map<number, number>();
  let torn: TornEnd | undefined;
  let previousSegment: number | undefined;
  let scratch: Buffer = Buffer.alloc(0);
  for (const segment of segments) {
    if (previousSegment !== undefined && segment !== previousSegment + 1)
      throw damage(`${folder.file(previousSegment + 1)} is missing`);
    const isLast = segment === segments.at(-1);
    const bytes = await folder.read(segment, scratch);
    if (bytes.length > scratch.length) scratch = bytes;
    const tail = await run.segment(segment, bytes, isLast && previousSegment !== undefined);
    const file = folder.file(segment);
    const tailState = isLast ? classifyTail(tail, marked.write) : 'clean';
    if (tailState === 'damaged' || (tail.start === 0 && !(isLast && previousSegment !== undefined)))
      throw damage(`${file} is damaged at byte ${tail.stop}: a write that was acknowledged is damaged or missing`);
    if (tailState === 'torn') torn = { file, offset: tail.start };
    // The segment's creation was interrupted, so it holds nothing that earlier segments lack.
    if (tail.start === 0) await folder.remove(segment);
    else sizes.set(segment, tail.start);
    previousSegment = segment;
  }
  return { ...run.finish(), sizes, torn };
}

class Replay {
  readonly #folder: SegmentFolder;
  readonly #marked: Acknowledged;
  readonly #groups = new Groups();
  #end: LogEnd | undefined;
  #lastWrite: Buffer = Buffer.alloc(0);
  #headBytes = 0;
  #sliceEnd = 0;

  constructor(folder: SegmentFolder, marked: Acknowledged) {
    this.#folder = folder;
    this.#marked = marked;
  }

  /**
   * Applies the complete writes of a segment, and returns the tail after them.
   * @param mayBeUnfinished Whether a crash may have interrupted the segment's creation. The tail then starts at 0.
   */
  async segment(segment: number, bytes: Buffer, mayBeUnfinished: boolean): Promise<Tail> {
    const file = this.#folder.file(segment);
    const seed = segmentSeed(this.#folder.store, segment);
    const previous = this.#end;
    this.#folder.checkPreamble(segment, bytes, mayBeUnfinished);
    let start = 0;
    let at = PREAMBLE_BYTES;
    let checksum = previous?.checksum;
    let write = previous === undefined ? undefined : previous.write + 1;
    let lastWrite: Buffer | undefined;
    let changes: { change: GroupChange; extent: Extent }[] = [];
    for (;;) {
      const header = readHeader(bytes, at, seed);
      if (header === undefined || !isBodyValid(bytes, at, header)) break;
      write ??= header.write;
      if (header.write !== write || header.previous !== (checksum ?? header.previous))
        throw damage(
          `${file} does not continue the preceding log at byte ${at}: a part of the log is missing or was replaced`,
        );
      const extent = { segment, offset: at, length: HEADER_BYTES + header.bodyLength };
      this.#read(file, bytes, extent, header, (change) => changes.push({ change, extent }));
      at += extent.length;
      checksum = header.checksum;
      if (!header.endsWrite) continue;
      if (start === 0) this.#folder.checkPreamble(segment, bytes, false);
      if (start === 0) this.#headBytes = at;
      for (const { change, extent: changeExtent } of changes) this.#apply(file, change, changeExtent);
      changes = [];
      this.#checkMark(file, write, checksum);
      lastWrite = bytes.subarray(start === 0 ? PREAMBLE_BYTES : start, at);
      start = at;
      this.#end = { segment, seed, offset: at, checksum, write };
      write++;
      if (write % WRITES_PER_CLOCK_CHECK === 0 && performance.now() > this.#sliceEnd) await this.#pause();
    }
    // A copy, since the next segment is read into the same memory.
    if (lastWrite !== undefined) this.#lastWrite = Buffer.from(lastWrite);
    return { bytes, seed, start, stop: at, write: write ?? 1 };
  }

  finish(): Pick<Replayed, 'groups' | 'end' | 'lastWrite' | 'headBytes'> {
    const end = this.#end;
    if (end === undefined) throw damage(`${this.#folder.path} has lost everything that was in it`);
    for (const log of this.#groups.all()) {
      const missing = log.missing();
      if (missing !== undefined) throw damage(`group ${log.group} has lost its entry ${missing}, and maybe more`);
    }
    return { groups: this.#groups, end, lastWrite: this.#lastWrite, headBytes: this.#headBytes };
  }

  #read(file: string, bytes: Buffer, extent: Extent, header: RecordHeader, visit: (change: GroupChange) => void): void {
    try {
      readChanges(bytes, extent.offset, header, visit);
    } catch (error) {
      throw error instanceof RaftError ? error : damage(`${file} cannot be read at byte ${extent.offset}`, error);
    }
  }

  #apply(file: string, change: GroupChange, extent: Extent): void {
    const { bounds } = change;
    const known = bounds === undefined ? undefined : this.#groups.get(change.group)?.state;
    if (bounds === undefined || known === undefined) {
      this.#groups.apply(change, extent);
    } else if (bounds.firstIndex !== known.firstIndex || bounds.lastIndex !== known.lastIndex) {
      // A segment's head must repeat the state that the earlier segments produced.
      throw damage(`${file} and the log before it do not agree on group ${change.group}`);
    }
  }

  #checkMark(file: string, write: number, checksum: number): void {
    if (write === this.#marked.write && checksum !== this.#marked.checksum)
      throw new DamagedDirectoryError(`${file} does not hold the log that was written last`);
  }

  async #pause(): Promise<void> {
    await setImmediate();
    this.#sliceEnd = performance.now() + SLICE_MS;
  }
}
