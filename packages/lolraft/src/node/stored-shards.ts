import type { StoredState } from '@lolraft/raft-core';
import { decodeStoreNotes, parseStoredGroupName } from '@lolraft/raft-core/internal';

/** The group that has the map of shards. */
export const DIRECTORY = 'directory';

/** Whether the storage has been part of a running service with shards. It may have any groups then, or none. */
export function hasJoinedShards({ notes }: StoredState): boolean {
  return decodeStoreNotes(notes).note !== undefined;
}

export function hasShards(stored: StoredState): boolean {
  return hasJoinedShards(stored) || stored.groups.some(({ group }) => parseStoredGroupName(group).group === DIRECTORY);
}
