// The backup that a replica keeps for the release before, from before its app changes the format of its log.
import type { StoreId } from '../../model/ids.js';
import type { SnapshotTag } from '../../model/state.js';
import type { RollbackBackupOptions } from '../../ports/log-switch.js';
import { parseSnapshotTag } from '../../ports/snapshot-names.js';
import type { SnapshotOwner } from '../../ports/snapshots.js';
import type { SnapshotDeps } from './deps.js';
import { dropSavedStates, findSavedState } from './diverged-state.js';
import { makeSnapshot } from './make-snapshot.js';

const ROLLBACK_STORE = `${'0'.repeat(31)}1` as StoreId;

/** As `divergedOwnerOf`. A repair that follows the backup must not replace it. */
export function rollbackOwnerOf(owner: SnapshotOwner): SnapshotOwner {
  return { ...owner, store: ROLLBACK_STORE };
}

/** See `LogSwitch.saveBackup`. One from before a restart is used again, if it is recent enough. */
export async function saveRollbackBackup(
  deps: SnapshotDeps,
  { from, clusterVersion, isReadable }: RollbackBackupOptions,
  signal: AbortSignal,
): Promise<{ readonly index: number; readonly location: string } | undefined> {
  const { store, applier, consensus } = deps;
  const owner = rollbackOwnerOf(deps.owner);
  let tag = await findSavedState(store, owner, from);
  if (tag === undefined) {
    await applier.idle();
    const { installing, unreadable } = consensus.state;
    if (applier.busy || applier.applied < from || installing !== undefined || unreadable || !isReadable())
      return undefined;
    const hooks = { isUrgent: () => false };
    ({ tag } = await makeSnapshot({ ...deps, owner }, 'copy', signal, undefined, hooks, clusterVersion));
  }
  await dropSavedStates(store, owner, tag);
  return { index: parseSnapshotTag(tag)?.name.index ?? from, location: store.locate?.(tag) ?? locationOf(tag) };
}

function locationOf(tag: SnapshotTag): string {
  return `${new TextDecoder().decode(tag)} in the snapshot store`;
}
