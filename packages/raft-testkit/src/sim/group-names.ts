import { DEFAULT_GROUP, type GroupId, groupId } from '@lolraft/raft-core';

/** The name of a simulated group: `main`, `g2`, `g3` and so on. A client with default options calls the first. */
export function groupNameOf(index: number): GroupId {
  return index === 0 ? DEFAULT_GROUP : groupId(`g${index + 1}`);
}
