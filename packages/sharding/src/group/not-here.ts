import type { ErrorCode } from '@lolraft/raft-core';

/** `appCode` for a command or query about keys that the group does not serve. The call had no effect. */
export const NOT_HERE = 'SHARD_NOT_HERE';

/** `appCode` for keys that cannot move to a group, because a deploy has reached only one of the two. */
export const SHARDS_DIFFER = 'SHARDS_DIFFER';

/** Error codes which mean that the contacted nodes lack the group: it has moved or is gone. The call had no effect. */
export const GROUP_ELSEWHERE: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  ...(['GROUP_NOT_FOUND', 'GROUP_REMOVED', 'REMOVED'] as const),
]);
