import { type CheckedBackup, readBackup, warnIfNotLocal } from '@lolraft/node/internal';
import type { Warn } from '@lolraft/raft-core/internal';
import type { Settings } from './settings.js';

/** `backupEvery` as a file or an option takes it. */
export function backupPeriodOf({ backupEvery }: Settings): string | undefined {
  return backupEvery === undefined ? undefined : `${backupEvery}ms`;
}

/**
 * Warns of locations that are valid, but probably not what was meant. Returns the options of continuous backup.
 * @throws {InvalidArgumentError}
 */
export function checkLocations(settings: Settings, warn: Warn): CheckedBackup | undefined {
  const { dataDir, snapshots, backupTo: to, backupKeep: keep } = settings;
  warnIfNotLocal(dataDir, 'dataDir', warn);
  if (/^s3:.*\?/.test(snapshots))
    warn('snapshots takes no parameters, so they are part of the prefix: use s3Endpoint, s3Region and s3PathStyle');
  return to === undefined ? undefined : readBackup({ to, every: backupPeriodOf(settings), keep }, warn);
}
