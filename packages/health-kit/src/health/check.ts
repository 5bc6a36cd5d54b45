/** One thing that was looked at. */
export interface CheckResult {
  readonly name: string;
  /** What is wrong, for people; undefined where nothing is. */
  readonly problem: string | undefined;
  /** The whole passes also where this has a problem. */
  readonly isNote?: boolean;
}

/** Whether nothing is wrong but what is only to be seen to. */
export function isPassed(results: readonly CheckResult[]): boolean {
  return results.every(({ problem, isNote }) => problem === undefined || isNote === true);
}

/** Something of the app that is looked at whenever somebody asks: returns what is wrong, or undefined. Must be quick. */
export interface Check {
  readonly name: string;
  problem(): string | undefined;
}

/** All checks as text, a line each, as Kubernetes' own servers tell them. */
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
