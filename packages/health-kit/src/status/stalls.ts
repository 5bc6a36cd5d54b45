import type { ClusterReport, Problem } from '@lolraft/raft-core/internal';

/** Milliseconds. The same as the default limit of `/readyz`. */
const MAX_STALL = 5_000;

/** Compares surveys to find replicas that apply nothing. Their lag may stay low, because clients wait. */
export class Stalls {
  /** When each backlog of the last survey was first seen. */
  #since = new Map<string, number>();

  /** Call it once for each survey. Returns at most one problem for each node. @param now In milliseconds. */
  problems({ backlogs = [] }: ClusterReport, now: number): Problem[] {
    const previous = this.#since;
    this.#since = new Map();
    const problems = new Map<string, Problem>();
    for (const { node, group, applied } of backlogs) {
      const key = `${node} ${group} ${applied}`;
      const since = previous.get(key) ?? now;
      this.#since.set(key, since);
      if (now - since <= MAX_STALL) continue;
      problems.set(node, {
        severity: 'error',
        text: `${node} does not apply new entries`,
        detail: `its replica of ${group} stays at index ${applied}`,
        advice: 'read its log. Check whether its app or its disk hangs, and whether it reaches the other nodes',
      });
    }
    return [...problems.values()];
  }
}
