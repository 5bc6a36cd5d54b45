import type { RaftGroup } from '@lolraft/raft-core';

/** Such a replica has promised nothing, so it can start again once its group has forgotten the lost directory. */
export function isRefusedBlank(group: RaftGroup | undefined): boolean {
  return group?.failure?.code === 'STORE_REFUSED' && group.isBlank;
}

/** What a host with shards logs about such a replica, in place of the error's advice to stop the node. */
export const AWAITS_RENEWAL = {
  message: 'an empty replica waits to be renewed',
  why: 'its group knows another data directory of this host. Keep it running. If this lasts, run "raftctl status"',
} as const;
