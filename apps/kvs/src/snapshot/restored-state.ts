import { createHash } from 'node:crypto';
import type { AppBackup } from '@lolraft/node-kit';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { decodeState } from './decode-state.js';
import { encodeState } from './encode-state.js';

/**
 * So many revisions lie between a backup and the cluster that is founded from it: more than the old cluster can have come to since, at one for each entry of its
 * log. At ten thousand in a second they last for three years and a half.
 */
const RESTORE_GAP = 2 ** 40;
/** So many bytes of a hash give a number below `RESTORE_GAP`. */
const GAP_BYTES = 5;

type Restore = NonNullable<Parameters<NonNullable<AppBackup['restored']>>[1]>;

/**
 * What a new cluster begins with that is founded from a backup: the same keys, and no past, at a revision that the old cluster has never come to.
 * Whoever remembers a revision of the old cluster would else compare with it, and find it again at another value.
 * @throws {CorruptionError | UnknownEntryError} from the iteration, as `decodeState`.
 */
export async function* restoredState(
  taken: AsyncIterable<Uint8Array>,
  restore: Restore = { token: '', indexGap: undefined },
): AsyncGenerator<Uint8Array, void, undefined> {
  const former = await decodeState(taken);
  const revision = former.revision + gapOf(restore);
  if (!Number.isSafeInteger(revision))
    throw new InvalidArgumentError(`no revisions are left behind ${former.revision}, that of the backup`);
  yield* encodeState(former.movedTo(revision));
}

/**
 * Two restores of one backup must not have the same revisions, and neither knows of the other. So the cluster token
 * selects one of 2^40 beginnings. A restore index gives a beginning above all of those, and one that rises with it: an
 * entry of the log makes at most one revision, so a cluster that begins at a later index has later revisions.
 */
function gapOf({ token, indexGap }: Restore): number {
  if (indexGap !== undefined) return 2 * RESTORE_GAP + indexGap;
  return RESTORE_GAP + (token === '' ? 0 : createHash('sha256').update(token).digest().readUIntBE(0, GAP_BYTES));
}
