// The development mode never replays a command. Each start turns the last state into a backup for the present code,
// and restores that into a new cluster.
import { existsSync, mkdtempSync } from 'node:fs';
import path from 'node:path';
import { AppError } from '@lolraft/raft-core';
import type { DeclaredApp } from '../declaration.js';
import { type Version, versionOf } from '../define-app.js';
import { invalidValue } from '../errors.js';
import { type HostedApp, hostedApp, type HostAppOptions, type SqliteOptions } from '../host/host-app.js';
import type { BackupContents } from '../machine/backup.js';
import type { DatabaseDeclaration, StoredCopy } from '../machine/engine.js';
import { taskError } from '../machine/task-draft.js';
import { historyOf } from '../machine/versions.js';
import { hasDatabase } from '../state/database.js';
import { fitState } from './fit-state.js';
import { readStateFile, StateFile } from './state-file.js';

const STATE_FILE = 'state.jsonl';
const DATABASE_FILE = 'app.db';

type Options = HostAppOptions & SqliteOptions & { readonly folder: string };
/** `scratch` is a folder for temporary files. */
type Source = Options & { readonly scratch: string };
type Write = (contents: Omit<BackupContents, 'index' | 'term'>) => Promise<void>;

/** Like `hostApp`, but `folder` has the effect of each command before its caller has the result. */
export function hostDevelopmentApp<A extends DeclaredApp>(app: A, options: Options): HostedApp<A> {
  const { hosted, machine } = hostedApp(app, options);
  const file = new StateFile(path.join(options.folder, STATE_FILE));
  const saved = <T>(result: T): T => {
    file.save(machine);
    return result;
  };
  const wrapped: HostedApp<A> = {
    ...hosted,
    apply(commands) {
      const responses = hosted.apply(commands);
      return responses instanceof Promise ? responses.then(saved) : saved(responses);
    },
    async install(snapshot) {
      await hosted.install(snapshot);
      file.save(machine);
    },
  };
  delete wrapped.applyInSteps;
  return wrapped;
}

/** Whether `hostDevelopmentApp` has stored a state in this folder. Both files appear by a rename. */
export function hasDevelopmentState(folder: string): boolean {
  return [STATE_FILE, DATABASE_FILE].some((file) => existsSync(path.join(folder, file)));
}

/**
 * Fits the state in `folder` to the code of `app`, and passes it to `write`. The folder does not change.
 * @returns the number of timers and effects that the code cannot run, which are left out.
 * @throws {AppError} with the reason, if the data does not fit.
 */
export async function carryOver(app: DeclaredApp, source: Source, write: Write): Promise<number> {
  const latest = versionOf(app);
  using stored = openStored(app, source);
  // If the code has the stored version as `previous`, the node then runs the app's own migration.
  const version = historyOf(latest).find((each) => each.app.version === stored.meta.manifest?.version) ?? latest;
  try {
    return await carryTo(version, stored, write);
  } catch (error) {
    if (version === latest || !(error instanceof AppError)) throw error;
    // The data may have got the changes of the latest version before that was declared.
    using again = openStored(app, source);
    return await carryTo(latest, again, write);
  }
}

async function carryTo({ app, manifest }: Version, stored: StoredCopy, write: Write): Promise<number> {
  const { tasks, meta } = stored;
  const unfit = [...tasks.values()].filter((task) => task.kind !== 'cron' && taskError(app, task) !== undefined);
  for (const { key, id } of unfit) tasks.delete(key, id);
  const { now, sequence, mayRaise } = meta;
  await write({ meta: { manifest, now, sequence, mayRaise }, tasks, ...stored.fitTo(app) });
  return unfit.length;
}

function openStored(latest: DeclaredApp, { folder, scratch, sqlite }: Source): StoredCopy {
  const file = path.join(folder, DATABASE_FILE);
  if (existsSync(file)) {
    if (!hasDatabase(latest)) throw invalidValue('the state is no longer in SQLite');
    const declaration = latest.state.database as DatabaseDeclaration;
    return declaration.openCopy({ file, sqlite, folder: mkdtempSync(path.join(scratch, 'copy-')) });
  }
  const { meta, state, tasks, shape } = readStateFile(path.join(folder, STATE_FILE));
  const fitTo: StoredCopy['fitTo'] = (app) => {
    if (hasDatabase(app)) throw invalidValue('the state is now in SQLite');
    return { state: fitState(state, shape, app) };
  };
  return { meta, tasks, fitTo, [Symbol.dispose]: () => undefined };
}
