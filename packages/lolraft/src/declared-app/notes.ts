import { type AppReport, type LimitStatus, limitStatuses, Watchdog } from '@lolraft/app/internal';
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

/** Warns of limits that the app has nearly reached. The check is a note, so even as an error it keeps a node ready. */
function limitCheck(local: LocalApp, kind: LimitStatus['kind']): Check {
  const failing = (): LimitStatus[] =>
    limitStatuses(local.localReport()).filter((limit) => limit.kind === kind && limit.problem !== undefined);
  return {
    name: kind,
    kind,
    get severity() {
      return failing().some(({ isFull }) => isFull) ? 'error' : 'warning';
    },
    problem: () => {
      const problems = failing().map(({ problem }) => problem);
      return problems.length === 0 ? undefined : problems.join('; ');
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
  const late = ({ lateCommands }: AppReport): string | undefined =>
    lateCommands &&
    `work of commands or migrations has failed after their end (${lateCommands.join(', ')}), ` +
      'so they may have stored only a part: use the state only synchronously, and emit an effect for later work';
  const unlimited = (failure: string | undefined): string | undefined =>
    failure && `calls have no time limits until their thread has started again (${failure}): see docs/bugs.md`;
  const warnings = [
    { name: 'watchdog', problem: () => unlimited(Watchdog.failure) },
    { name: 'calls', problem: () => late(statusOf()) ?? blocking(local.localReport().oftenBlocking) },
    { name: 'migration', problem: () => (hasFailed(statusOf()) ? migration() : undefined) },
    { name: 'tasks', problem: () => waiting(statusOf()) ?? (statusOf().failures === 0 ? undefined : tasks) },
    { name: 'sqlite', problem: () => (new Set(Object.values(statusOf().sqlite ?? {})).size > 1 ? mix : undefined) },
    { name: 'switch', problem: () => local.localReport().switchProblem },
    { name: 'clock', problem: () => local.localReport().clockProblem },
  ].map((check) => ({ ...check, kind: check.name }));
  return [...warnings, limitCheck(local, 'memory'), limitCheck(local, 'limit')];
}
