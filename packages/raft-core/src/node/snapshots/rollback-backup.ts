// The backup that a replica keeps for the release before, from before its app changes the format of its log.
import { crc32c } from '../../model/crc32c.js';
import type { GroupId, StoreId } from '../../model/ids.js';
import { hostOfReplica } from '../../model/replica-ids.js';
import { parseStoredMemberName } from '../../model/replica-names.js';
import type { SnapshotTag } from '../../model/state.js';
import type { Clock } from '../../ports/clock.js';
import type { RollbackBackupOptions } from '../../ports/log-switch.js';
import { drawNonce, parseSnapshotTag } from '../../ports/snapshot-names.js';
import type { SnapshotOwner, SnapshotStore } from '../../ports/snapshots.js';
import type { SnapshotDeps } from './deps.js';
import { dropSavedStates, findSavedState } from './diverged-state.js';
import type { SummedBytes } from './format/resource-blocks.js';
import { makeSnapshot } from './make-snapshot.js';
import { storePieces } from './stored.js';

const ROLLBACK_STORE = `${'0'.repeat(31)}1` as StoreId;

/** The owner of the rollback backup, separate as in `divergedOwnerOf`. A later repair must not replace the backup. */
export function rollbackOwnerOf(owner: SnapshotOwner): SnapshotOwner {
  return { ...owner, store: ROLLBACK_STORE };
}

/** See `LogSwitch.saveBackup`. A backup from before a restart is used again, if it is recent enough. */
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

/** The owner of a host's backup of all shards. It outlasts the host's replicas. */
export function serviceOwnerOf({ cluster, node }: Pick<SnapshotOwner, 'cluster' | 'node'>): SnapshotOwner {
  const host = hostOfReplica(parseStoredMemberName(node));
  return { cluster, group: 'all-shards' as GroupId, node: host, store: ROLLBACK_STORE };
}

/** See `RaftHost.saveRollbackBackup`. */
export async function saveServiceBackup(
  { store, clock, owner }: { readonly store: SnapshotStore; readonly clock: Clock; readonly owner: SnapshotOwner },
  backup: AsyncIterable<Uint8Array>,
  signal: AbortSignal,
): Promise<string> {
  async function* summed(): AsyncGenerator<SummedBytes> {
    for await (const bytes of backup) yield { bytes, checksum: crc32c(bytes) };
  }
  // The shards have many positions, so the name has none of them.
  const name = { index: 1, term: 1, nonce: drawNonce(() => clock.random(), 'plain') };
  const { tag } = await storePieces(await store.create(owner, name, signal), clock, summed(), signal);
  await dropSavedStates(store, owner, tag);
  return store.locate?.(tag) ?? locationOf(tag);
}

function locationOf(tag: SnapshotTag): string {
  return `${new TextDecoder().decode(tag)} in the snapshot store`;
}
