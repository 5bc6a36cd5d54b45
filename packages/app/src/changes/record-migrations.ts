// Runs the named migrations of a state in memory on a copy, and records their changes as `MigrationLine`s.
import { types } from 'node:util';
import { AppError } from '@lolraft/raft-core';
import type { Stepwise } from '@lolraft/raft-core/internal';
import type { MigrationContext } from '../declaration.js';
import type { Version } from '../define-app.js';
import { errorMessage, invalidValue, synchronous } from '../errors.js';
import type { Contents } from '../machine/snapshot.js';
import { TaskDraft } from '../machine/task-draft.js';
import { isTask, Tasks } from '../machine/tasks.js';
import { isTablePath, type Manifest } from '../manifest.js';
import type { StateChanges } from '../state/changes.js';
import { isPlainObject } from '../state/check-value.js';
import { mapRows } from '../state/rows.js';
import { cloneState, Draft, splitFields, storeChanges, type StoredState } from '../state/stored-state.js';
import { Transaction } from '../state/transaction.js';
import type { NamedMigration } from '../declared-migrations.js';
import { recordTasks } from './entry.js';
import type { MigrationLine } from './migration-log.js';
import { missingFields, migrationsText } from './plan.js';
import { encodeState } from './state-codec.js';
import { buildOfTask } from './waiting-tasks.js';
import { encodeRow } from '../state/row-codec.js';

class Recorder {
  readonly lines: string[] = [];
  state: StoredState;

  constructor(state: StoredState) {
    this.state = cloneState(state);
  }

  add(line: MigrationLine): void {
    const text = JSON.stringify(line);
    if (text !== '{}') this.lines.push(`${text}\n`);
  }

  /** The last line has all fields, so these leave them out. */
  *store(steps: Iterable<StateChanges>): Stepwise<void> {
    for (const changes of steps) {
      this.add(encodeState(this.state, { ...changes, fields: undefined }));
      this.state = storeChanges(this.state, changes);
      yield;
    }
  }
}

/**
 * The lines that lead to the state after `pending`, or in a new cluster to `state()`.
 * @throws {AppError} that names the migration. Its `cause` is what the app has thrown.
 */
export function* recordMigrations(
  code: Version,
  { meta, state, tasks }: Contents,
  pending: readonly NamedMigration[],
): Stepwise<string[]> {
  const { app, manifest } = code;
  const recorder = new Recorder(state);
  const draft = new TaskDraft(new Tasks(tasks));
  if (meta.manifest === undefined) yield* recorder.store(Draft.of(app.state()).changesInSteps());
  else if (pending.length > 0) {
    for (const migration of pending) yield* run(migration, recorder, draft.context(), manifest);
    const missing = missingFields(manifest, meta.manifest, recorder.state);
    if (missing.length > 0)
      throw invalidValue(
        `state() has ${missing.join(', ')}, which ${migrationsText(pending, 'does', 'do')} not create`,
      );
  }
  // A state without declared fields is a dictionary or has only tables, and would gain nothing by a split.
  const keepsForm = recorder.state.fields.isSplit || manifest.fields.every(isTablePath);
  recorder.add({ allFields: (keepsForm ? recorder.state : splitFields(recorder.state)).fields.encoded });
  for (const change of recordTasks(draft.tasks, () => draft.commit())) {
    const isRewritten = typeof change !== 'string' && isTask(change);
    recorder.add({ tasks: [isRewritten ? { ...change, build: buildOfTask(code, change) } : change] });
    yield;
  }
  return recorder.lines;
}

function* run(
  { name, change, rows = {} }: NamedMigration,
  recorder: Recorder,
  context: MigrationContext,
  manifest: Manifest,
): Stepwise<void> {
  try {
    for (const [table, changeRow] of Object.entries(rows)) {
      const tree = recorder.state.tables.get(table);
      if (tree === undefined) throw invalidValue(`the state has no Table ${table}`);
      yield* recorder.store(mapRows('its function', table, tree, changeRow, encodeRow));
    }
    if (change !== undefined) yield* runFunction(name, (state) => change(state, context), recorder);
  } catch (cause) {
    // The development mode creates such fields by itself, so the migration may have worked there.
    const missing = missingFields(manifest, undefined, recorder.state).join(', ');
    const hint = missing && ` (new in state(), and missing until a migration creates it: ${missing})`;
    const error = new AppError('MIGRATION_FAILED', `the migration ${name} has failed: ${errorMessage(cause)}${hint}`);
    throw Object.assign(error, { cause });
  }
}

function* runFunction(name: string, change: (state: unknown) => unknown, recorder: Recorder): Stepwise<void> {
  const { names } = recorder.state.fields;
  const transaction = new Transaction(recorder.state, 'evaluate');
  const { state } = transaction;
  try {
    const result = synchronous(change(state), 'the migration', name);
    if (types.isGeneratorObject(result)) while (synchronous(result.next(), 'the migration', name).done !== true) yield;
    // `migrate` of a log of calls returns a copy, whose changes would be lost here.
    const isCopy = isPlainObject(result) && names.length > 0 && names.every((each) => each in result);
    if (isCopy && result !== state && !Object.values(state).includes(result))
      throw invalidValue('it returned a copy of the state: change the state in place');
    yield* recorder.store(transaction.changesInSteps(state));
  } finally {
    transaction.end();
  }
}
