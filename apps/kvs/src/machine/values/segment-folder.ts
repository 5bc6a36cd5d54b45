import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statfsSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type CheckpointFiles, ClosedError, CorruptionError, RaftError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import { isOutOfDescriptors, syncDirectory } from '@lolraft/storage-kit';
import { closeDescriptor, descriptorOf } from './descriptors.js';
import { DamagedValueError } from './salvage.js';
import { ID_BYTES, Segment, SEGMENT_SUFFIX, type SegmentOwner } from './segment.js';

/** While this empty file exists, a start verifies every value. */
const DAMAGE_MARK = 'damaged';
/** While this file exists, a damaged value fails only its read. An operator creates and deletes it. */
const SALVAGE_MARK = 'salvage';
/** Lists the keys, in hexadecimal, that a shard move may drop during a salvage if their values are damaged. */
const DROP_MARK = 'drop-damaged';
export const MARKS: readonly string[] = [DAMAGE_MARK, SALVAGE_MARK, DROP_MARK];
/**
 * Half of the log's reserve, so that segments leave space for the log and for a checkpoint.
 * @limit Bytes of free disk space below which new values stay in memory, and the node logs a warning.
 */
const MIN_FREE_BYTES = 128 * 2 ** 20;
const DESCRIPTOR_RETRY_MS = 100;

export interface FolderOptions {
  /** A folder for this replica alone. It is created with the first file. */
  readonly path: string;
  /** Called when a file cannot be written or deleted. */
  readonly onWarning: (text: string) => void;
  /** Called when a read finds damage. The replica must then be restarted, to get the state of a peer. */
  readonly onDamage?: (error: CorruptionError) => void;
  /** With less free space on the disk, no segment is begun. Default: 128 MiB. */
  readonly minFreeBytes?: number;
  /** The least size of a full segment, in bytes. Default: 1 MiB. */
  readonly segmentBytes?: number;
}

/** Creates and deletes the segments of a replica. It deletes one when no state, checkpoint or view needs it. */
export class SegmentFolder implements SegmentOwner {
  readonly path: string;
  readonly segmentBytes: number;
  readonly warn: (text: string) => void;
  /** Whether the group runs. Otherwise the folder may belong to a later replica, and is not changed. */
  isOpen = false;
  /** Whether damage is left to the caller, because the node is starting and can still ask a peer. */
  isVerifying = false;
  readonly #options: FolderOptions;
  readonly #segments = new Set<Segment>();
  /** The segments that the state no longer uses, each with the number of the last pin that may read it. */
  readonly #retired = new Map<Segment, number>();
  /** The numbers of the current pins, in ascending order. */
  readonly #pins = new Set<number>();
  #lastPin = 0;
  /** Each listener, with the number of the last pin that it waits for. */
  readonly #pinListeners = new Map<() => void, number>();
  readonly #deletions = new Set<Promise<void>>();
  /** The segments of all checkpoints that a start may open. */
  #checkpointed = new Set<Segment>();

  constructor(options: FolderOptions) {
    this.path = options.path;
    this.segmentBytes = options.segmentBytes ?? 2 ** 20;
    this.#options = options;
    this.warn = options.onWarning;
  }

  /** @throws the errors of the file system, or `STORAGE_FULL`. */
  create(): Segment {
    mkdirSync(this.path, { recursive: true, mode: 0o700 });
    if (this.spareBytes(true) < 0) throw new RaftError('STORAGE_FULL', 'the disk is nearly full');
    const segment = new Segment(this, randomBytes(ID_BYTES).toString('hex'));
    segment.createdAfterPin = this.#lastPin;
    segment.firstPin = this.#lastPin + 1;
    descriptorOf(segment, 'wx+');
    this.#segments.add(segment);
    return segment;
  }

  /** The free bytes of the disk that segments may take. @param usesReserve Whether half of the log's reserve counts. */
  spareBytes(usesReserve: boolean): number {
    const { bavail, frsize } = statfsSync(this.path);
    return bavail * frsize - (usesReserve ? 1 : 2) * (this.#options.minFreeBytes ?? MIN_FREE_BYTES);
  }

  /** Resolves when the deletions that have begun have freed their space. */
  async whenDeleted(): Promise<void> {
    await Promise.all(this.#deletions);
  }

  /** Finds a segment of a checkpoint. @throws {CorruptionError} if it is missing, or has less than `size` bytes. */
  find(id: string, size: number): Segment {
    const file = path.join(this.path, id + SEGMENT_SUFFIX);
    const found = statSync(file, { throwIfNoEntry: false });
    if (found === undefined) throw new CorruptionError(`${file} is missing`);
    if (found.size < size) throw new CorruptionError(`${file} is cut short: it has ${found.size} of ${size} bytes`);
    return new Segment(this, id, found.size, size);
  }

  /** Continues with only the segments of a checkpoint that was opened. */
  adopt(segments: readonly Segment[]): void {
    for (const segment of this.#segments) closeDescriptor(segment);
    this.#segments.clear();
    this.#retired.clear();
    for (const segment of segments) this.#segments.add(segment);
    this.keepOnly(segments);
  }

  /** Deletes the files that an earlier process has left. */
  deleteLeftovers(): void {
    if (!this.isOpen || !existsSync(this.path)) return;
    const known = new Set(Array.from(this.#segments, ({ id }) => id + SEGMENT_SUFFIX));
    for (const name of readdirSync(this.path))
      if (name === DAMAGE_MARK || (name.endsWith(SEGMENT_SUFFIX) && !known.has(name)))
        rmSync(path.join(this.path, name), { force: true });
  }

  /** Makes the flushed bytes of the segments durable, and their names. */
  async sync(segments: readonly Segment[]): Promise<void> {
    if (segments.length === 0) return;
    // An installed snapshot can delete the segments of a checkpoint that it has aborted.
    const unpin = this.pin();
    // The pin must also cover the segments that commands have retired since the checkpoint began.
    for (const segment of segments) if (this.#retired.has(segment)) this.#retired.set(segment, this.#lastPin);
    try {
      for (const segment of segments) if (!segment.isSynced) await this.#withDescriptor(() => segment.sync());
      // The folder and its parent may be new too.
      for (const up of ['.', '..', '../..']) await this.#withDescriptor(() => syncDirectory(path.join(this.path, up)));
    } finally {
      unpin();
    }
  }

  /** Retries `work` while descriptors are lacking: a burst of connections must not fail a sync and stop the group. */
  async #withDescriptor(work: () => Promise<void>): Promise<void> {
    for (;;) {
      try {
        await work();
        return;
      } catch (error) {
        if (!isOutOfDescriptors(error) || !this.isOpen) throw error;
        await sleep(DESCRIPTOR_RETRY_MS);
      }
    }
  }

  /** Keeps the segments of the current state until the result is called. That call is idempotent. */
  pin(): () => void {
    const pin = ++this.#lastPin;
    this.#pins.add(pin);
    return () => {
      this.#pins.delete(pin);
      this.#deleteUnneeded();
      this.#notifyPinListeners();
    };
  }

  /** Calls `listener` once when the current pins have ended, unless the folder is closed. Repeats have no effect. */
  afterPins(listener: () => void): void {
    if (!this.#pinListeners.has(listener)) this.#pinListeners.set(listener, this.#lastPin);
    this.#notifyPinListeners();
  }

  #notifyPinListeners(): void {
    for (const [listener, lastPin] of this.#pinListeners) {
      if (!this.isOpen || this.#hasPin(0, lastPin)) continue;
      this.#pinListeners.delete(listener);
      queueMicrotask(listener);
    }
  }

  /** Keeps the segments of a checkpoint that has begun. */
  keep(segments: readonly Segment[]): void {
    for (const segment of segments) this.#checkpointed.add(segment);
  }

  /** Keeps only the segments that the base of the log needs, since earlier checkpoints cannot be opened any more. */
  keepOnly(segments: readonly Segment[]): void {
    this.#checkpointed = new Set(segments);
    this.#deleteUnneeded();
  }

  /** Retires segments that the state no longer uses. Each is deleted once no checkpoint or view needs it. */
  retire(segments: Iterable<Segment>): void {
    for (const segment of segments) this.#retired.set(segment, this.#lastPin);
    this.#deleteUnneeded();
  }

  /** The bytes that a new checkpoint would free. */
  get obsoleteBytes(): number {
    let bytes = 0;
    for (const segment of this.#retired.keys()) if (this.#checkpointed.has(segment)) bytes += segment.size;
    return bytes;
  }

  /** The names of all segment files, including those whose deletion has failed. */
  listFiles(): string[] {
    return existsSync(this.path) ? readdirSync(this.path).filter((name) => name.endsWith(SEGMENT_SUFFIX)) : [];
  }

  /** The size of all segments. */
  get bytes(): number {
    return [...this.#segments].reduce((sum, { size }) => sum + size, 0);
  }

  /** The size of the segments that a view keeps, and the state no longer uses. */
  get pinnedBytes(): number {
    let bytes = 0;
    for (const [{ firstPin, size }, lastPin] of this.#retired) if (this.#hasPin(firstPin, lastPin)) bytes += size;
    return bytes;
  }

  #deleteUnneeded(): void {
    if (!this.isOpen || this.#retired.size === 0) return;
    for (const [segment, lastPin] of this.#retired) {
      if (this.#checkpointed.has(segment) || this.#hasPin(segment.firstPin, lastPin)) continue;
      this.#retired.delete(segment);
      this.#segments.delete(segment);
      const deletion = segment.delete().catch((error: unknown) => {
        this.warn(`an unused file stays until the next start: ${errorMessage(error)}`);
      });
      this.#deletions.add(deletion);
      void deletion.then(() => this.#deletions.delete(deletion));
    }
  }

  /** Whether a view that is older than the segment keeps it, because a rewrite has moved values into it. */
  hasOlderPin({ firstPin, createdAfterPin }: Segment): boolean {
    return this.#hasPin(firstPin, createdAfterPin);
  }

  #hasPin(first: number, last: number): boolean {
    for (const pin of this.#pins) if (pin >= first) return pin <= last;
    return false;
  }

  describe(segments: readonly Segment[]): CheckpointFiles {
    const minBytes = Object.fromEntries(segments.map(({ id, size }) => [id + SEGMENT_SUFFIX, size]));
    return { folder: this.path, minBytes, damageMarker: DAMAGE_MARK };
  }

  /** Whether a start has to verify every value. During a salvage, it must succeed despite the damage. */
  needsVerification(): boolean {
    if (!this.isSalvaging) return this.#has(DAMAGE_MARK);
    this.warn(`no peer repairs damaged values while ${path.join(this.path, SALVAGE_MARK)} exists`);
    return false;
  }

  #has(mark: string): boolean {
    return existsSync(path.join(this.path, mark));
  }

  get isSalvaging(): boolean {
    return this.#has(SALVAGE_MARK);
  }

  mayDrop(key: Uint8Array): boolean {
    const list = this.#has(DROP_MARK) ? readFileSync(path.join(this.path, DROP_MARK), 'utf8') : '';
    return list.toLowerCase().split(/\s+/).includes(Buffer.from(key).toString('hex'));
  }

  damaged(what: string): Error {
    if (!this.isOpen) return new ClosedError('the store');
    if (this.isVerifying) return new CorruptionError(what);
    if (this.isSalvaging) return new DamagedValueError(`${what}. See "Damage" in docs/kvs-storage.md`);
    const error = new CorruptionError(`${what}. Check the disk, and start the node again: it then asks a peer`);
    try {
      writeFileSync(path.join(this.path, DAMAGE_MARK), '');
    } catch (cause) {
      this.warn(`the damage cannot be recorded, so delete ${this.path} before the next start: ${errorMessage(cause)}`);
    }
    this.#options.onDamage?.(error);
    return error;
  }

  close(): void {
    this.isOpen = false;
    for (const segment of this.#segments) closeDescriptor(segment);
  }
}
