import { TimeSlicer } from '../../internal/time-slicer.js';
import { CorruptionError, SnapshotNotFoundError } from '../../model/errors.js';
import { crc32c } from '../../model/crc32c.js';
import { isCheckpoint } from '../../model/snapshot-record.js';
import type { SnapshotTag, TaggedRecord } from '../../model/state.js';
import type { StoredSnapshot } from '../../ports/app.js';
import type { Clock } from '../../ports/clock.js';
import type { AppliedPosition } from '../../ports/durable-state.js';
import type { SavedSnapshot, SnapshotStore, SnapshotWriter } from '../../ports/snapshots.js';
import type { SessionTable } from '../../sessions/session-table.js';
import { abortable } from '../calls/abortable.js';
import { readSessionTable } from './format/read-session-table.js';
import type { StoredDigests } from '../comparison/result-digest.js';
import type { Outcomes } from '../feed/outcomes.js';
import { loadOutcomes, type StoredOutcomes } from '../feed/stored-outcomes.js';
import { openResource } from './format/resource.js';
import type { Measure, SummedBytes } from './format/resource-blocks.js';
import { openSnapshotBytes } from './parts/open-snapshot.js';

/** Whether the resource itself is corrupt or missing, as opposed to a failure to access the store. */
export function isDamage(error: unknown): boolean {
  return error instanceof CorruptionError || error instanceof SnapshotNotFoundError;
}

/** What the node keeps beside the app's state after the entry at `index`. */
export interface LoadedState {
  readonly index: number;
  /** Log time of the entry at `index`, in milliseconds. */
  readonly time: number;
  readonly sessions: SessionTable;
  readonly outcomes: Outcomes;
  readonly digests: StoredDigests;
  /** For files that are ahead of their checkpoint: see `Divergence.unappliedIndex`. */
  readonly unappliedIndex?: number | undefined;
}

/** A recorded snapshot for the app to read. It remembers read errors, to distinguish them from errors of the app. */
export class RecordedSnapshot implements StoredSnapshot {
  readonly index: number;
  readonly term: number;
  readonly time: number;
  /** The digests from the header, once the resource was opened. */
  digests: StoredDigests = {};
  position: AppliedPosition | undefined;
  readonly #store: SnapshotStore;
  readonly #clock: Clock;
  readonly #signal: AbortSignal;
  readonly #record: TaggedRecord;
  #failure: { readonly error: unknown } | undefined;
  /** The table's bytes, once the resource was opened. */
  #sessions: readonly Uint8Array[] | undefined;
  #outcomes: StoredOutcomes | undefined;

  constructor(store: SnapshotStore, clock: Clock, record: TaggedRecord, signal: AbortSignal) {
    this.index = record.index;
    this.term = record.term;
    this.time = record.time;
    this.#store = store;
    this.#clock = clock;
    this.#record = record;
    this.#signal = signal;
  }

  /** The read error, if there was one. */
  get failure(): { readonly error: unknown } | undefined {
    return this.#failure;
  }

  async *read(): AsyncGenerator<Uint8Array, void, undefined> {
    const slicer = new TimeSlicer(this.#clock);
    const state = this.#open();
    try {
      for (;;) {
        const next = await this.#next(state);
        if (next.done === true) return;
        yield next.value;
        await slicer.yieldIfDue();
      }
    } finally {
      await state.return();
    }
  }

  /** The sessions as of the snapshot's index. @throws {CorruptionError} or an error of the store. */
  async table(): Promise<SessionTable> {
    try {
      if (this.#sessions === undefined) for await (const _ of this.#open()) break;
      return await readSessionTable(this.#sessions ?? [], this.#record.configuration, this.#clock);
    } catch (error) {
      this.#failure ??= { error };
      throw error;
    }
  }

  /** @throws as `table`. */
  async load(): Promise<LoadedState> {
    const sessions = await this.table();
    const outcomes = loadOutcomes(this.#outcomes, this);
    return { index: this.index, time: this.time, sessions, outcomes, digests: this.digests };
  }

  /** Reads the next piece of the state. Only its errors count as read errors, not those of the consumer. */
  async #next(state: AsyncGenerator<Uint8Array, void, undefined>): Promise<IteratorResult<Uint8Array, void>> {
    try {
      return await state.next();
    } catch (error) {
      this.#failure = { error };
      throw error;
    }
  }

  async *#open(): AsyncGenerator<Uint8Array, void, undefined> {
    const signal = this.#signal;
    // An app's close may wait for its install, so a read must end even if the store ignores the signal.
    const bytes = abortable(openSnapshotBytes(this.#store, this.#record.tag, { signal }), signal);
    const { header, sessions, state, close } = await openResource(bytes, {
      allowsCheckpoint: isCheckpoint(this.#record),
    });
    try {
      if (header.index !== this.index || header.term !== this.term)
        throw new CorruptionError(
          `the snapshot at ${this.index} of term ${this.term} turns out to be that at ${header.index} of term ` +
            `${header.term}`,
        );
      this.#sessions = sessions;
      this.digests = header;
      this.#outcomes = header.outcomes;
      this.position = header.checkpoint?.position;
      yield* state;
    } finally {
      await close();
    }
  }
}

export interface StoreHooks {
  /** Whether the snapshot is being waited for. If not, the work is throttled. */
  readonly isUrgent?: () => boolean;
  /** Called with the size of each piece that was written. */
  readonly onStored?: (bytes: number) => void;
}

/** Writes and commits a resource. Only a failed commit can leave data behind. @throws {AbortedError} on abort. */
export async function storePieces(
  writer: SnapshotWriter,
  clock: Clock,
  pieces: AsyncIterable<SummedBytes>,
  signal?: AbortSignal,
  { isUrgent, onStored }: StoreHooks = {},
): Promise<SavedSnapshot> {
  let committing = false;
  try {
    const slicer = new TimeSlicer(clock, { isUrgent });
    for await (const { bytes, checksum } of abortable(pieces, signal)) {
      await writer.write(bytes, checksum);
      onStored?.(bytes.length);
      await slicer.yieldIfDue();
    }
    committing = true;
    return await writer.commit();
  } catch (error) {
    // A failed commit may still have taken effect. Ignore cleanup errors: the original error matters more, and
    // leftovers are collected later.
    await (committing ? writer.suspend() : writer.abort()).catch(() => undefined);
    throw error;
  }
}

/** Reads an entire resource to compute its size and checksum. */
export async function measureResource(
  store: SnapshotStore,
  clock: Clock,
  tag: SnapshotTag,
  signal: AbortSignal,
  onBytes: (read: number) => void,
): Promise<Measure> {
  const slicer = new TimeSlicer(clock);
  let read = 0;
  let crc = 0;
  for await (const piece of openSnapshotBytes(store, tag, { signal })) {
    crc = crc32c(piece, 0, piece.length, crc);
    read += piece.length;
    onBytes(read);
    await slicer.yieldIfDue();
  }
  return { size: read, checksum: crc };
}

/** @throws {CorruptionError} if the sizes or checksums differ. */
export function checkMeasure(found: Measure, expected: Measure): void {
  if (found.size === expected.size && found.checksum === expected.checksum) return;
  throw new CorruptionError(
    `a snapshot has ${found.size} bytes with checksum ${found.checksum}, ` +
      `and not ${expected.size} with ${expected.checksum}`,
  );
}
