// Runs one named migration of a state in memory, and records its changes as `MigrationLine`s.
import { types } from 'node:util';
import { AppError } from '@lolraft/raft-core';
import type { Stepwise } from '@lolraft/raft-core/internal';
import type { MigrationContext } from '../declaration.js';
import type { NamedMigration } from '../declared-migrations.js';
import type { Version } from '../define-app.js';
import { errorMessage, invalidValue, synchronous } from '../errors.js';
import type { StateChanges } from '../state/changes.js';
import type { Owners } from '../state/check-value.js';
import { encodeRow } from '../state/row-codec.js';
import { mapRows } from '../state/rows.js';
import { cloneState, digestOf, storeChanges, type StoredState } from '../state/stored-state.js';
import { Transaction } from '../state/transaction.js';
import type { MigrationLine } from './migration-log.js';
import { checkedRowFunction, checkFunctionResult, type Findings, type FunctionRun } from './migration-results.js';
import { aroundSteps, type MigrationWatch } from './migration-watch.js';
import { missingFields } from './plan.js';
import { encodeState } from './state-codec.js';

/** A copy of a state, and the lines that have changed it. */
export class Recorder {
  readonly lines: string[] = [];
  state: StoredState;

  constructor(state: StoredState) {
    this.state = cloneState(state);
  }

  add(line: MigrationLine): void {
    const text = JSON.stringify(line);
    if (text !== '{}') this.lines.push(`${text}\n`);
  }

  /** Applies and records each step. Its line leaves out the fields, because the last line has all of them. */
  *store(steps: Iterable<StateChanges>): Stepwise<void> {
    for (const changes of steps) {
      this.add(encodeState(this.state, { ...changes, fields: undefined }));
      this.state = storeChanges(this.state, changes);
      yield;
    }
  }
}

/** @throws {AppError} `MIGRATION_FAILED` */
export function* runMigration(
  migration: NamedMigration,
  recorder: Recorder,
  context: MigrationContext,
  { app, manifest }: Version,
  findings: Findings,
  watch: MigrationWatch,
): Stepwise<void> {
  const { name, change, rows = {} } = migration;
  function* run(): Stepwise<void> {
    for (const table of Object.keys(rows)) {
      const tree = recorder.state.tables.get(table);
      if (tree === undefined) throw invalidValue(`the state has no Table ${table}`);
      const checked = checkedRowFunction(migration, table, tree, findings);
      yield* recorder.store(mapRows('its function', table, tree, checked, encodeRow));
    }
    if (change === undefined) return;
    yield* runFunction(
      name,
      (state) => change(state, watch.guard(context)),
      (result, rest) => checkFunctionResult(result, { ...rest, initial: () => app.state() }, findings),
      recorder,
      watch,
    );
  }
  try {
    yield* aroundSteps(run(), (step) => watch.step(step));
  } catch (cause) {
    // The development mode creates such fields by itself, so the migration may have worked there.
    const missing = missingFields(manifest, undefined, recorder.state).join(', ');
    const hint = missing && ` (new in state(), and missing until a migration creates it: ${missing})`;
    throw Object.assign(migrationFailed(name, errorMessage(cause) + hint), { cause });
  }
}

export function migrationFailed(name: string, reason: string): AppError {
  return new AppError('MIGRATION_FAILED', `the migration ${name} has failed: ${reason}`);
}

function runFunction(
  name: string,
  change: (state: unknown) => unknown,
  check: (result: unknown, run: Omit<FunctionRun, 'initial'>) => void,
  recorder: Recorder,
  watch: MigrationWatch,
): Stepwise<void> {
  const oldNames = recorder.state.fields.names;
  const oldDigest = digestOf(recorder.state);
  const transaction = new Transaction(recorder.state, 'evaluate');
  const owners: Owners = new Map();
  function* run(): Stepwise<void> {
    const returned = synchronous(change(transaction.state), 'the migration', name);
    const result = types.isGeneratorObject(returned) ? yield* runGenerator(name, returned) : returned;
    const steps = transaction.changesInSteps(transaction.state, owners);
    const state = watch.revoke(transaction.state);
    yield* recorder.store(steps);
    const hasChanged = digestOf(recorder.state) !== oldDigest;
    check(result === transaction.state ? state : result, { state, owners, oldNames, hasChanged });
  }
  // lol itself reads the fields and tables while it stores them, so they are closed only between the steps.
  return aroundSteps(run(), (step) => {
    transaction.resume();
    try {
      return step();
    } finally {
      transaction.end(watch);
    }
  });
}

function* runGenerator(name: string, generator: Generator): Stepwise<unknown> {
  for (;;) {
    const step = synchronous(generator.next(), 'the migration', name);
    if (step.done === true) return step.value as unknown;
    if (types.isGeneratorObject(step.value))
      throw invalidValue('it yielded a generator, which would never run: write yield* in place of yield');
    yield;
  }
}
