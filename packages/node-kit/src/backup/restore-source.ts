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
  { restore: file, restoreIndex }: Pick<Settings, 'restore' | 'restoreIndex'>,
  backup: AppBackup | undefined,
  warn?: (text: string) => void,
): RestoreSource | undefined {
  if (file === undefined) return undefined;
  let hasWarned = false;
  async function* snapshotIn(name: string): AsyncGenerator<Uint8Array, void, undefined> {
    const imported = await importFile(name, backup);
    if (imported === undefined) return yield* readFile(name);
    if (!hasWarned) for (const text of imported.warnings) warn?.(`${name}: ${text}`);
    hasWarned = true;
    yield* asSnapshot(imported);
  }
  const change = {
    index: (taken: number) => restoreIndex ?? taken + RESTORE_GAP,
    ...(backup?.restored === undefined ? undefined : { state: backup.restored }),
  };
  return () => changeSnapshot(snapshotIn(file), change);
}

/** A warning if the node has a cluster that did not begin with a backup, although it was given one. */
export function ignoredRestore(
  { restore: file, restoreIndex = RESTORE_GAP }: Pick<Settings, 'restore' | 'restoreIndex'>,
  lastIndex: number,
): string | undefined {
  // A node that waits for the leader's state has no entries yet.
  if (file === undefined || lastIndex === 0 || lastIndex >= Math.min(restoreIndex, RESTORE_GAP)) return undefined;
  return `${file} was NOT restored: the data directory has a cluster already. To restore it, use empty directories`;
}
