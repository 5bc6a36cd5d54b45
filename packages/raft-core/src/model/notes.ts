import { CorruptionError, UnknownEntryError } from './errors.js';
import { storeId, type StoreId } from './ids.js';

/** What a store remembers of the cluster beside its promises, so that one that is lost, old or of another cluster is found out. */
export interface Notes {
  /** A committed configuration binds this store to its node (see `Seat`). */
  readonly seated: boolean;
  /** The node has met a bootstrapped cluster while its log was empty: it never bootstraps one. */
  readonly late: boolean;
  /** The newest start of each peer's store that was met, by its incarnation. */
  readonly starts: ReadonlyMap<StoreId, number>;
  /** Has the stores whose start in `starts` came with a history. */
  readonly withHistory?: Pick<ReadonlySet<StoreId>, 'has'> | undefined;
  /** The group does not start on this store any more. Without a `refusal`, because the store is an old copy. */
  readonly outdated?: boolean;
  /** `copy`: a peer has found the original running. `secondCluster`: the node has met an older cluster. */
  readonly refusal?: 'copy' | 'secondCluster' | undefined;
  /** The group is being removed from this store: it never runs here again, and what is left of it goes. */
  readonly removing?: boolean;
  /**
   * The replica was outvoted, and may differ from `index` on. That ends with a peer's snapshot of at least `needed`,
   * or with a replay that has the majority's digest at `mark`. `expected` is the fingerprint of that digest.
   */
  readonly diverged?:
    | { readonly index: number; readonly needed: number; readonly mark: number; readonly expected: number }
    | undefined;
  /** The index of a peer's snapshot that the state comes from, until a majority has confirmed that state. */
  readonly copiedAt?: number | undefined;
}

export const NO_NOTES: Notes = { seated: false, late: false, starts: new Map() };

/** Of a group that is being removed: nothing else about it matters any more. */
const REMOVAL: Notes = { ...NO_NOTES, removing: true };

/** Bytes of notes that every storage has room for. */
export const MAX_NOTES_BYTES = 3072;
/** Starts that are remembered: the newest. */
const MAX_STARTS = 44;
const FORMAT = 1;
/** Behind a start that is in the history of its store. */
const WITH_HISTORY = 2;
const UTF8 = new TextDecoder('utf-8', { fatal: true });

/** A format byte, then JSON in UTF-8: at most `MAX_NOTES_BYTES`. */
export function encodeNotes(notes: Notes): Uint8Array {
  const { seated, late, starts, withHistory, outdated, refusal, removing, diverged, copiedAt } = notes;
  const newest = [...starts]
    .slice(-MAX_STARTS)
    .map((start) => (withHistory?.has(start[0]) ? [...start, WITH_HISTORY] : start));
  const text = new TextEncoder().encode(
    JSON.stringify({
      ...{ seated, late, starts: newest },
      ...(outdated === true && { outdated, refusal }),
      ...(removing === true && { removing }),
      ...(diverged !== undefined && { diverged: [diverged.index, diverged.needed, diverged.mark, diverged.expected] }),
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

/** Whether a removal of the group has begun. Notes of a newer build are for whoever starts the group to find out. */
export function isRemoving(notes: Uint8Array | undefined): boolean {
  return notes?.[0] === FORMAT && decodeNotes(notes).removing === true;
}

/**
 * @throws {UnknownEntryError} on a format of a newer build.
 * @throws {CorruptionError} on what are no notes.
 */
export function decodeNotes(bytes: Uint8Array | undefined): Notes {
  if (bytes === undefined) return NO_NOTES;
  if (bytes[0] !== FORMAT)
    throw new UnknownEntryError(`the notes of a store have format ${String(bytes[0])}: run a newer build`);
  try {
    const { seated, late, starts, outdated, refusal, removing, diverged, copiedAt } = JSON.parse(
      UTF8.decode(bytes.subarray(1)),
    ) as {
      seated: unknown;
      late: unknown;
      starts: [string, number, number?][];
      outdated?: unknown;
      refusal?: unknown;
      removing?: unknown;
      diverged?: [number, number, number, number];
      copiedAt?: number;
    };
    if (typeof seated !== 'boolean' || typeof late !== 'boolean' || !starts.every(([, at]) => Number.isSafeInteger(at)))
      throw new TypeError('a part is of the wrong type');
    if (diverged !== undefined && ![0, 1, 2, 3].every((i) => Number.isSafeInteger(diverged[i])))
      throw new TypeError('an index is no integer');
    if (copiedAt !== undefined && !Number.isSafeInteger(copiedAt)) throw new TypeError('an index is no integer');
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
      ...(copiedAt !== undefined && { copiedAt }),
    };
  } catch (error) {
    throw new CorruptionError('the notes of a store cannot be read', error);
  }
}
