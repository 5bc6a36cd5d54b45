// The development mode never replays a command. Each start turns the last state into a backup for the present code,
// and restores that into a new cluster.
import { existsSync, mkdtempSync } from 'node:fs';
import path from 'node:path';
import type { DeclaredApp } from '../declaration.js';
import { type Version, versionOf } from '../define-app.js';
import { invalidValue } from '../errors.js';
import { type HostedApp, hostedApp, type HostAppOptions, type SqliteOptions } from '../host/host-app.js';
import type { BackupContents } from '../machine/backup.js';
import type { DatabaseDeclaration, StoredCopy } from '../machine/engine.js';
import { taskError } from '../machine/task-draft.js';
import { historyOf } from '../calls/versions.js';
import { changedFields } from '../manifest.js';
import { hasDatabase } from '../state/database.js';
import { digestOf, NO_STATE, storeState } from '../state/stored-state.js';
import { fitState } from './fit-state.js';
import { readStateFile, type Rename, StateFile } from './state-file.js';

const STATE_FILE = 'state.jsonl';
const DATABASE_FILE = 'app.db';

type Options = HostAppOptions & SqliteOptions & { readonly folder: string };
/** `scratch` is a folder for temporary files. */
type Source = Options & { readonly scratch: string; readonly log: (line: string) => void };
type Write = (contents: Omit<BackupContents, 'index' | 'term'>) => Promise<void>;

/**
 * Like `hostApp`, but `folder` has the effect of each command before its caller has the result.
 * @param onChange is called after commands that leave another state than the initial one.
 */
export function hostDevelopmentApp<A extends DeclaredApp>(
  app: A,
  options: Options,
  onChange: () => void,
  rename: Rename,
): HostedApp<A> {
  const { hosted, machine } = hostedApp(app, options);
  const file = new StateFile(path.join(options.folder, STATE_FILE), rename);
  const initial = digestOf(hasDatabase(app) ? NO_STATE : storeState(app.state()));
  const wrapped: HostedApp<A> = {
    ...hosted,
    apply(commands) {
      const save = (responses: readonly Uint8Array[]): readonly Uint8Array[] => {
        file.save(machine);
        const hasRows = commands.some(({ index }) => (machine.engine?.changesOf(index) ?? 0) !== 0);
        if (hasRows || digestOf(machine.state) !== initial) onChange();
        return responses;
      };
      const responses = hosted.apply(commands);
      return responses instanceof Promise ? responses.then(save) : save(responses);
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
 * @throws {AppError} with the reason, if the data does not fit.
 */
export async function carryOver(latest: DeclaredApp, source: Source, write: Write): Promise<void> {
  using stored = openStored(latest, source);
  const { tasks, meta } = stored;
  const { app, manifest, migrate } = targetOf(versionOf(latest), meta.manifest);
  const fitted = stored.fitTo(app, source.log);
  const unfit = [...tasks.values()].filter((task) => task.kind !== 'cron' && taskError(app, task) !== undefined);
  for (const { key, id } of unfit) tasks.delete(key, id);
  const { now, sequence, mayRaise, inputKeys } = meta;
  await write({ meta: { manifest, now, sequence, mayRaise, inputKeys }, tasks, ...fitted });
  if (migrate !== undefined && app.version !== (meta.manifest ?? app).version)
    source.log(`migrate to version ${app.version} has not run, because the data is not that of a previous version`);
  if (unfit.length > 0) source.log(`timers and effects that this code cannot run were dropped: ${unfit.length}`);
}

/**
 * If the code has the very version of the data as `previous`, the node then runs the app's own migration. Other data
 * has been edited towards the latest version, and must not get a migration twice.
 */
function targetOf(latest: Version, stored = latest.manifest): Version {
  if (stored.version > latest.app.version) throw invalidValue(`the data has the later version ${stored.version}`);
  const same = historyOf(latest).find(({ app }) => app.version === stored.version);
  return same !== undefined && changedFields(stored, same.manifest).length === 0 ? same : latest;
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
