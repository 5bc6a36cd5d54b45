import { changeSnapshot, RESTORE_GAP, type RestoreSource } from '@lolraft/raft-core';
import type { Settings } from '../settings.js';
import type { AppBackup } from './app-backup.js';
import { readFile } from './read-file.js';

export { RESTORE_GAP };

/** So that the indexes behind it last too. */
export const MAX_RESTORE_INDEX = 2 ** 52;

/** What a new cluster is founded from; undefined if nothing is restored. */
export function restoreSource(
  settings: Pick<Settings, 'restore' | 'restoreIndex'> & Partial<Pick<Settings, 'clusterToken' | 'bootstrap'>>,
  backup: AppBackup | undefined,
): RestoreSource | undefined {
  const { restore: file, restoreIndex, clusterToken = '', bootstrap } = settings;
  if (file === undefined) return undefined;
  const token = bootstrap === 'manual' ? '' : clusterToken;
  const restored = backup?.restored;
  return () => {
    // `changeSnapshot` computes the index before the state.
    let indexGap: number | undefined;
    return changeSnapshot(readFile(file), {
      index: (taken) => {
        if (restoreIndex !== undefined) indexGap = restoreIndex - taken;
        return restoreIndex ?? taken + RESTORE_GAP;
      },
      state: (state) => restored?.(state, { token, indexGap }) ?? state,
    });
  };
}
