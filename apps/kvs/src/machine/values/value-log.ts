import { crc32c } from '@lolraft/raft-core';
import { errorMessage, invariant } from '@lolraft/raft-core/internal';
import { encodeWithReference } from '../tree/encode-version.js';
import { Version } from '../tree/version.js';
import { Reference, REFERENCE_BYTES, writeLocation } from './reference.js';
import { describeKey } from './salvage.js';
import type { Segment } from './segment.js';
import type { SegmentFolder } from './segment-folder.js';

const MAX_SEGMENT_BYTES = 32 * 2 ** 20;
/** A segment is full at this fraction of all values, so a small shard wastes little and a large one has few files. */
const SEGMENT_FRACTION = 1 / 8;

const reference = Buffer.alloc(REFERENCE_BYTES);

/**
 * The values of one state that are in segments. Each reference counts as a use, also if versions share a value, until
 * the state drops its version. If a write fails, the value stays in memory: a command never fails because of it.
 */
export class ValueLog {
  readonly #folder: SegmentFolder;
  readonly #segments = new Map<number, Segment>();
  /** The segment that is appended to. It is never one of an earlier process, whose end may be torn. */
  #active: Segment | undefined;
  #used = 0;
  /** Whether a write has failed since the last `tidy`. */
  #isPaused = false;
  #hasWarned = false;
  #releasedBytes = 0;

  constructor(folder: SegmentFolder, segments: readonly Segment[] = []) {
    this.#folder = folder;
    for (const segment of segments) this.#segments.set(segment.handle, segment);
  }

  get segments(): Segment[] {
    return [...this.#segments.values()];
  }

  /** The size of all values. */
  get usedBytes(): number {
    return this.#used;
  }

  /** Whether the file `salvage` exists. Each read is a system call. */
  get isSalvaging(): boolean {
    return this.#folder.isSalvaging;
  }

  /** See `Store.pin`. */
  pin(): () => void {
    return this.#folder.pin();
  }

  /** Appends `bytes[start, end)`. @returns its reference, valid until the next call; undefined if the write failed. */
  add(bytes: Uint8Array, start = 0, end = bytes.length): Buffer | undefined {
    const segment = this.#append(bytes, start, end);
    if (segment === undefined) return undefined;
    writeLocation(reference, 0, segment, segment.size - (end - start));
    reference.writeUInt32LE(end - start, Reference.length);
    reference.writeUInt32LE(crc32c(bytes, start, end), Reference.checksum);
    return reference;
  }

  /** Moves a value of more than `maxBytes` out of memory. The result is valid until the next version is encoded. */
  spill(version: Version, maxBytes: number): Version {
    if (version.isReference || version.valueLength <= maxBytes) return version;
    const added = this.add(version.bytes, version.valueAt, version.recordEnd);
    if (added === undefined) return version;
    const { bytes, start, end } = encodeWithReference(version, added);
    return new Version(bytes, start, end);
  }

  /** Counts a reference that a checkpoint has. */
  retain(version: Version): void {
    this.#count(this.segmentOf(version), version.valueLength);
  }

  /** Counts another reference to the value of a version. @returns as `add`. */
  share(version: Version): Buffer {
    this.retain(version);
    version.bytes.copy(reference, 0, version.valueAt, version.recordEnd);
    return reference;
  }

  /** Whether an operator lets a shard move drop this key, whose value is damaged. If so, it is logged. */
  dropsFromMove({ keyBytes }: Version): boolean {
    if (!this.#folder.mayDrop(keyBytes)) return false;
    this.#folder.warn(`a move drops the key ${describeKey(keyBytes)}, because its value is damaged`);
    return true;
  }

  /** Stops counting the reference of a version that the state has dropped. */
  release(version: Version): void {
    if (!version.isReference) return;
    const { valueLength } = version;
    this.#count(this.segmentOf(version), -valueLength);
    this.#releasedBytes += valueLength;
  }

  /**
   * Copies a value to the active segment, and changes its reference in place. Views that share the reference read the
   * same value there. But no checkpoint may be open: it would name bytes that it has not synced.
   * @returns false if the write failed.
   */
  move(version: Version): boolean {
    // A damaged value moves too, and still fails its checksum. A failure here would repeat after each start.
    const source = this.segmentOf(version);
    const value = Buffer.allocUnsafe(version.valueLength);
    source.readUnchecked(version.bytes.readUInt32LE(version.valueAt + Reference.offset), value.length, value, 0);
    const segment = this.#append(value, 0, value.length);
    if (segment === undefined) return false;
    segment.firstPin = Math.min(segment.firstPin, source.firstPin);
    this.release(version);
    writeLocation(version.bytes, version.valueAt, segment, segment.size - value.length);
    return true;
  }

  /** @param version Must have a reference. */
  segmentOf({ bytes, valueAt }: Version): Segment {
    const segment = this.#segments.get(bytes.readUInt32LE(valueAt + Reference.handle));
    invariant(segment !== undefined, 'a reference to a segment that is retired');
    return segment;
  }

  #count(segment: Segment, bytes: number): void {
    segment.used += bytes;
    this.#used += bytes;
  }

  #append(bytes: Uint8Array, start: number, end: number): Segment | undefined {
    if (this.#isPaused || !this.#folder.isOpen) return undefined;
    try {
      const segment = this.#active === undefined || this.#isFull(this.#active) ? this.#begin() : this.#active;
      segment.append(bytes, start, end);
      this.#count(segment, end - start);
      return segment;
    } catch (error) {
      if (!this.#hasWarned)
        this.#folder.warn(`values stay in memory until ${this.#folder.path} can be written: ${errorMessage(error)}`);
      this.#isPaused = true;
      this.#hasWarned = true;
      return undefined;
    }
  }

  #isFull({ size }: Segment): boolean {
    return size >= Math.max(this.#folder.segmentBytes, Math.min(MAX_SEGMENT_BYTES, this.#used * SEGMENT_FRACTION));
  }

  #begin(): Segment {
    this.#active?.flush();
    const segment = this.#folder.create();
    this.#segments.set(segment.handle, segment);
    this.#active = segment;
    this.#hasWarned = false;
    return segment;
  }

  /** Appends no more to these segments. */
  seal(segments: ReadonlySet<Segment>): void {
    if (this.#active !== undefined && segments.has(this.#active)) this.#active = undefined;
  }

  /**
   * Lets failed writes be tried again, and retires unused segments.
   * @param minBytes It visits the segments only if this much was released since the last visit.
   * @returns whether it has visited them.
   */
  tidy(minBytes = 0): boolean {
    this.#isPaused = false;
    if (this.#releasedBytes < minBytes) return false;
    this.#releasedBytes = 0;
    const unused = new Set(this.segments.filter(({ used }) => used === 0));
    this.seal(unused);
    for (const { handle } of unused) this.#segments.delete(handle);
    this.#folder.retire(unused);
    return true;
  }
}
