// A named migration on shards. Its result must not depend on which keys a group has. So it runs once without rows,
// which gives the tables, and then once for each shard key, with only the rows and tasks of that key.
import type { Stepwise } from '@lolraft/raft-core/internal';
import type { Findings } from '../changes/migration-results.js';
import type { MigrationWatch } from '../changes/migration-watch.js';
import { Recorder, runMigration } from '../changes/run-migration.js';
import type { NamedMigration } from '../declared-migrations.js';
import type { Version } from '../define-app.js';
import { invalidValue } from '../errors.js';
import { MAX_TASK_BYTES } from '../machine/task-bytes.js';
import type { TaskDraft } from '../machine/task-draft.js';
import type { RowChange, TableChanges } from '../state/changes.js';
import { decodeKey } from '../state/keys.js';
import { cloneState, type StoredState } from '../state/stored-state.js';
import type { RowTree } from '../state/tree.js';
import { migratedTaskBytes, movedRow, tooManyRows, tooManyTasks } from './key-limits.js';
import { MAX_ROW_BYTES, rowBytesOf } from './pieces.js';
import { entriesOf, partOf, shardKeyOf, shardKeysIn, tasksOf } from './shard-keys.js';
import { otherFields } from './shardable.js';

/** See `RunMigration`. */
export function* migrateByKey(
  migration: NamedMigration,
  recorder: Recorder,
  draft: TaskDraft,
  code: Version,
  findings: Findings,
  watch: MigrationWatch,
): Stepwise<void> {
  const what = `the migration ${migration.name}`;
  const before = cloneState(recorder.state);
  // No row has the empty key.
  const empty = new Recorder(partOf(before, ''));
  yield* runMigration(
    migration,
    empty,
    draft.context(() => []),
    code,
    findings,
    watch,
  );
  checkEmpty(what, empty.state);
  const { fields, tables } = empty.state;
  const kept = [...tables.keys()].map((name) => ({ name, source: before.tables.has(name) ? name : null, rows: [] }));
  yield* recorder.store([{ fields, tables: kept, isComplete: true }]);
  for (const key of shardKeysIn([...before.tables.values(), draft.tasks.byId], { from: '\0' })) {
    const [part, tasks] = [new Recorder(partOf(before, key)), tasksOf(draft.tasks, key)];
    // A key that has only stored results must not depend on when they expire.
    if (tasks.length > 0 || [...part.state.tables.values()].some(({ size }) => size > 0)) {
      yield* runMigration(
        migration,
        part,
        draft.context(() => tasks),
        code,
        findings,
        watch,
      );
      checkPart(what, key, part.state, empty.state);
      const taskSize = migratedTaskBytes(draft, key);
      if (taskSize > MAX_TASK_BYTES) throw tooManyTasks(key, taskSize);
      yield* recorder.store([{ tables: changesOfKey(key, recorder.state, part.state) }]);
    } else yield;
  }
}

function checkEmpty(what: string, state: StoredState): void {
  const [field] = otherFields(state);
  if (field !== undefined) throw invalidValue(`${what} sets state.${field}: on shards, the state has only tables`);
  for (const [name, { size }] of state.tables)
    if (size > 0) throw invalidValue(`${what} adds rows to state.${name} for no shard key: add them by a command`);
}

function checkPart(what: string, key: string, part: StoredState, { tables }: StoredState): void {
  const names = [...part.tables.keys()];
  if (otherFields(part).length > 0 || names.length !== tables.size || !names.every((name) => tables.has(name)))
    throw invalidValue(`${what} must give each shard key the same tables, and no other field`);
  for (const [name, tree] of part.tables)
    for (const row of tree.keys()) if (shardKeyOf(decodeKey(row)) !== key) throw movedRow(what, key, name, row);
  const size = rowBytesOf(part, key);
  if (size > MAX_ROW_BYTES) throw tooManyRows(key, size);
}

/** What turns the rows that `state` has of a shard key into those of `part`. */
function changesOfKey(key: string, state: StoredState, part: StoredState): TableChanges[] {
  return [...part.tables].map(([name, tree]) => {
    const old = new Map(entriesOf(state.tables.get(name) as RowTree, key));
    const rows: RowChange[] = tree.toArray().filter(([row, { text }]) => old.get(row)?.text !== text);
    for (const row of old.keys()) if (!tree.has(row)) rows.push([row, undefined]);
    return { name, source: name, rows };
  });
}
