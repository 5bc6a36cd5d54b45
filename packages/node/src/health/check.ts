import type { ProblemCheck } from '@lolraft/raft-core';

/** The result of one health check. */
export interface CheckResult {
  readonly name: string;
  /** A readable description of the failure. Undefined if the check passed. */
  readonly problem: string | undefined;
  /** If true, a problem is only a warning and does not fail the endpoint. */
  readonly isNote?: boolean;
}

/** Whether all checks passed, ignoring warnings. */
export function isPassed(results: readonly CheckResult[]): boolean {
  return results.every(({ problem, isNote }) => problem === undefined || isNote === true);
}

/** A check of the app, run on every health request. `problem` returns undefined if it passes, and must be quick. */
export type Check = ProblemCheck;

/** Formats the results with one line per check, as Kubernetes' own servers do. */
export function checkReport(endpoint: string, results: readonly CheckResult[]): string {
  const lines = results.map(({ name, problem, isNote }) =>
    problem === undefined
      ? `[+]${name} ok`
      : isNote === true
        ? `[!]${name}: ${problem}`
        : `[-]${name} failed: ${problem}`,
  );
  return [...lines, `${endpoint} check ${isPassed(results) ? 'passed' : 'failed'}`, ''].join('\n');
}
