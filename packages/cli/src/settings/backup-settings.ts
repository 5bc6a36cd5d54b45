import { InvalidArgumentError } from '@lolraft/raft-core';
import { parseDuration } from '@lolraft/raft-core/internal';
import { checkArchive } from '@lolraft/node/internal';
import { choice, fail, integer, pathOf, type RawSettings, text } from './raw-settings.js';
import type { Settings } from './settings.js';

type BackupSettings = Pick<
  Settings,
  | `backup${'To' | 'Every' | 'Keep' | 'Retention' | 'Prune' | 'RestoreIfEmpty'}`
  | `restore${'At' | 'Before' | 'Cluster' | 'AcceptDifferences'}`
>;

/** The settings of continuous backup, and of a restore from its archive. @throws {InvalidArgumentError} */
export function backupSettings(raw: RawSettings): BackupSettings {
  const needs = {
    backupTo: ['backupEvery', 'backupKeep', 'backupRetention', 'backupPrune', 'backupRestoreIfEmpty'],
    restore: ['restoreAt', 'restoreBefore', 'restoreCluster', 'restoreAcceptDifferences'],
  };
  for (const [needed, keys] of Object.entries(needs))
    for (const key of keys)
      if (raw[key] !== undefined && raw[needed] === undefined)
        throw new InvalidArgumentError(`${key} needs ${needed}, which names the archive`);
  const count = (key: string): number | undefined =>
    raw[key] === undefined ? undefined : integer(raw, key, 0, Number.MAX_SAFE_INTEGER);
  const flag = (key: string): boolean | undefined =>
    raw[key] === undefined ? undefined : choice(raw, key, 'true', ['true', 'false']) === 'true';
  const period = text(raw, 'backupEvery');
  // As milliseconds, 24 would delete all but the last moments of an archive.
  const every = period === undefined ? undefined : parseDuration(period, 'backupEvery', { needsUnit: true });
  if (every === 0) fail('backupEvery', 'above 0', period);
  const to = pathOf(raw, 'backupTo');
  if (to !== undefined) checkArchive(to, 'backupTo');
  return {
    backupTo: to,
    backupEvery: every,
    backupKeep: count('backupKeep'),
    backupRetention: text(raw, 'backupRetention'),
    backupPrune: flag('backupPrune'),
    backupRestoreIfEmpty: flag('backupRestoreIfEmpty'),
    restoreAcceptDifferences: flag('restoreAcceptDifferences'),
    restoreAt: text(raw, 'restoreAt'),
    restoreBefore: count('restoreBefore'),
    restoreCluster: text(raw, 'restoreCluster'),
  };
}
