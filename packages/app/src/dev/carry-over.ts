// The development mode never replays a command. Each start turns the last state into a backup for the present code,
// and restores that into a new cluster.
import { existsSync } from 'node:fs';
import { mkdtemp } from 'node:fs/promises';
import path from 'node:path';
import { AppError } from '@lolraft/raft-core';
import type { DeclaredApp } from '../declaration.js';
import { type Version, versionOf } from '../define-app.js';
import { invalidValue } from '../errors.js';
import { type HostedApp, hostedApp, type HostAppOptions, type SqliteOptions } from '../host/host-app.js';
import type { DatabaseDeclaration } from '../machine/engine.js';
import { type Contents, type Meta, writeSnapshot } from '../machine/snapshot.js';
import { taskError } from '../machine/task-draft.js';
import { Tasks } from '../machine/tasks.js';
import { historyOf } from '../machine/versions.js';
import { hasDatabase } from '../state/database.js';
import { NO_STATE } from '../state/stored-state.js';
import { fitState } from './fit-state.js';
import { readStateFile, StateFile } from './state-file.js';

const STATE_FILE = 'state.jsonl';
const DATABASE_FILE = 'app.db';

type Options = HostAppOptions & SqliteOptions & { readonly folder: string };
/** `scratch` is a folder for temporary files. */
type Source = Options & { readonly scratch: string };
type Write = (snapshot: AsyncIterable<Uint8Array> | Iterable<Uint8Array>) => Promise<void>;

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

/** The state before the first entry. */
export function emptySnapshot(): Parameters<Write>[0] {
  return writeSnapshot({ meta: { now: 0, sequence: 0 }, state: NO_STATE, tasks: new Tasks() }).read();
}

/**
 * Fits the state in `folder` to the code of `app`, and passes it to `write` as a snapshot. The folder does not change.
 * @returns the number of timers and effects that the code cannot run, which are left out.
 * @throws {AppError} with the reason, if the data does not fit.
 */
export async function carryOver(app: DeclaredApp, options: Source, write: Write): Promise<number> {
  const latest = versionOf(app);
  let target = latest;
  try {
    // If the code has the stored version as `previous`, the node then runs the app's own migration.
    const choose = ({ manifest }: Meta): Version =>
      (target = historyOf(latest).find((each) => each.app.version === manifest?.version) ?? latest);
    return await carryTo(choose, app, options, write);
  } catch (error) {
    if (target === latest || !(error instanceof AppError)) throw error;
    // The data may have got the changes of the latest version before that was declared.
    return await carryTo(() => latest, app, options, write);
  }
}

async function carryTo(
  choose: (meta: Meta) => Version,
  latest: DeclaredApp,
  { folder, scratch, sqlite }: Source,
  write: Write,
): Promise<number> {
  const finish = async ({ meta, state, tasks }: Contents, database?: Iterable<Uint8Array>): Promise<number> => {
    const { app, manifest } = choose(meta);
    const unfit = [...tasks.values()].filter((task) => task.kind !== 'cron' && taskError(app, task) !== undefined);
    for (const { key, id } of unfit) tasks.delete(key, id);
    const { now, sequence, mayRaise } = meta;
    const contents = { meta: { manifest, now, sequence, mayRaise }, state, tasks };
    await write(writeSnapshot(contents, undefined, database && { read: () => database }).read());
    return unfit.length;
  };
  const file = path.join(folder, DATABASE_FILE);
  if (!existsSync(file)) {
    const { meta, state, tasks, shape } = readStateFile(path.join(folder, STATE_FILE));
    const { app } = choose(meta);
    if (hasDatabase(app)) throw invalidValue('the state is now in SQLite');
    return await finish({ meta, tasks, state: fitState(state, shape, app) });
  }
  if (!hasDatabase(latest)) throw invalidValue('the state is no longer in SQLite');
  const declaration = latest.state.database as DatabaseDeclaration;
  const copy = declaration.openCopy({ file, sqlite, scratch: await mkdtemp(path.join(scratch, 'copy-')) });
  try {
    const { app } = choose(copy.meta);
    if (!hasDatabase(app)) throw invalidValue(`version ${app.version} is not in SQLite`);
    return await finish({ ...copy, state: NO_STATE }, copy.fitTo(app));
  } finally {
    copy.close();
  }
}
