import type { DeclaredApp } from '@lolraft/app';
import {
  cloneState,
  compareStates,
  type DatabaseDeclaration,
  hasDatabase,
  type MigrationReport,
  taskError,
} from '@lolraft/app/internal';
import type { SnapshotSource } from '@lolraft/raft-core';
import { realTimers } from '../clocks.js';
import { AppTestError } from '../errors.js';
import { piecesOf, type StateCopy } from './state-copy.js';

/**
 * Runs the pending migrations of a copy, with the checks of a node. A new cluster runs none, and so has no reports.
 * @param loaded the state that the copy has loaded.
 * @throws {AppTestError} `MIGRATION_FAILED`
 */
export async function migrateAndCheck(
  copy: StateCopy,
  loaded: Pick<SnapshotSource, 'read'>,
): Promise<MigrationReport[]> {
  const { app, machine, plan, sqlite } = copy;
  const names = machine.meta.manifest === undefined ? [] : plan.pending.map(({ name }) => name);
  const reports: MigrationReport[] = [];
  const failure = await copy.migrate((name, state) => {
    const before = cloneState(state);
    const startedAt = realTimers.now();
    return (after, warnings) => {
      const milliseconds = realTimers.now() - startedAt;
      const all = new Set(warnings);
      const changes = compareStates(before, after, all);
      reports.push({ name, milliseconds, warnings: [...all], changes });
    };
  });
  if (failure !== undefined) throw failure;
  if (!hasDatabase(app) || names.length === 0) return reports;
  // A leader runs all SQL at once, so a second run shows each migration alone.
  return (app.state.database as DatabaseDeclaration).reportMigrations({ snapshot: piecesOf(loaded), names, sqlite });
}

/**
 * Checks that the build can run the stored timers and effects. In a cluster, they would wait for another build.
 * @param old the previous build. Tasks that it could not run either do not count.
 * @throws {AppTestError} `MIGRATION_FAILED`
 */
export function checkWaitingTasks({ app, machine }: StateCopy, old: DeclaredApp | undefined): void {
  // A migration in SQL cannot reach the tasks.
  const advice = hasDatabase(app) ? 'drop them with "raftctl app drop"' : 'rewrite or drop them in a migration';
  for (const task of machine.tasks.values()) {
    if (task.kind === 'cron' || task.error !== undefined) continue;
    const error = taskError(app, task, advice);
    if (error !== undefined && (old === undefined || taskError(old, task) === undefined))
      throw new AppTestError('MIGRATION_FAILED', error);
  }
}
