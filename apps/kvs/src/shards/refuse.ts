import { type Command, NOT_ON_SHARDS, type Query } from '@lolraft/kvs-client';
import { AppError } from '@lolraft/raft-core';

/**
 * Rejects requests about the entire store, for which a single shard would give a wrong result.
 * @throws {AppError} with code `NOT_ON_SHARDS`.
 */
export function refuseOnShards(request: Command | Query): void {
  const what = problemWith(request);
  if (what !== undefined) throw new AppError(NOT_ON_SHARDS, `this store has shards, which have ${what}`);
}

function problemWith(request: Command | Query): string | undefined {
  if (request.type === 'stats' && request.part === undefined)
    return 'no revision in common: each counts its own changes, so ask for the size of each shard';
  if (request.type === 'compact')
    return 'no revision in common: each counts its own changes, so compact all history, without a revision';
  if (request.type === 'setRetention')
    return 'separate histories, without a revision limit: set only how many bytes of history each shard keeps';
  return undefined;
}
