import { CLUSTER_VERSION, type NodeStatus } from '@lolraft/raft-core';
import { type Problem, warningOf } from './problem.js';
import { byCommand } from './remedy.js';

/** A fix that replicas of the release before cannot follow, so that it waits for the operator's raise. */
export interface GatedFix {
  /** The first cluster version that has the fix. */
  readonly since: number;
  /** What the fix does, as a clause without a full stop. */
  readonly text: string;
}

/** The fixes that wait for a raise. Delete a line when the floor reaches its version. */
const GATED_FIXES: readonly GatedFix[] = [];

const RAISE = 'raftctl cluster-version raise';

/** Whether a group has its first entry, which gives it its version. Until then, its status has a provisional one. */
export function hasBegun({ lastIndex }: Pick<NodeStatus, 'lastIndex'>): boolean {
  return lastIndex > 0;
}

/**
 * One warning for a raise that has reached only some groups, and for every fix that a cluster lacks.
 * @param versions The cluster version of each group that has begun, and has a leader.
 * @param fixes A test passes its own.
 */
export function versionProblems(versions: readonly number[], fixes = GATED_FIXES): Problem[] {
  const lowest = Math.min(...versions);
  const highest = Math.max(...versions);
  const waiting = fixes.filter(({ since }) => since > lowest).map(({ text }) => text);
  const count = waiting.length === 1 ? '1 fix waits' : `${waiting.length} fixes wait`;
  // Up to the floor, leaders raise their groups by themselves.
  if (highest > Math.max(lowest, CLUSTER_VERSION)) {
    const text = `some groups have cluster version ${highest}, and others only ${lowest}`;
    const detail = waiting.length === 0 ? undefined : `${count}: ${waiting.join('; ')}`;
    return [warningOf('clusterVersion', text, byCommand(RAISE, 'to complete the raise, run', ' again'), { detail })];
  }
  if (waiting.length === 0) return [];
  const remedy = byCommand(RAISE, 'once all nodes are upgraded, and you need no rollback, run');
  const text = `${count} for a cluster version above ${lowest}`;
  return [warningOf('clusterVersion', text, remedy, { detail: waiting.join('; ') })];
}
