import { DEFAULT_GROUP, InvalidArgumentError, type StoredState } from '@lolraft/raft-core';
import { classifyStore, parseStoredGroupName, wasRestored } from '@lolraft/raft-core/internal';
import { type CheckedOptions, restoreName } from './options.js';

/** The group that has the map of shards. */
export const DIRECTORY = 'directory';

function hasShards(stored: StoredState): boolean {
  const hasDirectory = stored.groups.some(({ group }) => parseStoredGroupName(group).group === DIRECTORY);
  return classifyStore(stored).hasJoinedShards || hasDirectory;
}

/** @param group The group that the initial members of the app run. @throws {InvalidArgumentError} */
export function checkShards(stored: StoredState, group: string, name: string, restores: boolean): void {
  if (group !== DIRECTORY && hasShards(stored))
    throw new InvalidArgumentError(`${name} has shards, so app must be the result of shardApp`);
  if (group === DIRECTORY && !hasShards(stored) && classifyStore(stored).hasBootstrapped)
    throw new InvalidArgumentError(
      restores
        ? `restore needs a new folder, but ${name} has an interrupted restore, or the app without shards`
        : `${name} has the data of an app without shards. Save a backup of it, and restore that into new folders`,
    );
}

/** Ignores or refuses the option `restore` for a store that is not new. @throws {InvalidArgumentError} */
export function checkRestoredBefore(stored: StoredState, name: string, options: CheckedOptions): void {
  const store = classifyStore(stored);
  const hasJoined = store.hasJoinedShards || (hasShards(stored) && store.hasBootstrapped);
  const notRead = (why: string): void =>
    options.log(`${restoreName(options)} is not read: ${name} ${why}. Remove the option restore`);
  // Of all shards, only the first shows a restore, and it may be on other nodes.
  if (hasJoined && !stored.groups.some(({ group, lastIndex }) => group === DEFAULT_GROUP && lastIndex > 0))
    notRead('is in use');
  else if (wasRestored(stored)) notRead('was restored before');
  // After `raftctl init`, a follower has no members until the leader has sent it the state.
  else if (store.kind !== 'joining')
    throw new InvalidArgumentError(`restore needs a new folder, but ${name} is in use by a cluster`);
}
