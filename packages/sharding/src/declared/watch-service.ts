import { type ShardReplica, WATCH_METHOD, WATCH_SERVICE } from '@lolraft/app/internal';
import { type MountedService, UnavailableError } from '@lolraft/raft-core';

const LINE_FEED = 0x0a;
/** Bytes. No name of a group is longer. */
const MAX_GROUP = 256;

/** A service belongs to a host and not to a group, so the request begins with a line that names the group. */
export function watchRequest(group: string, query: Uint8Array): Uint8Array {
  return Buffer.concat([Buffer.from(`${group}\n`), query]);
}

/** The service behind `watch`, for all groups of a host. */
export function watchService(replicaOf: (group: string) => ShardReplica | undefined): MountedService {
  const watch = (request: Uint8Array, signal: AbortSignal): AsyncIterable<Uint8Array> => {
    const end = Math.max(0, request.subarray(0, MAX_GROUP).indexOf(LINE_FEED));
    const group = Buffer.from(request.subarray(0, end)).toString();
    const shard = replicaOf(group);
    if (shard === undefined) throw new UnavailableError(`this host does not run the group ${group}`, 'not_applied');
    return shard.replica.watches.watch(request.subarray(end + 1), signal);
  };
  return {
    name: WATCH_SERVICE,
    methods: {
      [WATCH_METHOD]: { kind: 'stream', role: 'read', handle: (request, { signal }) => watch(request, signal) },
    },
  };
}
