import { Store } from '../state/store.js';
import { decodeState } from './decode-state.js';
import { encodeState } from './encode-state.js';

/**
 * The initial state of a cluster that is restored from a backup: the quotas, and where its tokens stand. Sessions,
 * with their holds and waiters, end with the old cluster.
 *
 * Keeping sessions would be unsafe if anything changed after the backup. A released lock would be held again by a
 * session that its client keeps alive. That session would then be granted the lock under the old token, which is lower
 * than tokens that the old cluster has since granted to others.
 * @throws {CorruptionError | UnknownEntryError} during the iteration, like `decodeState`.
 */
export async function* restoredState(backup: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void, undefined> {
  const backedUp = await decodeState(backup);
  const store = Store.empty();
  // The new cluster continues in the era of the backup.
  store.isRecovered = backedUp.isRecovered;
  store.tokens = backedUp.tokens;
  store.isUpgraded = backedUp.isUpgraded;
  for (const { name, quotas } of backedUp.trees.namespaces.values())
    if (quotas !== undefined) store.putNamespace({ ...store.namespace(name), quotas });
  yield* encodeState(store);
}
