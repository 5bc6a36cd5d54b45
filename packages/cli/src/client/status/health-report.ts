import {
  failsStatus,
  followBacklogs,
  mayFail,
  mayFailText,
  mergeChecks,
  problemLine,
  withoutNote,
  backupText,
} from '@lolraft/raft-client/internal';
import { printable } from '@lolraft/raft-core/internal';
import type { ServiceStatus } from './service-status.js';

/** @internal */
export const STATUS_HELP = `
Exit codes: 0 if there is no problem, or only warnings; else 1. With --strict, a warning gives 1 too.
Every member must follow the leader, no intended voter may be a learner, and a write must be able to commit.
With shards, that must hold for all groups.
`;

interface HealthReport {
  readonly mayFail: number;
  /** The line before the summary. */
  readonly backupLine: string;
  /** The last line of the output. */
  readonly summary: string;
}

/** @internal The result of every command that says whether a cluster is healthy. It may survey several times. */
export async function healthReport<S extends ServiceStatus>(survey: () => Promise<S>): Promise<S & HealthReport> {
  const found = await followBacklogs(survey);
  const isHealthy = !found.problems.some(failsStatus);
  const { length } = mergeChecks(found.problems);
  const warnings = length === 0 ? '' : `, but with ${length} ${length === 1 ? 'warning' : 'warnings'}`;
  return {
    ...found,
    isHealthy,
    mayFail: mayFail(found),
    backupLine: `backup: ${backupText(found.backup)}`,
    summary: `${isHealthy ? `healthy${warnings}` : 'not healthy'}: ${mayFailText(found)}`,
  };
}

/** @internal A line for each problem, for standard error: scripts search the tables for "leader". */
export function statusWarnings({ problems, shards }: ServiceStatus): string[] {
  const missing = problems
    .filter((problem) => shards?.findings?.problems.includes(problem) !== true)
    .filter(({ note, advice, check }) => check !== undefined || note?.includes(advice) !== true)
    .map((problem) => (problem.note === undefined ? problem : { ...withoutNote(problem), detail: undefined }));
  return mergeChecks(missing).map((problem) =>
    printable(`${failsStatus(problem) ? '' : 'warning: '}${problemLine(problem)}`),
  );
}
