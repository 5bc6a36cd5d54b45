import { open } from 'node:fs/promises';
import { setImmediate } from 'node:timers/promises';
import type { EntryBatch } from '@lolraft/raft-core';
import { invariant } from '@lolraft/raft-core/internal';
import { isDiskFull } from '@lolraft/storage-kit';
import { syncDirectory, syncHandle } from '@lolraft/storage-kit/internal';
import type { Failure } from '../failure.js';
import { PREAMBLE_BYTES, type SegmentFolder } from '../files/segment-folder.js';
import { SyncedFile } from '../files/synced-file.js';
import type { GroupLog, StoredChange } from './group-log.js';
import type { Groups } from './groups.js';
import { Mover } from './mover.js';
import { readEntries } from './read-entries.js';
import { segmentSeed } from './record.js';
import type { Acknowledged, Replayed } from './replay.js';
import { SegmentReaders } from './segment-readers.js';
import { type LogEnd, WriteDraft } from './write-draft.js';

/**
 * This many zeros are written ahead of the log, so that a write changes neither the file's size nor its allocation. A
 * sync then flushes only the write's own bytes.
 */
const ZEROS = Buffer.alloc(1024 * 1024);
/**
 * No zeros are written while the average write has this size. Zeros double the bytes that the disk gets, and save
 * only a fixed cost for each write.
 */
const LARGE_WRITE_BYTES = 32 * 1024;
/** The weight of the last write in the average write size. */
const LAST_WRITE_WEIGHT = 1 / 16;
/** A longer write counts as this long, so that a single one does not stop the zeros for the small ones after it. */
const MAX_AVERAGED_BYTES = 8 * LARGE_WRITE_BYTES;
/** Minimum bytes of old entries that each write relocates while an old segment is being emptied. */
const MIN_MOVED_BYTES = 64 * 1024;
/**
 * Limits on the relocation that one refused write triggers, in bytes and milliseconds of reading. Votes wait for it.
 */
const RECLAIM_BYTES = 4 * 1024 * 1024;
const RECLAIM_MS = 20;
/** Groups to encode before yielding to the event loop. */
const GROUPS_PER_SLICE = 256;

export interface LogOptions {
  readonly segmentBytes: number;
  /** Records the failures of background work. After the first one, the log changes no file. */
  readonly failure: Failure;
}

/** The log of all groups: segments, of which the last one is written to. One write at a time. */
export class SegmentedLog {
  readonly groups: Groups;
  readonly #folder: SegmentFolder;
  readonly #options: LogOptions;
  readonly #readers: SegmentReaders;
  readonly #draft = new WriteDraft();
  /** Bytes of each segment, in order. */
  readonly #sizes: Map<number, number>;
  #file: SyncedFile;
  #end: LogEnd;
  /** The segment is written or zero-filled up to this offset. */
  #preallocatedTo: number;
  #preallocating: Promise<void> | undefined;
  /** An exponential moving average of the size of a write. */
  #averageWriteBytes = 0;
  #removing: Promise<void> = Promise.resolve();
  #mover: Mover | undefined;
  /** The number of writes that have relocated entries. */
  moves = 0;
  /** Size of the last segment's head, which holds the state of all groups. */
  #headBytes: number;
  /** `reclaim` has begun a segment, and no group has changed since. Another segment would free nothing. */
  #isReclaimed = false;
  readonly #zeros: Buffer;

  private constructor(
    folder: SegmentFolder,
    replayed: Omit<Replayed, 'lastWrite' | 'torn'>,
    file: SyncedFile,
    options: LogOptions,
  ) {
    this.groups = replayed.groups;
    this.#folder = folder;
    this.#options = options;
    this.#readers = new SegmentReaders(folder);
    this.#sizes = replayed.sizes;
    this.#file = file;
    this.#end = replayed.end;
    this.#zeros = zerosFor(options);
    this.#preallocatedTo = replayed.end.offset + this.#zeros.length;
    this.#headBytes = replayed.headBytes;
  }

  /** Makes the first segment of an empty log. */
  static async found(folder: SegmentFolder): Promise<void> {
    const draft = new WriteDraft();
    const end = { segment: 1, seed: segmentSeed(folder.store, 1), offset: PREAMBLE_BYTES, checksum: 0, write: 0 };
    draft.begin(end);
    const file = await folder.create(1, draft.finish().buffers);
    await file.close();
  }

  /**
   * Reopens a replayed log for writing. Replay may have read bytes that never reached the disk, for example after a
   * failed sync in the previous process. So the last write, the only one that may be unacknowledged, is written again.
   */
  static async resume(folder: SegmentFolder, replayed: Replayed, options: LogOptions): Promise<SegmentedLog> {
    const { end, lastWrite } = replayed;
    const path = folder.file(end.segment);
    const handle = await open(path, 'r+');
    try {
      await handle.truncate(end.offset);
      await syncHandle(handle);
    } finally {
      await handle.close();
    }
    // The previous process may also have created or deleted a segment without syncing the folder.
    await syncDirectory(folder.path);
    const file = await SyncedFile.open(path, 'change');
    try {
      await file.write([lastWrite, zerosFor(options)], end.offset - lastWrite.length);
    } catch (error) {
      await file.close();
      throw error;
    }
    const log = new SegmentedLog(folder, replayed, file, options);
    log.#removeEmptySegments();
    return log;
  }

  /** The last write. */
  get end(): Acknowledged {
    return this.#end;
  }

  /** Writes changes atomically, and applies them once they are durable. */
  write(changes: readonly StoredChange[]): Promise<void> {
    if (this.#end.offset >= this.#limit) return this.beginSegment().then(() => this.write(changes));
    this.#isReclaimed = false;
    if (this.#mover === undefined) return this.#write([], changes);
    return this.#takeMoved(changes).then((moved) => this.#write(moved, changes));
  }

  /** The length at which the next segment begins. Most of a segment is for new writes, however many groups exist. */
  get #limit(): number {
    return Math.max(this.#options.segmentBytes, 4 * this.#headBytes);
  }

  async #write(moved: readonly StoredChange[], changes: readonly StoredChange[]): Promise<void> {
    const draft = this.#draft;
    draft.begin(this.#end);
    for (const change of moved) draft.add(change);
    // Keep relocated entries in a separate record. This write may also replace them, and a read takes the first copy
    // in a record, which would be the stale one.
    draft.separate();
    for (const change of changes) draft.add(change);
    const { buffers, length, end, placed } = draft.finish();
    await this.#append(buffers, length);
    this.#end = end;
    this.#sizes.set(end.segment, end.offset);
    for (const { change, extent } of placed) this.groups.apply(change, extent);
    if (moved.length > 0) this.moves++;
    this.#removeEmptySegments();
    if (this.#mover?.isDone === true) this.#chooseSegmentToEmpty(2 * this.#limit);
    this.#preallocate();
  }

  /**
   * Starts a new segment with the state of every group, so that earlier segments are needed only for their entries.
   */
  async beginSegment(): Promise<void> {
    const { checksum, write, segment: last } = this.#end;
    const segment = last + 1;
    const seed = segmentSeed(this.#folder.store, segment);
    const draft = this.#draft;
    draft.begin({ segment, seed, offset: PREAMBLE_BYTES, checksum, write });
    let described = 0;
    for (const log of this.groups.all()) {
      draft.add({ change: log.describe(), bytes: [] });
      if (++described % GROUPS_PER_SLICE === 0) await setImmediate();
    }
    // Repeat the removals, or the ids of removed groups could be reused once the old segments are deleted.
    for (const group of this.groups.removed) draft.add({ change: { group, isRemoved: true }, bytes: [] });
    const { buffers, end } = draft.finish();
    await this.#preallocating;
    this.#options.failure.check();
    const previousFile = this.#file;
    this.#file = await this.#folder.create(segment, [...buffers, this.#zeros]);
    this.#end = end;
    this.#preallocatedTo = end.offset + this.#zeros.length;
    this.#headBytes = end.offset;
    this.#sizes.set(segment, end.offset);
    await previousFile.close();
    this.#removeEmptySegments();
    this.#chooseSegmentToEmpty(2 * this.#limit);
  }

  read(log: GroupLog, from: number, to: number, maxBytes: number): Promise<EntryBatch> {
    return readEntries(this.#readers, log, from, to, maxBytes);
  }

  /**
   * Takes one short step to free space: begins a new segment, or moves entries out of the oldest one, if that frees
   * more than it takes. The space comes back only when the oldest segment is empty.
   * @param free Free bytes of the disk. If they are too few to empty the oldest segment, nothing is written.
   */
  async reclaim(free: number): Promise<void> {
    const newSegment = this.#headBytes + this.#zeros.length;
    if (free > newSegment + this.groups.usage.of(this.#oldest)) {
      const isFull = this.#end.offset >= this.#limit && this.#mover?.isDone === false;
      if (isFull || this.#isLastSegmentWorthDeleting(newSegment)) {
        await this.beginSegment();
        this.#isReclaimed = true;
      }
      this.#chooseSegmentToEmpty(0);
      const moved = (await this.#mover?.take(RECLAIM_BYTES, performance.now() + RECLAIM_MS)) ?? [];
      if (moved.length > 0) await this.#write(moved, []);
    }
    await this.#removing;
  }

  /** The number of the segment that is written to. */
  get lastSegment(): number {
    return this.#end.segment;
  }

  /** About the most that one `moveFromSegmentsUpTo` writes. */
  get moveBytes(): number {
    return this.#headBytes + this.#zeros.length + Math.min(RECLAIM_BYTES, this.groups.usage.total);
  }

  hasSegmentsUpTo(last: number): boolean {
    return this.#oldest <= last;
  }

  /** Takes one short step to empty the segments up to `last`, however little of them is dead. */
  async moveFromSegmentsUpTo(last: number): Promise<void> {
    if (this.#end.segment === last || this.#end.offset >= this.#limit) await this.beginSegment();
    if (!this.hasSegmentsUpTo(last)) return;
    if (this.#mover?.segment !== this.#oldest || this.#mover.isDone) this.#mover = this.#newMover();
    await this.#write(await this.#mover.take(RECLAIM_BYTES, performance.now() + RECLAIM_MS), []);
  }

  /** Resolves when the empty segments are deleted, or the log has failed. */
  whenRemoved(): Promise<void> {
    return this.#removing;
  }

  #newMover(): Mover {
    return new Mover(this.#oldest, this.groups, (log, from, to) => this.read(log, from, to, Infinity));
  }

  /** @param cost Bytes that a new segment takes. */
  #isLastSegmentWorthDeleting(cost: number): boolean {
    const { usage } = this.groups;
    const { segment, offset } = this.#end;
    const deadInLast = offset - this.#headBytes - usage.of(segment);
    // Segments are emptied only while most of the log is dead.
    return !this.#isReclaimed && deadInLast > cost && this.#deadBytes - this.#headBytes > usage.total;
  }

  get #deadBytes(): number {
    let dead = -this.groups.usage.total;
    for (const bytes of this.#sizes.values()) dead += bytes;
    return dead;
  }

  get #oldest(): number {
    const [oldest] = this.#sizes.keys();
    invariant(oldest !== undefined, 'a log without segments');
    return oldest;
  }

  async close(): Promise<void> {
    await this.#preallocating;
    await this.#removing;
    this.#readers.close();
    await this.#file.close();
  }

  async #append(buffers: readonly Uint8Array[], length: number): Promise<void> {
    const { offset } = this.#end;
    // A zero-fill in progress must not overwrite this write.
    if (offset + length > this.#preallocatedTo) await this.#preallocating;
    this.#options.failure.check();
    await this.#file.write(buffers, offset);
    this.#preallocatedTo = Math.max(this.#preallocatedTo, offset + length);
    this.#averageWriteBytes += (Math.min(length, MAX_AVERAGED_BYTES) - this.#averageWriteBytes) * LAST_WRITE_WEIGHT;
  }

  #preallocate(): void {
    if (this.#averageWriteBytes >= LARGE_WRITE_BYTES) return;
    const left = this.#preallocatedTo - this.#end.offset;
    if (this.#preallocating !== undefined || left > this.#zeros.length / 2 || this.#preallocatedTo >= this.#limit)
      return;
    if (this.#options.failure.error !== undefined) return;
    this.#preallocating = this.#file
      .write([this.#zeros], this.#preallocatedTo)
      .then(() => {
        this.#preallocatedTo += this.#zeros.length;
      })
      .catch((error: unknown) => {
        // Without preallocation, writes are only slower, as long as the disk has space for them.
        if (!isDiskFull(error)) this.#options.failure.note(error);
      })
      .finally(() => {
        this.#preallocating = undefined;
      });
  }

  /** Deletes leading segments that have no live entries. Oldest first, so that a crash leaves no gap. */
  #removeEmptySegments(): void {
    for (const segment of this.#sizes.keys()) {
      if (segment === this.#end.segment || this.groups.usage.of(segment) > 0) return;
      this.#sizes.delete(segment);
      this.#readers.forget(segment);
      this.#removing = this.#removing.then(() => this.#remove(segment));
    }
  }

  async #remove(segment: number): Promise<void> {
    const { failure } = this.#options;
    // If an older segment could not be deleted, deleting this one would leave a gap in the log.
    if (failure.error !== undefined) return;
    await this.#folder.remove(segment).catch((error: unknown) => failure.note(error));
  }

  /**
   * Starts emptying the oldest segment if most of the log is dead.
   * @param spare Dead bytes that do not count.
   */
  #chooseSegmentToEmpty(spare: number): void {
    const live = this.groups.usage.total;
    const dead = this.#deadBytes;
    const oldest = this.#oldest;
    const canBeEmptied = oldest !== this.#end.segment && this.#mover?.segment !== oldest;
    if (canBeEmptied && dead > live + spare) this.#mover = this.#newMover();
  }

  async #takeMoved(changes: readonly StoredChange[]): Promise<readonly StoredChange[]> {
    if (this.#mover === undefined || this.#mover.isDone) return [];
    const bytes = changes.reduce((sum, { change }) => sum + (change.entries?.byteLength ?? 0), 0);
    return this.#mover.take(Math.max(bytes, MIN_MOVED_BYTES));
  }
}

function zerosFor({ segmentBytes }: LogOptions): Buffer {
  return ZEROS.subarray(0, Math.min(ZEROS.length, segmentBytes));
}
