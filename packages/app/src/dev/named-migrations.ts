// Named migrations in the development mode, where they are still being written.
import { complete } from '@lolraft/raft-core/internal';
import type { NamedMigration } from '../declared-migrations.js';
import { storeTasks } from '../changes/entry.js';
import { migrated } from '../changes/migration-log.js';
import { recordMigrations } from '../changes/record-migrations.js';
import type { Version } from '../version.js';
import type { Contents } from '../machine/snapshot.js';
import type { MigrationRecord } from '../state/database.js';
import { withChecksum } from '../changes/plan.js';
import type { StoredState } from '../state/stored-state.js';

/** How the migrations of the code differ from those of the last start. */
export interface Edits {
  readonly pending: readonly NamedMigration[];
  readonly edited: readonly MigrationRecord[];
  readonly removed: readonly MigrationRecord[];
}

/** @param declared the migrations of the code that has stored the data, each `withChecksum`. */
export function editsOf(
  { migrations = [] }: Version,
  applied: readonly MigrationRecord[] = [],
  declared: readonly MigrationRecord[] = applied,
): Edits {
  const isApplied = ({ name }: MigrationRecord): boolean => applied.some((each) => each.name === name);
  const checksums = new Map(migrations.map((each) => [each.name, withChecksum(each).checksum]));
  const changed = declared.filter((each) => isApplied(each) && checksums.get(each.name) !== each.checksum);
  const removed = changed.filter(({ name }) => !checksums.has(name));
  const isRenamed = ({ name }: MigrationRecord): boolean => removed.some((old) => old.checksum === checksums.get(name));
  return {
    pending: migrations.filter((each) => !isApplied(each) && !isRenamed(each)),
    edited: changed.filter(({ name }) => checksums.has(name)),
    removed,
  };
}

/** Returns the state in memory after `pending`, and changes the tasks. @throws {AppError} */
export function runMigrations(
  code: Version,
  { meta, state, tasks }: Contents,
  pending: Edits['pending'],
  log: (line: string) => void,
): StoredState {
  // With the code's own manifest, no field counts as missing: `fitState` adds those.
  const contents = { meta: { ...meta, manifest: code.manifest }, state, tasks };
  const reports = { log, lateErrors: new Map<string, unknown>() };
  const lines = complete(recordMigrations(code, contents, pending, undefined, undefined, reports));
  const result = complete(migrated(state, lines));
  storeTasks(tasks, result.tasks);
  return result.state;
}
