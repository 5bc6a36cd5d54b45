import { CorruptionError, UnknownEntryError } from './errors.js';
import { storeId, type StoreId } from './ids.js';

/** Local metadata of a store, beside its hard state. Used to detect lost stores, old copies and other clusters. */
export interface Notes {
  /** A committed configuration binds this store to its node (see `Seat`). */
  readonly seated: boolean;
  /** The node saw a bootstrapped cluster while its log was empty, so it never bootstraps one. */
  readonly late: boolean;
  /** The newest incarnation seen of each peer's store. */
  readonly starts: ReadonlyMap<StoreId, number>;
  /** Has the stores whose start in `starts` came with a history. */
  readonly withHistory?: Pick<ReadonlySet<StoreId>, 'has'> | undefined;
  /** The group does not start on this store any more. Without a `refusal`, because the store is an old copy. */
  readonly outdated?: boolean;
  /** `copy`: a peer has found the original running. `secondCluster`: the node has met an older cluster. */
  readonly refusal?: 'copy' | 'secondCluster' | undefined;
  /** The group is being removed from this store. It never runs here again, and its remaining data is deleted. */
  readonly removing?: boolean;
  /**
   * A scan at `mark` has found that the replica differs, from `index` at the earliest. That ends with `keep`, or with
   * a peer's snapshot of at least `needed`. If `expected` is 0 or 1, no majority has confirmed the report.
   */
  readonly diverged?:
    | { readonly index: number; readonly needed: number; readonly mark: number; readonly expected: number }
    | undefined;
  /** @internal The last entry at which the replica has stopped. A replay serves nothing before it has passed it. */
  readonly stoppedAt?: number | undefined;
  /** The index of a peer's snapshot that the state comes from, until a majority has confirmed that state. */
  readonly copiedAt?: number | undefined;
}

export const NO_NOTES: Notes = { seated: false, late: false, starts: new Map() };

/** The notes of a group that is being removed. The other fields no longer matter. */
const REMOVAL: Notes = { ...NO_NOTES, removing: true };

/** The size of notes that every storage must support. */
export const MAX_NOTES_BYTES = 3072;
/** Only this many of the newest starts are stored. */
const MAX_STARTS = 44;
const FORMAT = 1;
/** Flags a start that is in the history of its store. */
const WITH_HISTORY = 2;
const UTF8 = new TextDecoder('utf-8', { fatal: true });

/** A format byte, then JSON in UTF-8: at most `MAX_NOTES_BYTES`. */
export function encodeNotes(notes: Notes): Uint8Array {
  const { seated, late, starts, withHistory, outdated, refusal, removing, diverged, stoppedAt, copiedAt } = notes;
  const newest = [...starts]
    .slice(-MAX_STARTS)
    .map((start) => (withHistory?.has(start[0]) ? [...start, WITH_HISTORY] : start));
  const text = new TextEncoder().encode(
    JSON.stringify({
      seated,
      late,
      starts: newest,
      ...(outdated === true && { outdated, refusal }),
      ...(removing === true && { removing }),
      ...(diverged !== undefined && { diverged: [diverged.index, diverged.needed, diverged.mark, diverged.expected] }),
      ...(stoppedAt !== undefined && { stoppedAt }),
      ...(copiedAt !== undefined && { copiedAt }),
    }),
  );
  const bytes = new Uint8Array(text.length + 1);
  bytes[0] = FORMAT;
  bytes.set(text, 1);
  return bytes;
}

export const REMOVAL_NOTES = encodeNotes(REMOVAL);

/** False for notes of a newer build. */
export function isReadable(notes: Uint8Array | undefined): boolean {
  return notes === undefined || notes[0] === FORMAT;
}

/** Whether removal of the group has begun. False for notes of a newer build, which fail when the group starts. */
export function isRemoving(notes: Uint8Array | undefined): boolean {
  return notes?.[0] === FORMAT && decodeNotes(notes).removing === true;
}

/**
 * @throws {UnknownEntryError} on a format of a newer build.
 * @throws {CorruptionError} if the bytes are not valid notes.
 */
export function decodeNotes(bytes: Uint8Array | undefined): Notes {
  if (bytes === undefined) return NO_NOTES;
  if (bytes[0] !== FORMAT)
    throw new UnknownEntryError(`the notes of a store have format ${String(bytes[0])}: run a newer build`);
  try {
    const { seated, late, starts, outdated, refusal, removing, diverged, stoppedAt, copiedAt } = JSON.parse(
      UTF8.decode(bytes.subarray(1)),
    ) as {
      seated: unknown;
      late: unknown;
      starts: [string, number, number?][];
      outdated?: unknown;
      refusal?: unknown;
      removing?: unknown;
      diverged?: [number, number, number, number];
      stoppedAt?: number;
      copiedAt?: number;
    };
    if (typeof seated !== 'boolean' || typeof late !== 'boolean' || !starts.every(([, at]) => Number.isSafeInteger(at)))
      throw new TypeError('a part is of the wrong type');
    if (diverged !== undefined && ![0, 1, 2, 3].every((i) => Number.isSafeInteger(diverged[i])))
      throw new TypeError('an index is not an integer');
    if (![stoppedAt, copiedAt].every((at = 0) => Number.isSafeInteger(at)))
      throw new TypeError('an index is not an integer');
    const withHistory = new Set(starts.filter(([, , flag]) => flag === WITH_HISTORY).map(([store]) => storeId(store)));
    return {
      seated,
      late,
      starts: new Map(starts.map(([store, at]) => [storeId(store), at])),
      ...(withHistory.size > 0 && { withHistory }),
      outdated: outdated === true,
      ...((refusal === 'copy' || refusal === 'secondCluster') && { refusal }),
      ...(removing === true && { removing }),
      ...(diverged !== undefined && {
        diverged: { index: diverged[0], needed: diverged[1], mark: diverged[2], expected: diverged[3] },
      }),
      ...(stoppedAt !== undefined && { stoppedAt }),
      ...(copiedAt !== undefined && { copiedAt }),
    };
  } catch (error) {
    throw new CorruptionError('the notes of a store cannot be read', error);
  }
}
