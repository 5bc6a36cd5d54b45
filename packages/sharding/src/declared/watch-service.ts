import { type ShardReplica, watchService } from '@lolraft/app/internal';
import { type MountedService, UnavailableError } from '@lolraft/raft-core';

const LINE_FEED = 0x0a;
/** Bytes. No name of a group is longer. */
const MAX_GROUP = 256;

/** The service behind `watch`, for all groups of a host. */
export function shardWatchService(replicaOf: (group: string) => ShardReplica | undefined): MountedService {
  return watchService((group) => {
    const shard = replicaOf(group);
    if (shard !== undefined) return shard.replica.watches;
    throw new UnavailableError(`this host does not run the group ${group.slice(0, MAX_GROUP)}`, 'not_applied');
  }, splitRequest);
}

/** A service belongs to a host and not to a group, so the request begins with a line that names the group. */
function splitRequest(request: Uint8Array): [string, Uint8Array] {
  const end = Math.max(0, request.subarray(0, MAX_GROUP).indexOf(LINE_FEED));
  return [Buffer.from(request.subarray(0, end)).toString(), request.subarray(end + 1)];
}
