import type { GroupId } from '@lolraft/raft-core';
import { parseStoredGroupName } from '@lolraft/raft-core/internal';

/** A group of a data directory, as the output names it. */
export interface ShownGroup {
  readonly group: GroupId;
  /** Absent: 0. */
  readonly replica?: number;
}

/** @param stored The name that the storage has for a replica. */
export function shownGroup(stored: GroupId): ShownGroup {
  const { group, replica } = parseStoredGroupName(stored);
  return replica === 0 ? { group } : { group, replica };
}

export function groupText({ group, replica }: ShownGroup): string {
  return replica === undefined ? group : `${group} (replica ${replica})`;
}
