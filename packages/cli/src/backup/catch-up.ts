// A backup from a named node has all writes that were acknowledged before it began, or fails. The node cannot ensure
// that by itself: it may be cut off, removed or deposed. So a leader first commits an entry, which follows all
// acknowledged writes, and the backup must include that entry.
import { RaftClient } from '@lolraft/raft-client';
import { type NodeStatus, RaftError, systemClock, UnavailableError } from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/client/internal';
import type { Connection } from '../client/connection.js';

const POLL_MS = 50;

interface CatchUpOptions {
  /** Milliseconds that a node with a leader has to catch up. A node without one gets the timeout of the connection. */
  readonly timeout: number;
  readonly signal: AbortSignal;
}

/**
 * Resolves once the node has applied all writes that were acknowledged before the call.
 * @returns The lowest index of a snapshot that has them.
 * @throws {RaftError}
 */
export async function catchUp(connection: Connection, node: string, options: CatchUpOptions): Promise<number> {
  const { timeout, signal } = options;
  // The other endpoints may be down, or be the default ones.
  await using client = new RaftClient({ ...connection, endpoints: [node], session: false });
  const { id } = await client.status(node, { signal });
  const deadline = performance.now() + timeout;
  const index = await commitEntry(client, signal).catch((error: unknown) => {
    if (!(error instanceof RaftError) || signal.aborted) throw error;
    // These messages are about the entry, which the user has not written.
    const isLeaderless = error.retryable || error.outcome === 'unknown' || error.code === 'DEADLINE_EXCEEDED';
    throw mayBeStale(id, `no leader has confirmed its state (${isLeaderless ? error.code : error.message})`, error);
  });
  const follows = ({ leader, failure }: NodeStatus): boolean => leader !== undefined && failure === undefined;
  for (let followedAt = performance.now(); ; ) {
    const status = await client.status(node, { signal });
    if (status.appliedIndex >= index && follows(status)) return index;
    const now = performance.now();
    if (follows(status)) followedAt = now;
    if (now - followedAt >= connection.timeout) throw mayBeStale(id, 'it follows no leader');
    if (now >= deadline) throw mayBeStale(id, `it has applied only ${status.appliedIndex} of ${index} entries`);
    await waitFor(systemClock(), POLL_MS, signal);
  }
}

/** Commits an entry and returns its index. A session is the one entry that can be written without knowing the app. */
async function commitEntry(client: RaftClient, signal: AbortSignal): Promise<number> {
  const { session, index } = await client.operateSession('open', 0, { signal });
  await client.operateSession('close', session, { signal });
  return index;
}

export function mayBeStale(node: string, why: string, cause?: unknown): UnavailableError {
  return new UnavailableError(
    `nothing was saved, because ${node} may lack acknowledged writes: ${why}. Save from another node, or without ` +
      '--node. If the cluster has no leader, add --stale to save what this node has',
    'not_applied',
    cause,
  );
}
