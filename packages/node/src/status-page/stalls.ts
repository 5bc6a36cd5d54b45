import type { ClusterReport, Problem } from '@lolraft/raft-core/internal';

/** Milliseconds. The same as the default limit of `/readyz`. */
const MAX_STALL = 5_000;
/** Milliseconds. An app reports no progress while it installs a snapshot. */
const MAX_LOADING_STALL = 60_000;

interface Progress {
  readonly at: number;
  /** The maximum so far, so that a transfer that restarts again and again is no progress. */
  readonly received: number;
  /** Stays true between the attempts to load a snapshot. */
  readonly isLoading: boolean;
}

/** Compares surveys to find replicas that apply nothing. Their lag may stay low, because clients wait. */
export class Stalls {
  /** The latest progress of each backlog of the last survey. */
  #progress = new Map<string, Progress>();

  /** Call it once for each survey. Returns at most one problem for each node. @param now In milliseconds. */
  problems({ backlogs = [] }: ClusterReport, now: number): Problem[] {
    const previous = this.#progress;
    this.#progress = new Map();
    const problems = new Map<string, Problem>();
    for (const { node, group, applied, isLoading = false, received = 0 } of backlogs) {
      const key = `${node} ${group} ${applied}`;
      const last = previous.get(key);
      const hasAdvanced = last === undefined || received > last.received || (isLoading && !last.isLoading);
      const progress = hasAdvanced ? { at: now, received, isLoading } : last;
      this.#progress.set(key, progress);
      if (now - progress.at <= (progress.isLoading ? MAX_LOADING_STALL : MAX_STALL)) continue;
      const detail = `its replica of ${group} stays at index ${applied}`;
      if (problems.get(node)?.severity !== 'error') problems.set(node, { ...stallProblem(node, progress), detail });
    }
    return [...problems.values()];
  }
}

function stallProblem(node: string, { isLoading }: Progress): Problem {
  const advice = 'read its log. Check whether its app or its disk hangs, and whether it reaches the other nodes';
  if (!isLoading) return { severity: 'error', text: `${node} does not apply new entries`, advice };
  return {
    severity: 'warning',
    text: `${node} shows no progress in loading a snapshot`,
    advice: `wait if the snapshot is very large. Otherwise ${advice}`,
  };
}
