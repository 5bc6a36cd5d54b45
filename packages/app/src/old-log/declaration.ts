// The options `version`, `previous`, `migrate` and `migrateRows`, which describe only a log of calls. Each `old` is the
// code for such a log of the option `previous`, if that is a declared app.
import { InvalidArgumentError } from '@lolraft/raft-core/client/internal';
import type { ClassVersion, DeclaredApp } from '../declaration.js';
import { errorMessage } from '../errors.js';
import { changedFields, type Manifest, manifestOf, readsClockOrRandom, withClockOrRandom } from '../manifest.js';
import { hasDatabase } from '../state/database.js';
import { storeState } from '../state/stored-state.js';
import { readTimeLimits } from '../time-limits.js';
import type { Definition, Version } from '../version.js';

/** The code for the log of calls, if the declaration is a move: see `BuildVersion.lastVersion`. */
export function movedFrom(app: DeclaredApp, definition: Definition, before: Version | undefined): Version | undefined {
  const { replicate, migrate, migrateRows } = definition;
  const old = replicate === 'changes' ? before : undefined;
  const isMove = old?.app.name === app.name && app.version <= old.app.version && (migrate ?? migrateRows) === undefined;
  if (isMove && hasDatabase(old.app) !== hasDatabase(app))
    throw new InvalidArgumentError(`${app.name} must have the state of previous, to begin to replicate changes`);
  return isMove ? old : undefined;
}

/** The code for a log of calls. The caller has checked that `migrateRows` has functions. */
export function withCalls(
  app: DeclaredApp,
  definition: Definition,
  old: Version | undefined,
): Omit<Version, 'privateInputs' | 'keepsInputs'> {
  const { migrate } = definition;
  const migrateRows = checkedRowFunctions(app, definition, old?.app);
  const manifest = manifestOf(app, [String(migrate), ...Object.entries(migrateRows)].join());
  const changes = schemaChanges(app, old?.app);
  return {
    app,
    manifest,
    previous: checkedPrevious(manifest, definition, old, changes !== undefined),
    changes,
    migrate,
    migrateRows,
    migrations: undefined,
    readsClockOrRandom: readsClockOrRandom(app),
    timeLimits: readTimeLimits('calls', definition.timeLimits),
    waitsForVersion: definition.waitForVersion === true,
    timedQueries: withClockOrRandom(app.queries),
  };
}

function checkedRowFunctions(
  app: DeclaredApp,
  { migrateRows }: Definition,
  previous: DeclaredApp | undefined,
): Version['migrateRows'] {
  const functions = Object.freeze({ ...migrateRows }) as Version['migrateRows'];
  const hasTable = (each: DeclaredApp, name: string): boolean =>
    !hasDatabase(each) && storeState(each.state()).tables.has(name);
  for (const name of Object.keys(functions))
    if (previous === undefined || !hasTable(previous, name) || !hasTable(app, name))
      throw new InvalidArgumentError(
        `migrateRows.${name} needs a Table of that name in ${app.name} and in previous: ` +
          'rename or move a table with migrate, in a version of its own',
      );
  return functions;
}

function isClassVersion(value: unknown): value is ClassVersion {
  return typeof (value as Partial<ClassVersion> | null)?.host === 'function';
}

function schemaChanges(app: DeclaredApp, previous: DeclaredApp | undefined): Version['changes'] {
  if (previous === undefined || !hasDatabase(previous) || !hasDatabase(app)) return undefined;
  try {
    return app.state.database.changesSince(previous.state.database);
  } catch (error) {
    throw new InvalidArgumentError(
      `version ${app.version} of ${app.name} cannot follow version ${previous.version}, because ${errorMessage(error)}`,
    );
  }
}

function checkedPrevious(
  manifest: Manifest,
  { previous, migrate, state }: Definition,
  old: Version | undefined,
  hasChanges: boolean,
): Version['previous'] {
  const { name, version } = manifest;
  if (migrate !== undefined && typeof migrate !== 'function')
    throw new InvalidArgumentError(`migrate of ${name} must be one function, from the state of previous`);
  if (migrate !== undefined && previous === undefined)
    throw new InvalidArgumentError(
      `migrate of ${name} needs previous beside it: a spread of an app does not copy that`,
    );
  if (previous === undefined) return undefined;
  if (isClassVersion(previous)) {
    if (migrate === undefined) throw new InvalidArgumentError(`${name} follows a class app, so it needs migrate`);
    return previous;
  }
  if (old === undefined)
    throw new InvalidArgumentError(`previous of ${name} must be the result of defineApp or classApp`);
  if (old.app.name !== name)
    throw new InvalidArgumentError(`previous of ${name} is named ${old.app.name}: the name of an app never changes`);
  if (old.app.version >= version)
    throw new InvalidArgumentError(`the version of ${name} must be above ${old.app.version}, the version of previous`);
  if (hasDatabase(old.app) && !hasDatabase({ state }))
    throw new InvalidArgumentError(
      `version ${version} of ${name} follows a version in SQLite, so it must use SQLite too`,
    );
  const changed = changedFields(old.manifest, manifest);
  if (migrate === undefined && !hasChanges && changed.length > 0)
    throw new InvalidArgumentError(
      `version ${version} of ${name} needs migrate, because these fields of the state have changed: ` +
        changed.join(', '),
    );
  return old;
}
