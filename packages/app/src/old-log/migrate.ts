// The migrations of a log of calls, which every node runs.
import { AppError } from '@lolraft/raft-core';
import { complete, type Stepwise } from '@lolraft/raft-core/internal';
import type { MigrationContext } from '../declaration.js';
import type { Version } from '../define-app.js';
import { invalidValue, synchronous } from '../errors.js';
import type { MigrationStep } from '../machine/engine.js';
import { historyOf } from '../machine/versions.js';
import { fieldsOf, missingFrom } from '../manifest.js';
import { isPlainObject } from '../state/check-value.js';
import { hasDatabase } from '../state/database.js';
import { mapRows } from '../state/rows.js';
import { cloneState, NO_STATE, type StoredState, storeInSteps } from '../state/stored-state.js';
import { Transaction } from '../state/transaction.js';

/**
 * Runs the migrations after version `from` up to `target`, on a copy of the state.
 * @param old the stored state of version `from`, or for version 0 a copy of the state of the class app.
 * @throws whatever a migration throws.
 */
export function* migrate(
  target: Version,
  from: number,
  old: StoredState | { readonly classState: unknown },
  context: MigrationContext,
): Stepwise<StoredState> {
  let stored = 'classState' in old ? undefined : cloneState(old);
  for (const step of historyOf(target)) {
    if (step.manifest.version <= from) continue;
    if (stored !== undefined) stored = yield* migrateRows(step, stored);
    if (step.migrate === undefined) continue;
    const transaction: Transaction = new Transaction(stored ?? NO_STATE, 'write');
    try {
      const input = stored === undefined && 'classState' in old ? old.classState : transaction.state;
      const before = isPlainObject(input) ? fieldsOf(input, Infinity) : [];
      const state = synchronous(step.migrate(input as never, context as never), 'migrate of', step.manifest.name);
      checkMigrated(step, before, state);
      stored = yield* transaction.commitInSteps(state);
    } finally {
      transaction.end();
    }
  }
  return stored as StoredState;
}

function* migrateRows({ migrateRows: changes }: Version, state: StoredState): Stepwise<StoredState> {
  let stored = state;
  for (const [name, change] of Object.entries(changes)) {
    const tree = stored.tables.get(name);
    if (tree === undefined) throw invalidValue(`migrateRows needs the Table state.${name}, which the state has lost`);
    stored = yield* storeInSteps(stored, mapRows('migrateRows', name, tree, change));
  }
  return stored;
}

/** The steps from version `from` to `target`, whose state is a database. `old` is as for `migrate`. */
export function databaseSteps(...[target, from, old, context]: Parameters<typeof migrate>): MigrationStep[] {
  const run = ({ previous, migrate: change, app }: Version, database: unknown): void => {
    const call = (input: unknown): void => {
      for (const result of [change?.(input as never, database as never, context as never)].flat())
        synchronous(result, 'migrate of', app.name);
    };
    if (previous === undefined || !('app' in previous)) call('classState' in old ? old.classState : undefined);
    else if (hasDatabase(previous.app)) call(database);
    else {
      const transaction = new Transaction(complete(migrate(previous, from, old, context)), 'write');
      try {
        call(transaction.state);
      } finally {
        transaction.end();
      }
    }
  };
  return historyOf(target)
    .filter(({ app }) => app.version > from && hasDatabase(app))
    .map((step) => ({ app: step.app, changes: step.changes, run: (database) => run(step, database) }));
}

/**
 * The migrated state must have the fields that its version adds to the initial state, and must keep those that stay.
 * @param before the fields of the old state.
 */
function checkMigrated({ manifest, previous }: Version, before: readonly string[], state: unknown): void {
  const what = `migrate to version ${manifest.version}`;
  if (!isPlainObject(state)) throw new AppError('INVALID_VALUE', `${what} must return the new state`);
  const added =
    previous !== undefined && 'app' in previous
      ? missingFrom(previous.manifest.fields, manifest.fields)
      : manifest.fields.filter((path) => !path.includes('.'));
  const kept = manifest.fields.filter((path) => before.includes(path));
  const lacking = missingFrom(fieldsOf(state, Infinity), [...new Set([...added, ...kept])]);
  if (lacking.length > 0) throw new AppError('INVALID_VALUE', `${what} returned a state without ${lacking.join(', ')}`);
}
