import { type AppReport, memoryProblem } from '@lolraft/app/internal';
import type { Check } from '@lolraft/node';
import type { LocalApp } from './local-app.js';

/** Keeps a node unready while its build does not fit the state. */
export function buildCheck(local: LocalApp): Check {
  return {
    name: 'app',
    get kind() {
      return local.localReport().isMigrating ? 'migrating' : 'migration';
    },
    severity: 'error',
    problem: () => local.localReport().buildProblem,
  };
}

function memoryCheck(local: LocalApp): Check {
  return {
    name: 'memory',
    kind: 'memory',
    get severity() {
      return local.localReport().memory?.isFull === true ? 'error' : 'warning';
    },
    problem: () => {
      const { memory } = local.localReport();
      return memory && memoryProblem(memory);
    },
  };
}

/** The problems of a declared app. They omit the app's error messages, which may contain data. */
export function appNotes(local: LocalApp, inGroups = (): string => ''): Check[] {
  const statusOf = (): AppReport => local.localReport();
  const migration = (): string =>
    `the last migration has failed${inGroups()}, so the old version stays in force: read the log of the leader`;
  const tasks = 'timers, effects or cron runs have failed permanently: see "raftctl app tasks --failed"';
  const mix = 'the members run different builds of SQLite: give all the same binding and version (docs/sqlite.md)';
  // With a log of changes, the node whose migration has failed is not ready, and says why.
  const hasFailed = ({ upgradeError, migrations, buildProblem }: AppReport): boolean =>
    upgradeError !== undefined && migrations === undefined && buildProblem === undefined;
  const waiting = ({ waitingTasks }: AppReport): string | undefined =>
    waitingTasks &&
    `the leader's code lacks the name or refuses the input of due tasks (${waitingTasks.join(', ')}): ` +
      'deploy code that accepts them, or see "raftctl app tasks"';
  const blocking = (names: readonly string[] = []): string | undefined =>
    names.length === 0
      ? undefined
      : `calls often block a node (${names.join(', ')}): add an index, split their work, or see docs/bugs.md`;
  const warnings = [
    { name: 'calls', problem: () => blocking(local.localReport().oftenBlocking) },
    { name: 'migration', problem: () => (hasFailed(statusOf()) ? migration() : undefined) },
    { name: 'tasks', problem: () => waiting(statusOf()) ?? (statusOf().failures === 0 ? undefined : tasks) },
    { name: 'sqlite', problem: () => (new Set(Object.values(statusOf().sqlite ?? {})).size > 1 ? mix : undefined) },
    { name: 'clock', problem: () => local.localReport().clockProblem },
  ].map((check) => ({ ...check, kind: check.name }));
  return [...warnings, memoryCheck(local)];
}
