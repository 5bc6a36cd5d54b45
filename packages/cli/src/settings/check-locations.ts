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
  const target = { at, before, cluster, acceptDifferences: settings.restoreAcceptDifferences };
  return from === undefined || Object.values(target).every((each) => each === undefined) ? from : { from, ...target };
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
  if (to === undefined) return undefined;
  const { backupRetention: retention, backupPrune: prune, backupRestoreIfEmpty: restoreIfEmpty } = settings;
  return readBackup({ to, every: backupPeriodOf(settings), keep, retention, prune, restoreIfEmpty }, warn);
}
