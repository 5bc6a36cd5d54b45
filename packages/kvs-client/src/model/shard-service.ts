import type { MethodDescription } from '@lolraft/raft-core';

/** The service of shards. Its requests are texts in UTF-8, which end with the id of the group. */
export const SHARD_SERVICE = 'lol.kvs.v1.Shard';

export const SHARD_METHODS = {
  /** Gives up all of the past. Each shard counts its own revisions, so its leader decides up to which one that is. */
  Compact: { kind: 'unary', role: 'write' },
  /** Sets how much of its past the shard keeps from now on, and those that get keys of it: before the id, there are the bytes and a space. */
  Retain: { kind: 'unary', role: 'write' },
  /** For nodes. Waits until leases have ended in the shard. A cursor's generation and count precede the id. */
  EndedLeases: { kind: 'unary', role: 'read' },
} as const satisfies Readonly<Record<string, MethodDescription>>;
