import { AppError } from '@lolraft/raft-core';
import { complete, type Stepwise } from '@lolraft/raft-core/internal';
import type { ClassVersion, MigrationContext } from '../declaration.js';
import type { Version } from '../define-app.js';
import { invalidValue, synchronous, wrongCode } from '../errors.js';
import { changedFields, fieldsOf, hasSchema, type Manifest, missingFrom } from '../manifest.js';
import { isPlainObject } from '../state/check-value.js';
import { hasDatabase, SCHEMA_FIELD } from '../state/database.js';
import { mapRows } from '../state/rows.js';
import { cloneState, NO_STATE, type StoredState, storeInSteps } from '../state/stored-state.js';
import { Transaction } from '../state/transaction.js';
import type { MigrationStep } from '../machine/engine.js';

/** The declared versions that the code has, the oldest first. */
export function historyOf(latest: Version): Version[] {
  const history = [latest];
  for (let { previous } = latest; previous !== undefined && 'app' in previous; { previous } = previous)
    history.unshift(previous);
  return history;
}

export function classVersionOf(latest: Version): ClassVersion | undefined {
  return historyOf(latest)[0]?.previous as ClassVersion | undefined;
}

const RESET_HINT = 'During development, pass dev: true to start instead';

/**
 * The rules for a version that the log has put in force.
 * @param unused commands that the code may lack: see `Meta.unused`.
 * @throws {AppError} `WRONG_CODE` if the code does not have them.
 */
export function rulesFor(latest: Version, inForce: Manifest, unused: readonly string[] = []): Version {
  const { name, version } = inForce;
  const code = latest.manifest;
  if (name !== code.name)
    throw wrongCode(`the data belongs to the app ${name}, and this code is the app ${code.name}: use another folder`);
  if (inForce.replicate === 'changes') {
    if (hasSchema(inForce) === hasSchema(code)) return latest;
    const [stored, declared] = hasSchema(code) ? ['memory', 'SQLite'] : ['SQLite', 'memory'];
    throw wrongCode(`the state of ${name} is in ${stored}, and this code keeps it in ${declared}. ${RESET_HINT}`);
  }
  if (code.replicate === 'changes' && version >= code.version)
    throw wrongCode(
      `this data needs version ${version} of ${name}, which logs calls: pass its declaration as previous, until the ` +
        `cluster replicates changes and "raftctl compact" has run. ${RESET_HINT}`,
    );
  if (version > code.version)
    throw wrongCode(
      `the cluster runs version ${version} of ${name}, and this code is version ${code.version}: ` +
        `deploy version ${version} or newer`,
    );
  const rules = historyOf(latest).find(({ manifest }) => manifest.version === version);
  if (rules === undefined)
    throw wrongCode(
      `the data needs the rules of version ${version} of ${name}, ` +
        `and this code has only version ${code.version}: pass the declaration of version ${version} as previous`,
    );
  const lacking = missingFrom([...rules.manifest.commands, ...unused], inForce.commands);
  if (lacking.length > 0)
    throw wrongCode(
      `version ${version} of ${name} has the commands ${lacking.join(', ')}, and this code lacks them: ` +
        `deploy code that has them. To remove a command, declare a new version. ${RESET_HINT}`,
    );
  const changed = changedFields(inForce, rules.manifest);
  if (changed.length === 0) return rules;
  const fingerprint = hasSchema(inForce) ? inForce.fields[0]?.slice(SCHEMA_FIELD.length) : undefined;
  const cause = fingerprint && hasDatabase(rules.app) ? rules.app.state.database.explainChange(fingerprint) : undefined;
  const advice = cause === undefined ? 'and declare a new version with previous and migrate' : `because ${cause}`;
  throw wrongCode(
    `the state of ${name} has changed without a new version, in ${changed.join(', ')}: ` +
      `restore version ${version}, ${advice}. ${RESET_HINT}`,
  );
}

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
