import type { AppStatus } from '@lolraft/app';
import type { Check } from '@lolraft/node';
import type { LocalApp } from './local-app.js';

/** The problems of a declared app. They omit the app's error messages, which may contain data. */
export function appNotes(local: LocalApp, inGroups = (): string => ''): Check[] {
  const statusOf = (): AppStatus => local.localReport();
  const migration = (): string =>
    `the last migration has failed${inGroups()}, so the old version stays in force: read the log of the leader`;
  const tasks = 'timers, effects or cron runs have failed permanently: see "raftctl app tasks --failed"';
  const mix = 'the members run different builds of SQLite: give all the same binding and version (docs/sqlite.md)';
  return [
    { name: 'migration', problem: () => (statusOf().upgradeError === undefined ? undefined : migration()) },
    { name: 'tasks', problem: () => (statusOf().failures === 0 ? undefined : tasks) },
    { name: 'sqlite', problem: () => (new Set(Object.values(statusOf().sqlite ?? {})).size > 1 ? mix : undefined) },
    { name: 'clock', problem: () => local.localReport().clockProblem },
  ].map((check) => ({ ...check, kind: check.name }));
}
