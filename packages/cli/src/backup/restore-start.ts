import { IdentityMismatchError, type StoredState } from '@lolraft/raft-core';
import type { Settings } from '../settings/settings.js';

type RestoreSettings = Pick<Settings, 'restore' | 'join' | 'initial' | 'dataDir' | 'bootstrap'>;

/** Whether the node bootstraps from the backup by itself, if its data directory is empty. */
function restoresAutomatically({ restore, join, initial, bootstrap }: RestoreSettings): boolean {
  return restore !== undefined && join === undefined && initial === 'new' && bootstrap !== 'manual';
}

/**
 * Refuses a data directory that an earlier start without the backup has bound to another cluster id. Such a node would
 * wait without end, and the other members would wait for it.
 * @throws {IdentityMismatchError}
 */
export function refuseStartWithoutBackup(settings: RestoreSettings, { groups }: StoredState): void {
  if (!restoresAutomatically(settings) || groups.length === 0) return;
  // A restored log begins after its snapshot, and a replica that waits for a leader's state has no members.
  if (groups.every(({ lastIndex, snapshot }) => lastIndex === 0 && snapshot.configuration.voters.length > 0))
    throw new IdentityMismatchError(
      `${settings.restore} cannot be restored: the data directory ${settings.dataDir} was made by a start without ` +
        'it, for another cluster. The directory has no data: delete it, and start the node again',
    );
}
