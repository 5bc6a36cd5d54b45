import { InvalidArgumentError } from '@lolraft/raft-core';
import { milliseconds } from '../client/input/numbers.js';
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
  const every = text(raw, 'backupEvery');
  // As milliseconds, 24 would delete all but the last moments of an archive.
  if (every !== undefined && /^\d+$/.test(every)) fail('backupEvery', 'a time with a unit, such as 24h', every);
  return {
    backupTo: pathOf(raw, 'backupTo'),
    backupEvery: every === undefined ? undefined : milliseconds(every, 'backupEvery'),
    backupKeep: count('backupKeep'),
    restoreAt: text(raw, 'restoreAt'),
    restoreBefore: count('restoreBefore'),
    restoreCluster: text(raw, 'restoreCluster'),
  };
}
