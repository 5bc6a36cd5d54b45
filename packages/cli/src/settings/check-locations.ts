import { existsSync } from 'node:fs';
import type { RestoreOptions } from '@lolraft/node';
import { type CheckedBackup, readBackup, warnIfNotLocal, checkRestoreEarly } from '@lolraft/node/internal';
import type { Warn } from '@lolraft/raft-core/internal';
import type { Settings } from './settings.js';

/** `backupEvery` as a file or an option takes it. */
export function backupPeriodOf({ backupEvery }: Settings): string | undefined {
  return backupEvery === undefined ? undefined : `${backupEvery}ms`;
}

/** The settings of a restore, as the option `restore` of `start`. */
export function restoreOptionOf(settings: Settings): string | RestoreOptions | undefined {
  const { restore: from, restoreAt: at, restoreBefore: before, restoreCluster: cluster } = settings;
  return from === undefined || (at ?? before ?? cluster) === undefined ? from : { from, at, before, cluster };
}

/**
 * Warns of locations that are valid, but probably not what was meant. Returns the options of continuous backup.
 * @throws {InvalidArgumentError}
 */
export function checkLocations(settings: Settings, warn: Warn): CheckedBackup | undefined {
  const { dataDir, snapshots, backupTo: to, backupKeep: keep } = settings;
  warnIfNotLocal(dataDir, 'dataDir', warn);
  if (snapshots.startsWith('dir:')) warnIfNotLocal(snapshots.slice('dir:'.length), 'snapshots', warn);
  checkRestoreEarly(restoreOptionOf(settings), existsSync(dataDir) || settings.join !== undefined, warn);
  if (/^s3:.*\?/.test(snapshots))
    warn('snapshots takes no parameters, so they are part of the prefix: use s3Endpoint, s3Region and s3PathStyle');
  return to === undefined ? undefined : readBackup({ to, every: backupPeriodOf(settings), keep }, warn);
}
