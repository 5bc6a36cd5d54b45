// What a deploy looks like. The status page, `status` and `can-stop` all show these results.
import type { NodeStatus } from '@lolraft/raft-core';
import { checkProblem } from './checks.js';
import type { Problem } from './problem.js';

/** Whether the problem says that the build of its subject cannot serve the state. Such a node still votes. */
export function isUnfitBuild({ kind, severity }: Problem): boolean {
  return kind === 'migrating' || (kind === 'migration' && severity === 'error');
}

export function hasUnfitBuild(status: NodeStatus): boolean {
  return (status.problems ?? []).some((check) => isUnfitBuild(checkProblem(status.id, check)));
}

/** A node's readiness, as `yes` or `no`. Undefined if the node does not report its readiness. */
export function readinessText(status: NodeStatus): string | undefined {
  if (status.ready === true) return 'yes';
  return status.ready === false || hasUnfitBuild(status) ? 'no' : undefined;
}

/** A node's last migration, such as `addNotes`, or `addNotes (failed)`. Undefined if the node does not report it. */
export function lastMigrationText({ lastMigration }: NodeStatus): string | undefined {
  if (lastMigration === undefined) return undefined;
  const { name, state } = lastMigration;
  return `${name || 'none'}${state === 'applied' ? '' : ` (${state})`}`;
}
