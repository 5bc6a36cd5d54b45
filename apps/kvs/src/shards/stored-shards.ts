import { InvalidArgumentError, type StoredState } from '@lolraft/raft-core';
import { decodeStoreNotes, parseStoredGroupName } from '@lolraft/raft-core/internal';
import { DIRECTORY } from '@lolraft/sharding';
import { isLaterGroup } from '@lolraft/sharding/internal';

/**
 * Refuses to run the data directory of a store with shards as one without.
 * @param groups The groups that the settings name. A store without shards may use any names.
 * @throws {InvalidArgumentError}
 */
export function refuseStoredShards(
  { groups: stored, removed = [], notes }: StoredState,
  groups: readonly string[],
): void {
  // Stored by 9881a79: an empty replica of the directory, from before the conversion has begun.
  const used = stored.filter(({ lastIndex }) => lastIndex > 0).map(({ group }) => group);
  const ids = [...used, ...removed].map((name) => parseStoredGroupName(name).group);
  // Only a host that has seen a map of shards has a note.
  const hasNote = decodeStoreNotes(notes).note !== undefined;
  if (hasNote || ids.some((id) => !groups.includes(id) && (id === DIRECTORY || isLaterGroup(id))))
    throw new InvalidArgumentError(
      'this data directory belongs to a store with shards: add --shards (or KVS_SHARDS), as on the other nodes',
    );
}
