import type { CallerOptions } from './calls/calls.js';

export interface ChangeOptions extends CallerOptions {
  /** Makes the change only if `membership.index` of the status still has this value. */
  readonly expected?: number;
  /**
   * Does not wait for learners, and ignores unreachable voters. This may leave the cluster unable to commit until more
   * of its voters run. Default: false.
   */
  readonly force?: boolean;
  /** Milliseconds for all attempts. Default: 600,000, because a new voter must first receive the entire state. */
  readonly timeout?: number;
}

export interface AddReplicaOptions extends CallerOptions {
  /**
   * The new number must be above this one. Pass `GroupRemovedError.replica` if the host has had a replica that the
   * group does not know of.
   */
  readonly after?: number | undefined;
}

export interface TuneOptions extends CallerOptions {
  /** The address of the node to tune. Default: the leader. Only the leader can change group settings. */
  readonly node?: string;
  /** Changes group settings only if `membership.index` of the status still has this value. */
  readonly expected?: number;
}

export interface RaiseOptions extends CallerOptions {
  /** Makes the change only if `membership.index` of the status still has this value. */
  readonly expected?: number;
}

/** The name prefix of group settings. */
export const GROUP_PREFIX = 'group.';

/** Milliseconds. */
export const CHANGE_TIMEOUT = 600_000;
