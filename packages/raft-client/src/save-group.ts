/*
 * The rule of all backups, exports and restores: a copy is whole, or the command fails.
 *
 * So a copy has every group or shard, each with all writes that were acknowledged before it was read. A part that
 * cannot be read is an error that names it, and is never left out. A copy that is known to lack a part says so in its
 * own bytes, and what it lacks never comes back empty.
 *
 * This file reads one group for such a copy. Shards and the groups of `start` both use it.
 */
import { DeadlineExceededError, RaftError, type SnapshotPart, UnavailableError } from '@lolraft/raft-core';
import type { RaftClient } from './raft-client.js';

export interface SaveGroupOptions {
  /** Milliseconds for the snapshot. */
  readonly timeout: number;
  /** Milliseconds for the search for a leader. Default: the client's own timeout. */
  readonly leaderTimeout?: number | undefined;
  readonly signal: AbortSignal;
  /** Called if the snapshot comes from a replica that differs from the others of its group. */
  readonly onDivergence?: ((message: string) => void) | undefined;
}

/** A new snapshot of a group. @throws {RaftError} */
export async function* saveGroup(
  group: RaftClient,
  { timeout, leaderTimeout, signal, onDivergence }: SaveGroupOptions,
): AsyncGenerator<SnapshotPart, void> {
  const node = await group.upToDateNode({ signal, timeout: leaderTimeout });
  const divergence = onDivergence && (await group.status(node, { timeout, signal })).divergence;
  if (divergence !== undefined) onDivergence?.(divergence.message);
  await group.takeSnapshot(node, { timeout, signal });
  yield* group.readSnapshot(node, { signal });
}

export async function* bytesOfParts(parts: AsyncIterable<SnapshotPart>): AsyncGenerator<Uint8Array, void, undefined> {
  for await (const { bytes } of parts) yield bytes;
}

/**
 * Adds to an error of a backup which group is not available. Other errors stay as they are.
 * @param group such as `shard main`.
 */
export function nameGroup(error: unknown, group: string, advice = 'Start enough of its nodes for a leader'): unknown {
  if (!(error instanceof RaftError) || error.code === 'ABORTED') return error;
  const message = `${group} cannot be saved: ${error.message}. ${advice}`;
  if (error.code === 'DEADLINE_EXCEEDED') return new DeadlineExceededError('not_applied', message);
  return error.retryable ? new UnavailableError(message, 'not_applied', error) : error;
}
