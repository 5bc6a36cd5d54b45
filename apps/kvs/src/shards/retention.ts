import type { Retention } from '@lolraft/kvs-client';
import type { Store } from '../machine/state/store.js';

/**
 * Default history limit of a shard. It serves lagging watches and paged ranges, and is small because a node may have
 * many shards.
 */
const DEFAULT_HISTORY_BYTES = 16 * 1024 * 1024;
/**
 * A store may have more history from before it was sharded. Compaction blocks other work, so it goes in steps of this
 * size.
 */
const COMPACTION_STEP_BYTES = 4 * 1024 * 1024;

/**
 * Shards have no revision limit, because a shard that imports keys jumps to the source's revision. So two values mean
 * "unlimited", and this one also marks the byte limit as set explicitly.
 */
const EXPLICIT_MARKER = Number.MAX_SAFE_INTEGER - 1;

/** The retention of a shard with an explicit byte limit. */
export function explicitRetention(bytes: number): Retention {
  return { revisions: EXPLICIT_MARKER, bytes };
}

/** The shard's explicit byte limit, if it has one. */
export function explicitHistoryBytes({ retention }: Store): number | undefined {
  return retention.revisions === EXPLICIT_MARKER ? retention.bytes : undefined;
}

/**
 * A shard's retention after it has imported or dropped keys.
 * @param explicitBytes The explicit byte limit of the source shard.
 */
export function retentionAfter(store: Store, explicitBytes = explicitHistoryBytes(store)): Retention {
  if (explicitBytes !== undefined) return explicitRetention(explicitBytes);
  const bytes = Math.max(DEFAULT_HISTORY_BYTES, store.history.bytes - COMPACTION_STEP_BYTES);
  return { revisions: Number.MAX_SAFE_INTEGER, bytes };
}
