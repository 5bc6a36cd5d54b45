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
    return 'no revision in common: each counts its own changes, so compact all of the past, without a revision';
  if (request.type === 'setRetention')
    return 'a past of their own, without a limit of revisions: say only how many bytes of it each shard is to keep';
  return undefined;
}
