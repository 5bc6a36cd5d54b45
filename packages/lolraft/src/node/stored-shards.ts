import type { StoredState } from '@lolraft/raft-core';
import { classifyStore, parseStoredGroupName } from '@lolraft/raft-core/internal';

/** The group that has the map of shards. */
export const DIRECTORY = 'directory';

export function hasShards(stored: StoredState): boolean {
  const hasDirectory = stored.groups.some(({ group }) => parseStoredGroupName(group).group === DIRECTORY);
  return classifyStore(stored).hasJoinedShards || hasDirectory;
}
