import {
  failsStatus,
  followBacklogs,
  mayFail,
  mayFailText,
  mergeChecks,
  problemLine,
  withoutNote,
} from '@lolraft/raft-client/internal';
import { printable } from '@lolraft/raft-core/internal';
import type { ServiceStatus } from './service-status.js';

/** @internal */
export const STATUS_HELP = `
Exit codes: 0 if every member follows the leader, no intended voter is a learner, and a write can commit; else 1.
With shards, that must hold for all groups. A warning does not change the exit code.
`;

interface HealthReport {
  readonly mayFail: number;
  /** The last line of the output. */
  readonly summary: string;
}

/** @internal The result of every command that says whether a cluster is healthy. It may survey several times. */
export async function healthReport<S extends ServiceStatus>(survey: () => Promise<S>): Promise<S & HealthReport> {
  const found = await followBacklogs(survey);
  const isHealthy = !found.problems.some(failsStatus);
  return {
    ...found,
    isHealthy,
    mayFail: mayFail(found),
    summary: `${isHealthy ? '' : 'not '}healthy: ${mayFailText(found)}`,
  };
}

/** @internal The problems and advice that the tables lack, for standard error: scripts search those for "leader". */
export function statusWarnings({ problems, shards }: ServiceStatus): string[] {
  const missing = problems
    .filter((problem) => shards?.findings?.problems.includes(problem) !== true)
    .filter(({ note, advice }) => note?.includes(advice) !== true)
    .map((problem) => (problem.note === undefined ? problem : { ...withoutNote(problem), detail: undefined }));
  return mergeChecks(missing).map(problemLine).map(printable);
}
