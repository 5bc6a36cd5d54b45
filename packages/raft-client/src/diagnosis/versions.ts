import { type Problem, warningOf } from './problem.js';
import { byCommand } from './remedy.js';

/** A fix that replicas of the release before cannot follow, so that it waits for the operator's raise. */
export interface GatedFix {
  /** The first cluster version that has it. */
  readonly since: number;
  /** What it does, as a clause without a full stop. */
  readonly text: string;
}

/** Delete a line when the floor reaches its version. */
const GATED_FIXES: readonly GatedFix[] = [];

/**
 * One warning that names every fix that a cluster lacks.
 * @param lowest The lowest cluster version of any group that has a leader. Infinity if none has.
 * @param fixes A test passes its own.
 */
export function versionProblems(lowest: number, fixes = GATED_FIXES): Problem[] {
  const waiting = fixes.filter(({ since }) => since > lowest).map(({ text }) => text);
  if (waiting.length === 0) return [];
  const remedy = byCommand(
    'raftctl cluster-version raise',
    'once all nodes are upgraded, and you need no rollback, run',
  );
  const count = waiting.length === 1 ? '1 fix waits' : `${waiting.length} fixes wait`;
  const text = `${count} for a cluster version above ${lowest}`;
  return [warningOf('clusterVersion', text, remedy, { detail: waiting.join('; ') })];
}
