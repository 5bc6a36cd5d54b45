import { changeSnapshot, RESTORE_GAP, type RestoreSource } from '@lolraft/raft-core';
import type { Settings } from '../settings.js';
import type { AppBackup } from './app-backup.js';
import { asSnapshot, importFile } from './import-file.js';
import { readFile } from './read-file.js';

export { RESTORE_GAP };

/** So that the indexes behind it last too. */
export const MAX_RESTORE_INDEX = 2 ** 52;

/**
 * What a new cluster is founded from; undefined if nothing is restored.
 * @param warn receives each warning about a backup of another product once.
 */
export function restoreSource(
  settings: Pick<Settings, 'restore' | 'restoreIndex'> & Partial<Pick<Settings, 'clusterToken' | 'bootstrap'>>,
  backup: AppBackup | undefined,
  warn?: (text: string) => void,
): RestoreSource | undefined {
  const { restore: file, restoreIndex, clusterToken = '', bootstrap } = settings;
  if (file === undefined) return undefined;
  const token = bootstrap === 'manual' ? '' : clusterToken;
  const restored = backup?.restored;
  let hasWarned = false;
  async function* snapshotIn(name: string): AsyncGenerator<Uint8Array, void, undefined> {
    const imported = await importFile(name, backup);
    if (imported === undefined) return yield* readFile(name);
    if (!hasWarned) for (const text of imported.warnings) warn?.(`${name}: ${text}`);
    hasWarned = true;
    yield* asSnapshot(imported);
  }
  return () => {
    // `changeSnapshot` computes the index before the state.
    let indexGap: number | undefined;
    return changeSnapshot(snapshotIn(file), {
      index: (taken) => {
        if (restoreIndex !== undefined) indexGap = restoreIndex - taken;
        return restoreIndex ?? taken + RESTORE_GAP;
      },
      state: (state) => restored?.(state, { token, indexGap }) ?? state,
    });
  };
}
