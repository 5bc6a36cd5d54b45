import { decodeState } from './decode-state.js';
import { encodeState } from './encode-state.js';

/**
 * The state that a restored cluster begins with: the keys of the backup, without history and without indexes of the old
 * log. Its first leader then advances the revision: see `machine/state/new-revisions.ts`.
 * @throws {CorruptionError | UnknownEntryError} from the iteration, as `decodeState`.
 */
export async function* restoredState(backup: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void, undefined> {
  const former = await decodeState(backup);
  yield* encodeState(former.movedTo(former.revision));
}
