import { IdentityMismatchError } from '@lolraft/raft-core';
import type { StoreClass } from '@lolraft/raft-core/internal';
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
export function refuseStartWithoutBackup(settings: RestoreSettings, { kind }: StoreClass): void {
  // A restored store is `used`, because its log begins after the backup.
  if (restoresAutomatically(settings) && (kind === 'prepared' || kind === 'recorded'))
    throw new IdentityMismatchError(
      `${settings.restore} cannot be restored: the data directory ${settings.dataDir} was made by a start without ` +
        'it, for another cluster. The directory has no data: delete it, and start the node again',
    );
}
