import { changeSnapshot, RESTORE_GAP, type RestoreSource, DEFAULT_GROUP, type StoredState } from '@lolraft/raft-core';
import { parseStoredGroupName, readResourceHeader, openResource } from '@lolraft/raft-core/internal';
import type { Settings } from '../settings/settings.js';
import type { AppBackup } from './app-backup.js';
import { asSnapshot, importFile } from './import-file.js';
import { readFile } from './read-file.js';

export { RESTORE_GAP };

/** The highest first index of a restored log. It leaves enough safe integers for later log indexes. */
export const MAX_RESTORE_INDEX = 2 ** 52;

/**
 * The snapshot from which a new cluster bootstraps; undefined if nothing is restored.
 * @param warn Receives each warning about an imported backup once.
 */
export function restoreSource(
  { restore: file, restoreIndex, join }: Pick<Settings, 'restore' | 'restoreIndex'> & Partial<Pick<Settings, 'join'>>,
  backup: AppBackup | undefined,
  warn?: (text: string) => void,
  hasShards = false,
): RestoreSource | undefined {
  return file === undefined || join !== undefined
    ? undefined
    : sourceOf(file, { backup, restoreIndex, hasShards, warn });
}

interface SourceOptions {
  readonly backup: AppBackup | undefined;
  readonly restoreIndex: number | undefined;
  readonly hasShards: boolean;
  readonly warn: ((text: string) => void) | undefined;
}

/** Like `restoreSource`, but first lets the app read the backup. @throws {RaftError} */
export async function verifiedSource(file: string, options: SourceOptions): Promise<RestoreSource> {
  const { backup, hasShards } = options;
  // The import is lazy, because commands that run no node load this module too.
  const { verifyBackup } = await import('@lolraft/node/internal');
  const isSnapshot = (await importFile(file, backup, hasShards)) === undefined;
  if (isSnapshot) await verifyBackup(file, (snapshot) => backup?.read(snapshot.read()));
  return sourceOf(file, options);
}

function sourceOf(file: string, { backup, restoreIndex, hasShards, warn }: SourceOptions): RestoreSource {
  let isImported = false;
  async function* snapshotIn(name: string): AsyncGenerator<Uint8Array, void, undefined> {
    const imported = await importFile(name, backup, hasShards);
    if (imported === undefined) return yield* readFile(name);
    if (!isImported) for (const text of imported.warnings) warn?.(`${name}: ${text}`);
    isImported = true;
    yield* asSnapshot(imported);
  }
  const restored = backup?.restored;
  const state =
    restored &&
    async function* (taken: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void, undefined> {
      yield* isImported ? restored(taken) : restored(taken, () => stateIn(file), await splitKeysIn(file));
    };
  const change = {
    index: (snapshotIndex: number) => restoreIndex ?? snapshotIndex + RESTORE_GAP,
    ...(state === undefined ? undefined : { state }),
  };
  const source: RestoreSource = () => changeSnapshot(snapshotIn(file), change);
  return backup?.forFirstGroup?.(source) ?? source;
}

async function splitKeysIn(file: string): Promise<readonly string[] | undefined> {
  return (await readResourceHeader(readFile(file))).splitKeys;
}

async function* stateIn(file: string): AsyncGenerator<Uint8Array, void, undefined> {
  const { state, close } = await openResource(readFile(file));
  try {
    yield* state;
  } finally {
    await close();
  }
}

/** A warning if the node does not use the backup that it was given. */
export function ignoredRestore(
  { restore: file, restoreIndex = RESTORE_GAP, join }: Pick<Settings, 'restore' | 'restoreIndex' | 'join'>,
  { groups }: StoredState,
): string | undefined {
  if (file === undefined) return undefined;
  if (join !== undefined) return `${file} is not used: a node that joins gets its state from the leader`;
  const lastIndex = groups.find(({ group }) => parseStoredGroupName(group).group === DEFAULT_GROUP)?.lastIndex ?? 0;
  // The node restores the file now, or waits for the leader's state.
  if (lastIndex === 0) return undefined;
  if (lastIndex < Math.min(restoreIndex, RESTORE_GAP))
    return `${file} was NOT restored: the data directory has a cluster already. To restore it, use empty directories`;
  return (
    `${file} is not read: the data directory has the cluster of an earlier restore. To restore this file, start ` +
    'every member with an empty directory. Otherwise, remove the setting restore'
  );
}
