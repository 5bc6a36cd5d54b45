import type { MethodDescription } from '@lolraft/raft-core';

/** The service of shards. Its requests are texts in UTF-8, which end with the id of the group. */
export const SHARD_SERVICE = 'lol.kvs.v1.Shard';

export const SHARD_METHODS = {
  /** Compacts all history. Each shard counts its own revisions, so its leader chooses the revision. */
  Compact: { kind: 'unary', role: 'write' },
  /** Sets the history limit of the shard, and of shards that later receive its keys. The request is `<bytes> <id>`. */
  Retain: { kind: 'unary', role: 'write' },
  /** For nodes. Waits until leases have ended in the shard. A cursor's generation and count precede the id. */
  EndedLeases: { kind: 'unary', role: 'read' },
} as const satisfies Readonly<Record<string, MethodDescription>>;
