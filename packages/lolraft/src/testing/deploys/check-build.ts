import type { DeclaredApp } from '@lolraft/app';
import {
  cloneState,
  compareStates,
  type DatabaseDeclaration,
  fieldsOf,
  hasDatabase,
  lacksField,
  type MigrationReport,
  missingFrom,
  taskError,
} from '@lolraft/app/internal';
import type { SnapshotSource } from '@lolraft/raft-core';
import { realTimers } from '../clocks.js';
import { AppTestError } from '../errors.js';
import { piecesOf, type StateCopy } from './state-copy.js';

/**
 * Runs the pending migrations of a copy, and checks that its build has all fields of its `state()` then. A node checks
 * nested ones only once the state has a baseline: see `Manifest.isBaseline`.
 * @param loaded the state that the copy has loaded.
 * @throws {AppTestError} `MIGRATION_FAILED`
 */
export async function migrateAndCheck(
  copy: StateCopy,
  loaded: Pick<SnapshotSource, 'read'>,
): Promise<MigrationReport[]> {
  const { meta, latest, usesEngine } = copy.machine;
  // Keys that differ between two calls of `state()` are data.
  const declared = usesEngine || copy.plan.isBehind || meta.manifest === undefined ? [] : fieldsOf(copy.app.state());
  const paths = latest.manifest.fields.filter((path) => declared.includes(path));
  const missing = (): string[] => copy.read((state) => paths.filter((path) => lacksField(state, path)));
  const deletedByCommands = missing().filter((path) => meta.manifest?.fields.includes(path));
  const reports = await migrateAndReport(copy, loaded);
  const lacking = missingFrom(deletedByCommands, missing());
  if (lacking.length > 0)
    throw new AppTestError(
      'MIGRATION_FAILED',
      `state() has ${lacking.join(', ')}, and the migrated state has not: add a migration that creates it`,
    );
  return reports;
}

/** A new cluster runs no migration, and so has no reports. */
async function migrateAndReport(copy: StateCopy, loaded: Pick<SnapshotSource, 'read'>): Promise<MigrationReport[]> {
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
 * In a cluster, timers and effects that a build cannot run wait for another build.
 * @param old those that it could not run either do not count.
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
