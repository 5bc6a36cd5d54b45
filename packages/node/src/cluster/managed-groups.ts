import { GROUPS_SERVICE } from '@lolraft/raft-client/internal';
import { DEFAULT_GROUP, type RaftHost } from '@lolraft/raft-core';

/**
 * Whether the option `groups` manages the replica. A node creates such a replica only once the group lists it, so one
 * without members waits for its data, and not for `raftctl add`.
 */
export function isManagedGroup(host: RaftHost, group: string): boolean {
  return group !== DEFAULT_GROUP && host.services.some(({ name }) => name === GROUPS_SERVICE.name);
}
