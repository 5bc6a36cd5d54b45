import type { StoreId } from '../../model/ids.js';
import { sameTag } from '../../model/snapshot-record.js';
import type { SnapshotOwner } from '../../ports/snapshots.js';
import { makeSnapshot } from './make-snapshot.js';
import type { SnapshotDeps } from './deps.js';

const NO_STORE = '0'.repeat(32) as StoreId;

/**
 * The owner of a diverged replica's saved state. It is a separate owner, so that the state is never offered or
 * collected.
 */
export function divergedOwnerOf(owner: SnapshotOwner): SnapshotOwner {
  return { ...owner, store: NO_STORE };
}

/** Stores the app's state for inspection, replacing any earlier one. The app must be idle. Never rejects. */
export async function keepDivergedState(deps: SnapshotDeps, signal: AbortSignal): Promise<void> {
  const { store, events, group } = deps;
  const owner = divergedOwnerOf(deps.owner);
  try {
    const kept = await makeSnapshot({ ...deps, owner }, 'copy', signal, undefined, { isUrgent: () => true });
    for await (const { tag } of store.list(owner)) if (!sameTag(tag, kept.tag)) await store.delete(owner, tag);
  } catch (error) {
    if (!signal.aborted) events.emit('snapshotFailed', { group, what: 'take', error });
  }
}
