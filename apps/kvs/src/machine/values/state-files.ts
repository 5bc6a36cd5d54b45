import { TimeSlicer } from '@lolraft/app/parts';
import {
  systemClock,
  UnavailableError,
  type Checkpoint,
  CorruptionError,
  type DurableState,
  type StoredSnapshot,
} from '@lolraft/raft-core';
import { type ErasureContext, waitAtMost, errorMessage } from '@lolraft/raft-core/internal';
import { decodeState } from '../snapshot/decode-state.js';
import { Store } from '../state/store.js';
import type { Version } from '../tree/version.js';
import { checkValues } from './check-values.js';
import { decodeCheckpoint, encodeCheckpoint, encodeSegmentTable } from './checkpoint-format.js';
import { REFERENCE_BYTES } from './reference.js';
import { rewrite, selectFitting } from './rewrite.js';
import type { Segment } from './segment.js';
import type { SegmentFolder } from './segment-folder.js';
import { ValueLog } from './value-log.js';
import { reserveDescriptor } from './descriptors.js';

/** A segment is rewritten if less than this fraction is used: in the background, and on request. */
const SPARSE = 1 / 2;
const SPARSE_ON_REQUEST = 0.9;
/** The least gain, in the smallest full segments, that is worth a rewrite and an early checkpoint. */
const REWRITE_SEGMENTS = 2;
const CHECKPOINT_SEGMENTS = 16;
/** Milliseconds that an erasure waits for the views that read its old segments. */
const VIEW_TIMEOUT = 60_000;

/** The bytes that the running rewrites of this process copy. The shards of a node share one disk. */
let plannedBytes = 0;

function unusedBytes(segments: readonly Segment[]): number {
  return segments.reduce((sum, { size, used }) => sum + size - used, 0);
}

/** The app that has the state. */
export interface StateHolder {
  current(): Store;
  /** Replaces the state by the result of `load`, which reads `snapshot`, unless that rejects. */
  replace(load: () => Promise<Store>, snapshot: StoredSnapshot | undefined): Promise<void>;
}

/** Takes and opens the checkpoints of a store whose values are in segments, and gives unused space back. */
export class StateFiles implements DurableState {
  /** A leader of 0.4.0 can keep its group below this version, whose oldest builds cannot open the files. */
  readonly sinceClusterVersion = 6;
  readonly #folder: SegmentFolder;
  readonly #state: StateHolder;
  /** The segments of the last checkpoint that was begun. */
  #begun: readonly Segment[] = [];
  /** A promise for each open checkpoint, which resolves when the checkpoint is released. */
  readonly #openCheckpoints = new Set<Promise<void>>();
  #rewriting: Promise<void> | undefined;
  /** Whether the last rewrite has left out segments, because the disk had no space for their values. */
  #lacksSpace = false;
  /** The largest size of the state since the last checkpoint or snapshot. */
  #peakBytes = 0;
  #requestCheckpoint: (() => Promise<unknown>) | undefined;

  constructor(folder: SegmentFolder, state: StateHolder) {
    this.#folder = folder;
    this.#state = state;
  }

  get #values(): ValueLog | undefined {
    return this.#state.current().history.values;
  }

  /** See `RaftApp.install`. */
  async install(snapshot: StoredSnapshot | undefined): Promise<void> {
    const folder = this.#folder;
    folder.isOpen = true;
    folder.deleteLeftovers();
    const previous = this.#values;
    const values = new ValueLog(folder);
    try {
      await this.#state.replace(
        async () => (snapshot === undefined ? Store.empty(values) : decodeState(snapshot.read(), { values })),
        snapshot,
      );
    } finally {
      folder.retire((this.#values === values ? previous : values)?.segments ?? []);
    }
    folder.keepOnly([]);
  }

  open(checkpoint: StoredSnapshot): Promise<void> {
    const folder = this.#folder;
    folder.isOpen = true;
    return this.#state.replace(async () => {
      folder.isVerifying = true;
      const store = await decodeCheckpoint(checkpoint.read(), folder).finally(() => {
        folder.isVerifying = false;
      });
      folder.adopt(store.history.values?.segments ?? []);
      folder.deleteLeftovers();
      return store;
    }, checkpoint);
  }

  checkpoint(): Checkpoint {
    this.#values?.tidy();
    const segments = this.#values?.segments ?? [];
    // A full disk fails only the checkpoint here. In `sync`, it would stop the group.
    for (const segment of segments) segment.flush();
    const table = encodeSegmentTable(segments);
    const view = this.#state.current().clone();
    this.#begun = segments;
    this.#folder.keep(segments);
    this.saved();
    let resolve: () => void;
    const released = new Promise<void>((done) => {
      resolve = done;
    });
    this.#openCheckpoints.add(released);
    return {
      files: this.#folder.describe(segments),
      sync: () => this.#folder.sync(segments),
      read: () => encodeCheckpoint(table, view),
      release: () => {
        this.#openCheckpoints.delete(released);
        resolve();
      },
    };
  }

  size(): number {
    return this.#state.current().memoryBytes;
  }

  checkpointRecorded(): void {
    this.#folder.keepOnly(this.#begun);
    // A rewrite that ended at a full disk may have space now.
    this.#considerRewrite();
  }

  /** Resets the peak size of the state. Call it when a snapshot of the state begins. */
  saved(): void {
    this.#peakBytes = this.#state.current().memoryBytes;
  }

  /** Whether a checkpoint would free more disk space than the state needs, or space that a rewrite waits for. */
  get wantsCheckpoint(): boolean {
    if (this.#rewriting !== undefined) return false;
    if (this.#awaitsCheckpoint) return true;
    const bytes = this.#state.current().memoryBytes;
    const gain = Math.max(this.#peakBytes - bytes, this.#folder.obsoleteBytes);
    return gain >= Math.max(bytes, CHECKPOINT_SEGMENTS * this.#folder.segmentBytes);
  }

  /**
   * Sets how to request a checkpoint. A group reads `wantsCheckpoint` only if it has new entries, but a rewrite may end
   * after the last checkpoint.
   */
  requestCheckpointsBy(request: () => Promise<unknown>): void {
    this.#requestCheckpoint = request;
  }

  get #awaitsCheckpoint(): boolean {
    return this.#lacksSpace && this.#folder.obsoleteBytes >= CHECKPOINT_SEGMENTS * this.#folder.segmentBytes;
  }

  /** Tracks the peak size, and starts a rewrite if one is due. Call it after the state has changed. */
  changed(): void {
    reserveDescriptor();
    this.#peakBytes = Math.max(this.#peakBytes, this.#state.current().memoryBytes);
    if (this.#values?.tidy(this.#folder.segmentBytes) === true) this.#considerRewrite();
  }

  /**
   * Rewrites the segments that have unused space. The next checkpoint frees it.
   * @returns the unused bytes that it has skipped because of views, and whether the disk was too full for the rest.
   * @throws {CorruptionError}
   */
  async defragment(): Promise<{ skippedBytes: number; lacksSpace: boolean }> {
    while (this.#rewriting !== undefined) await this.#rewriting;
    const { sparse, skipped } = this.#sparseSegments(SPARSE_ON_REQUEST);
    await this.#beginRewrite(sparse, true);
    return { skippedBytes: unusedBytes(skipped), lacksSpace: this.#lacksSpace && sparse.some(({ used }) => used > 0) };
  }

  /** Rewrites all segments. One whose values are shared can count as fully used, and still have a deleted value. */
  async eraseDeleted({ checkpoint, signal }: ErasureContext): Promise<void> {
    const folder = this.#folder;
    while (this.#rewriting !== undefined) await this.#rewriting;
    const old = new Set(folder.listFiles());
    if (old.size === 0) return;
    const segments = this.#values?.segments ?? [];
    await this.#beginRewrite(segments, true);
    await checkpoint();
    // The request may have shared a checkpoint that began before the rewrite had ended.
    if (folder.obsoleteBytes > 0) await checkpoint();
    if (segments.some(({ used }) => used > 0))
      throw new UnavailableError(`the values in ${folder.path} cannot be copied: free disk space`, 'not_applied');
    if (folder.pinnedBytes > 0)
      await waitAtMost(systemClock(), new Promise<void>((resolve) => this.afterViews(resolve)), VIEW_TIMEOUT, signal);
    await folder.whenDeleted();
    if (folder.listFiles().some((name) => old.has(name)))
      throw new UnavailableError(
        `old files stay in ${folder.path}: a backup, read or watch holds them, or they cannot be deleted`,
        'not_applied',
      );
  }

  /** Calls `listener` when the current views have ended, unless the files are closed by then. */
  afterViews(listener: () => void): void {
    this.#folder.afterPins(listener);
  }

  /** The disk space that the segments use. It resolves when the deletions that have begun have ended. */
  async diskUse(): Promise<Pick<SegmentFolder, 'bytes' | 'obsoleteBytes' | 'pinnedBytes'>> {
    const { bytes, obsoleteBytes, pinnedBytes } = this.#folder;
    await this.#folder.whenDeleted();
    return { bytes, obsoleteBytes, pinnedBytes };
  }

  /**
   * Reads all values in steps. Damage is only reported.
   * @returns false if it has ended early, because the state is not loaded yet, or was replaced or closed.
   */
  *check(onDamage: (version: Version, error: CorruptionError, isCurrent: boolean) => void): Generator<void, boolean> {
    const folder = this.#folder;
    const values = this.#values;
    const read = (version: Version, isCurrent: boolean): void => {
      const { isVerifying } = folder;
      folder.isVerifying = true;
      try {
        version.copyValue(Buffer.allocUnsafe(version.valueLength), 0);
      } catch (error) {
        if (!(error instanceof CorruptionError)) throw error;
        onDamage(version, error, isCurrent);
      } finally {
        folder.isVerifying = isVerifying;
      }
    };
    const steps = checkValues(() => this.#state.current(), read);
    while (values !== undefined && this.#values === values && folder.isOpen) {
      if (steps.next().done === true) return true;
      yield;
    }
    return false;
  }

  #sparseSegments(fraction: number): { sparse: Segment[]; skipped: Segment[] } {
    const all = this.#values?.segments.filter(({ used, size }) => used < size * fraction) ?? [];
    // A view keeps the source and the target of a rewrite. If targets were rewritten too, it would keep ever more.
    const isSkipped = (segment: Segment): boolean => segment.used > 0 && this.#folder.hasOlderPin(segment);
    return { sparse: all.filter((segment) => !isSkipped(segment)), skipped: all.filter(isSkipped) };
  }

  readonly #considerRewrite = (): void => {
    if (this.#rewriting !== undefined || this.#awaitsCheckpoint) return;
    this.#lacksSpace = false;
    const { size, history } = this.#state.current();
    const { sparse, skipped } = this.#sparseSegments(SPARSE);
    if (skipped.length > 0) this.afterViews(this.#considerRewrite);
    const gain = unusedBytes(sparse);
    // A rewrite visits every version, so the gain must grow with their number.
    const cost = (history.values?.usedBytes ?? 0) / 4 + (size + history.size) * REFERENCE_BYTES;
    if (gain < Math.max(cost, REWRITE_SEGMENTS * this.#folder.segmentBytes)) return;
    this.#rewriteInBackground(sparse).catch((error: unknown) => {
      this.#folder.warn(`unused space in ${this.#folder.path} was not freed: ${errorMessage(error)}`);
    });
  };

  async #rewriteInBackground(sparse: readonly Segment[]): Promise<void> {
    await this.#beginRewrite(sparse, false);
    if (this.#folder.isOpen && this.#folder.obsoleteBytes > 0 && this.wantsCheckpoint)
      await this.#requestCheckpoint?.();
  }

  #beginRewrite(sparse: readonly Segment[], isRequested: boolean): Promise<void> {
    this.#rewriting = this.#rewriteFitting(sparse, isRequested).finally(() => {
      this.#rewriting = undefined;
    });
    return this.#rewriting;
  }

  /**
   * Rewrites only the segments whose values fit on the disk. A rewrite copies in key order, so if it ended at a full
   * disk, it would keep all its segments and the copies too.
   */
  async #rewriteFitting(sparse: readonly Segment[], isRequested: boolean): Promise<void> {
    const values = this.#values;
    if (values === undefined || sparse.length === 0) return;
    values.tidy();
    await this.#folder.whenDeleted();
    if (!this.#folder.isOpen) return;
    // Half of the spare space is left for the writes that arrive meanwhile.
    const { selected, bytes } = selectFitting(sparse, this.#folder.spareBytes(isRequested) / 2 - plannedBytes);
    this.#lacksSpace = selected.size < sparse.length;
    if (bytes === 0) return;
    plannedBytes += bytes;
    try {
      await this.#rewrite(values, selected);
    } finally {
      plannedBytes -= bytes;
    }
  }

  async #rewrite(values: ValueLog, sparse: ReadonlySet<Segment>): Promise<void> {
    const steps = rewrite(() => this.#state.current(), values, sparse);
    const slicer = new TimeSlicer();
    await slicer.pause();
    do {
      if (slicer.areOver()) await slicer.pause();
      while (this.#openCheckpoints.size > 0) await Promise.all(this.#openCheckpoints);
      if (this.#values !== values || !this.#folder.isOpen) return;
    } while (steps.next().done !== true);
    values.tidy();
  }

  /** Closes the files, and changes them no more. */
  close(): void {
    this.#folder.close();
  }
}
