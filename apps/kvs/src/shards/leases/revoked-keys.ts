/**
 * How many keys a revocation has deleted in a store with shards; undefined if that is not known. Once keys have moved,
 * the shard of the lease responds with 0, and each shard deletes its keys later: see `LeaseSweeper`.
 */
export function countOnShards(deleted: number): number | undefined {
  return deleted === 0 ? undefined : deleted;
}
