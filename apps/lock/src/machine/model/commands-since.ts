import type { Command } from './commands.js';

export const CHECKPOINTS_SINCE = 5;

/**
 * The minimum cluster version for each command type (rule 20). Add a new type here with the next version. Handle a new
 * feature of an existing type in `minClusterVersion`.
 */
const MIN_CLUSTER_VERSION: Readonly<Record<Command['type'], number>> = {
  openSession: 1,
  closeSession: 1,
  expireSessions: 1,
  acquire: 1,
  release: 1,
  releaseToken: 1,
  leave: 1,
  cancel: 1,
  proclaim: 1,
  break: 1,
  setQuotas: 1,
  checkpointSessions: CHECKPOINTS_SINCE,
};

/** The cluster version that a command needs. */
export function minClusterVersion({ type }: Command): number {
  return MIN_CLUSTER_VERSION[type];
}
