// The automatic bootstrap of members that have a backup in their options. If each imported its own copy, the numbers
// could follow only from the backup, and a second restore would repeat the fencing tokens of the first. So they wait
// as in the manual bootstrap, and the member with the first id does what `raftctl init` would.
import { InvalidArgumentError, RaftError, systemClock } from '@lolraft/raft-core';
import { backoff, clusterIdOf, type Membership, waitFor, type WaitingControl } from '@lolraft/raft-core/internal';
import type { Log } from '../log/log.js';
import type { ClusterRule } from './membership.js';

/** Milliseconds between two attempts. */
const RETRY = { min: 100, max: 1_000 } as const;

/**
 * Creates the cluster from the backup in this node's options, and retries until the wait ends.
 * @throws {InvalidArgumentError} if only other options or certificates can help.
 */
export async function restoreOwn(node: WaitingControl, log: Log): Promise<void> {
  let reported: string | undefined;
  for (let attempts = 1; !node.signal.aborted; attempts++) {
    const error: unknown = await node.init().then(
      () => undefined,
      (cause: unknown) => cause,
    );
    if (error === undefined || hasEnded(node)) return;
    if (!(error instanceof RaftError) || error instanceof InvalidArgumentError) throw error as Error;
    // It is normal that the other members start a little later.
    if (error.message !== reported)
      log[error.retryable ? 'info' : 'warn']({ why: error.message }, 'this node waits to restore its backup');
    reported = error.message;
    await waitFor(systemClock(), backoff(RETRY, attempts, Math.random), node.signal);
  }
}

function hasEnded({ signal }: WaitingControl): boolean {
  return signal.aborted;
}

/** The bootstrap record of a sole member that cannot listen before its host does. The store makes the id random. */
export function soleRecord({ members }: ClusterRule, store: string): Membership {
  const bound = members.map((member) => ({ ...member, initialStore: store }));
  return { cluster: { id: clusterIdOf({ name: 'restore', token: store }, bound) }, initial: 'new', members: bound };
}
