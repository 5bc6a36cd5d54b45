// How far a member has come on its way to serving. `status`, the backup's checks and the commands that wait for a
// member all use this, so that none takes a member that needs only time for one that has failed.
import type { NodeStatus, PeerStatus } from '@lolraft/raft-core';
import { type Failure, hasReason } from '@lolraft/raft-core/client/internal';
import { hasUnfitBuild } from './deploy.js';
import { isLoading } from './members.js';
import { isWaitingError } from './waiting.js';

/**
 * How far a member has come on its way to serving:
 * - `unreachable`: it gives no status, and nothing shows that it runs.
 * - `waiting`: it runs without a cluster.
 * - `starting`: its host has not created the group yet, or the replica lacks the members or the required entries.
 * - `loading`: it fetches or installs a snapshot.
 * - `migrating`: it has the state, and its app waits for a migration.
 * - `unfit`: it has the state, and its build cannot serve that.
 * - `serving`: none of the others.
 * - `stopped`: its replica has failed.
 */
export type Phase = 'unreachable' | 'waiting' | 'starting' | 'loading' | 'migrating' | 'unfit' | 'serving' | 'stopped';

/** What is known of a member. */
export interface Observation {
  readonly status?: NodeStatus | undefined;
  /** The error of the request for its status. */
  readonly error?: Failure | undefined;
  /** The leader's view of the member. It counts only without a status: a load can delay the response. */
  readonly peer?: PeerStatus | undefined;
}

/** @param index The entry that the member must have applied to serve. */
export function phaseOf({ status, error, peer }: Observation, index = 1): Phase {
  if (status === undefined) {
    if (isWaitingError(error)) return 'waiting';
    if (hasReason(error, 'STARTING')) return 'starting';
    return peer?.connected === true && peer.replication?.snapshot !== undefined ? 'loading' : 'unreachable';
  }
  if (status.failure !== undefined) return 'stopped';
  if (isLoading(status)) return 'loading';
  if (status.membership.members.length === 0 || status.appliedIndex < index) return 'starting';
  if (status.problems?.some(({ kind }) => kind === 'migrating') === true) return 'migrating';
  return hasUnfitBuild(status) ? 'unfit' : 'serving';
}

/** Whether the member runs, and does not have the state yet. */
export function isBeginning(phase: Phase): boolean {
  return phase === 'waiting' || phase === 'starting' || phase === 'loading';
}

/** Whether a member has the state, in the leader's view alone: it has acknowledged a log, and needs no snapshot. */
export function hasJoined({ connected, replication }: PeerStatus): boolean {
  return connected && replication !== undefined && replication.matchIndex > 0 && replication.snapshot === undefined;
}

/** How far a member has come with the state, as in "has fetched 40 % of 2000 bytes". Undefined if that is unknown. */
export function progressText(member: Observation, index = 1): string | undefined {
  const { status, peer } = member;
  const phase = phaseOf(member, index);
  if (phase === 'starting' && status !== undefined && status.appliedIndex > 0)
    return `has applied entry ${status.appliedIndex} of ${index}`;
  if (phase !== 'loading') return undefined;
  const { received = 0, size = 0 } =
    status === undefined ? (peer?.replication?.snapshot ?? {}) : { ...status.snapshot, size: status.snapshot.total };
  if (received >= size || status?.snapshot.activity === 'installing') return 'installs the snapshot';
  return `has fetched ${Math.floor((100 * received) / size)} % of ${size} bytes`;
}
