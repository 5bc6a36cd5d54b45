import { type ApplyOptions, RaftError, type RaftGroup, UnavailableError, type WriteResult } from '@lolraft/raft-core';
import type { KvsGroup } from './store-calls.js';
import { STATS_QUERY } from '../state/stats-query.js';

/** A group whose role is known saves the leader a read after each write. */
export type LocalGroup = KvsGroup & Partial<Pick<RaftGroup, 'consensusState'>>;

/**
 * Returns `group` with writes that end only when this node has applied them. A follower gets the leader's response
 * before that, and its next local read or watch would miss the write.
 */
export function withAppliedWrites(group: LocalGroup): KvsGroup {
  return {
    read: (payload, options) => group.read(payload, options),
    write(payload, options) {
      const isLeader = group.consensusState?.role === 'leader';
      const written = group.write(payload, options);
      return isLeader ? written : written.then((result) => untilApplied(group, result, options));
    },
  };
}

/** @throws {UnavailableError} with the outcome `unknown`, so that the caller does not repeat the write. */
async function untilApplied(group: KvsGroup, result: WriteResult, options: ApplyOptions = {}): Promise<WriteResult> {
  const { signal, timeout } = options;
  try {
    await group.read(STATS_QUERY, { signal, timeout, level: { type: 'local', minIndex: result.index } });
    return result;
  } catch (error) {
    if (!(error instanceof RaftError)) throw error;
    const text = `the leader has applied the write, but this node has not: ${error.message}`;
    throw new UnavailableError(text, 'unknown', error);
  }
}
