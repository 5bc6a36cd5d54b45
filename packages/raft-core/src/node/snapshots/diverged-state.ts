import type { StoreId } from '../../model/ids.js';
import { sameTag } from '../../model/snapshot-record.js';
import type { SnapshotTag } from '../../model/state.js';
import { parseSnapshotTag } from '../../ports/snapshot-names.js';
import type { SnapshotOwner, SnapshotStore } from '../../ports/snapshots.js';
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

/** Deletes the states that are saved under `owner`, except `kept`. */
export async function dropSavedStates(store: SnapshotStore, owner: SnapshotOwner, kept?: SnapshotTag): Promise<void> {
  for await (const { tag } of store.list(owner))
    if (kept === undefined || !sameTag(tag, kept)) await store.delete(owner, tag);
}

/** A complete state under `owner` that has the entry `index`. */
export async function findSavedState(
  store: SnapshotStore,
  owner: SnapshotOwner,
  index: number,
): Promise<SnapshotTag | undefined> {
  for await (const { tag, partial } of store.list(owner))
    if (!partial && (parseSnapshotTag(tag)?.name.index ?? 0) >= index) return tag;
  return undefined;
}

/** Stores the app's state, and replaces an older one. The applier must not begin another batch. */
export async function saveDivergedState(deps: SnapshotDeps, signal: AbortSignal): Promise<void> {
  const { store, applier, consensus } = deps;
  const owner = divergedOwnerOf(deps.owner);
  await applier.idle();
  // A replay must not replace the state from before its restart, whose results clients may have.
  if ((await findSavedState(store, owner, applier.applied)) !== undefined) return;
  if (signal.aborted || applier.busy || consensus.state.installing !== undefined) return;
  const saved = await makeSnapshot({ ...deps, owner }, 'copy', signal, undefined, { isUrgent: () => true });
  await dropSavedStates(store, owner, saved.tag);
}
