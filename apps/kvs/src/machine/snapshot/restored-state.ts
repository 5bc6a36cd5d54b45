import type { Store } from '../state/store.js';
import type { Version } from '../tree/version.js';
import { check } from './check.js';
import { decodeState, decodeWithoutValues, readRecords } from './decode-state.js';
import { encodeState, type Records } from './encode-state.js';

/** More than `encodeState` takes between two pieces. */
const READ_AHEAD_BYTES = 128 * 1024;

/**
 * The state that a restored cluster begins with: the keys of the backup, without history and without indexes of the old
 * log. Its first leader then advances the revision: see `machine/state/new-revisions.ts`.
 * @param reopen Reads the backup again. Without it, all values are kept in memory.
 * @param minRevision The state has at least this revision.
 * @throws {CorruptionError | UnknownEntryError} from the iteration, as `decodeState`.
 */
export async function* restoredState(
  backup: AsyncIterable<Uint8Array>,
  reopen?: () => AsyncIterable<Uint8Array>,
  minRevision = 0,
): AsyncGenerator<Uint8Array, void, undefined> {
  const restored = (former: Store): Store => former.movedTo(Math.max(former.revision, minRevision));
  if (reopen === undefined) return yield* encodeState(restored(await decodeState(backup)));
  const store = restored(await decodeWithoutValues(backup));
  yield* encodeWithRecords(store, store, readRecords(reopen()));
}

/**
 * Encodes a store without history, with these records as its keys. `encodeState` cannot wait for a record, so they are
 * read ahead.
 * @throws {CorruptionError} from the iteration, if the records do not have these totals.
 */
export async function* encodeWithRecords(
  store: Store,
  { size, bytes }: Omit<Records, 'walk'>,
  batches: AsyncIterable<readonly Version[]>,
): AsyncGenerator<Uint8Array, void, undefined> {
  const queue: Version[] = [];
  let taken = 0;
  let queuedBytes = 0;
  let missingBytes = bytes;
  const next = (): Version | undefined => {
    const record = queue[taken++];
    queuedBytes -= record?.recordLength ?? 0;
    missingBytes -= record?.size ?? 0;
    return record;
  };
  const pieces = encodeState(store, undefined, { size, bytes, walk: () => ({ next }) });
  for await (const batch of batches) {
    queue.splice(0, taken);
    taken = 0;
    for (const record of batch) {
      queue.push(record);
      queuedBytes += record.recordLength;
    }
    while (queuedBytes > READ_AHEAD_BYTES) {
      const piece = pieces.next();
      check(piece.done !== true, 'it has ended before its last key');
      yield piece.value;
    }
  }
  yield* pieces;
  check(missingBytes === 0, 'it has changed while it was read');
}
