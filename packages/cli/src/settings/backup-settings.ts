import { InvalidArgumentError } from '@lolraft/raft-core';
import { parseDuration } from '@lolraft/raft-core/internal';
import { checkArchive } from '@lolraft/node/internal';
import { fail, integer, pathOf, type RawSettings, text } from './raw-settings.js';
import type { Settings } from './settings.js';

type BackupSettings = Pick<Settings, `backup${'To' | 'Every' | 'Keep'}` | `restore${'At' | 'Before' | 'Cluster'}`>;

/** The settings of continuous backup, and of a restore from its archive. @throws {InvalidArgumentError} */
export function backupSettings(raw: RawSettings): BackupSettings {
  const needs = { backupTo: ['backupEvery', 'backupKeep'], restore: ['restoreAt', 'restoreBefore', 'restoreCluster'] };
  for (const [needed, keys] of Object.entries(needs))
    for (const key of keys)
      if (raw[key] !== undefined && raw[needed] === undefined)
        throw new InvalidArgumentError(`${key} needs ${needed}, which names the archive`);
  const count = (key: string): number | undefined =>
    raw[key] === undefined ? undefined : integer(raw, key, 0, Number.MAX_SAFE_INTEGER);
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
    restoreAt: text(raw, 'restoreAt'),
    restoreBefore: count('restoreBefore'),
    restoreCluster: text(raw, 'restoreCluster'),
  };
}
