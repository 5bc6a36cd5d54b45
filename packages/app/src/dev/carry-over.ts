// The development mode never replays a command. Each start turns the last state into a backup for the present code,
// and restores that into a new cluster.
import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import type { DeclaredApp } from '../declaration.js';
import { type Version, versionOf } from '../define-app.js';
import { invalidValue } from '../errors.js';
import { type HostedApp, hostedApp, type HostAppOptions, type SqliteOptions } from '../host/host-app.js';
import type { BackupContents } from '../machine/backup.js';
import type { DatabaseDeclaration, Engine, StoredCopy } from '../machine/engine.js';
import { taskError } from '../machine/task-draft.js';
import { historyOf } from '../machine/versions.js';
import { changedFields } from '../manifest.js';
import { hasDatabase } from '../state/database.js';
import { digestOf, NO_STATE, storeState } from '../state/stored-state.js';
import { type Drift, fitState } from './fit-state.js';
import { readStateFile, type Rename, StateFile } from './state-file.js';
import { AppError, type AppliedCommand } from '@lolraft/raft-core';
import { migrationsText } from '../changes/plan.js';
import { withOwnNames } from '../renames.js';
import type { Meta } from '../machine/snapshot.js';
import { type Edits, editsOf, runMigrations } from './named-migrations.js';
import { readEntry } from '../inspect/logged-command.js';
import type { ErrorHookOptions } from '../guard/error-hook.js';

const STATE_FILE = 'state.jsonl';
const DATABASE_FILE = 'app.db';

type Options = HostAppOptions & SqliteOptions & ErrorHookOptions & { readonly folder: string };
/** `scratch` is a folder for temporary files, and `next` is the `folder` of the node that starts. */
type Source = Options & { readonly scratch: string; readonly next: string; readonly log: (line: string) => void };
type Write = (contents: Omit<BackupContents, 'index' | 'term'>) => Promise<void>;

type Stored = StoredCopy & { readonly edits: Edits };

/** The state before the last named migrations. It is kept until a command changes the data. */
function undoFolder(folder: string): string {
  return `${folder}.undo`;
}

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
  let initial = digestOf(hasDatabase(app) ? NO_STATE : storeState(app.state()));
  const wrapped: HostedApp<A> = {
    ...hosted,
    apply(commands) {
      const { digest, meta } = machine;
      const save = (responses: readonly Uint8Array[]): readonly Uint8Array[] => {
        const hasRows = commands.some((command) => hasWritten(machine.engine, command));
        // This comes first, so that no start goes back to before a saved change.
        if (hasRows || machine.digest !== digest) rmSync(undoFolder(options.folder), { recursive: true, force: true });
        file.save(machine);
        // With a log of changes, `state()` may give another result each time.
        if (machine.mode === 'changes' && meta.manifest === undefined) initial = digestOf(machine.state);
        else if (hasRows || digestOf(machine.state) !== initial) onChange();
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

function hasWritten(engine: Engine | undefined, { index, payload }: AppliedCommand): boolean {
  if (engine === undefined) return false;
  const changes = readEntry(payload)?.changes;
  return changes === undefined ? (engine.changesOf(index) ?? 0) !== 0 : changes.state !== undefined;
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
  const undo = undoFolder(source.folder);
  const canUndo = versionOf(latest).migrations !== undefined && hasDevelopmentState(undo);
  const { pending, edited, removed } = stored.edits;
  const isUndone = canUndo && edited.length + removed.length > 0 && (await redo(latest, source, stored.edits, write));
  if (!isUndone) await writeFitted(latest, stored, source, write);
  if (canUndo || pending.length > 0)
    cpSync(canUndo ? undo : source.folder, undoFolder(source.next), { recursive: true });
}

/** A watcher restarts the node at each save, so a migration may have run before it was complete. */
async function redo(latest: DeclaredApp, source: Source, { edited, removed }: Edits, write: Write): Promise<boolean> {
  using before = openStored(latest, { ...source, folder: undoFolder(source.folder) });
  const earlier = before.meta.migrations ?? [];
  const undone = [...edited, ...removed].filter(({ name }) => earlier.every((each) => each.name !== name));
  if (undone.length === 0) return false;
  try {
    await writeFitted(latest, before, source, write);
  } catch (error) {
    // The code still needs the result of a migration that it has deleted.
    if (error instanceof AppError && edited.length === 0) return false;
    throw error;
  }
  source.log(
    `${migrationsText(undone, 'is', 'are')} edited or removed, so this start began with the data from before it`,
  );
  return true;
}

async function writeFitted(latest: DeclaredApp, stored: Stored, source: Source, write: Write): Promise<void> {
  const { tasks, meta } = stored;
  const { app, manifest, migrate } = targetOf(versionOf(latest), meta.manifest);
  const fitted = stored.fitTo(app, source.log);
  const unfit = [...tasks.values()].filter((task) => task.kind !== 'cron' && taskError(app, task) !== undefined);
  for (const { key, id } of unfit) tasks.delete(key, id);
  for (const { kind, key, id } of [...tasks.byId.values()]) if (kind === 'fragment') tasks.delete(key, id);
  const { now, sequence, mayRaise, inputKeys, keyClock } = meta;
  await write({
    meta: { manifest, now, sequence, mayRaise, inputKeys, keyClock, ...migratedMeta(app, meta) },
    tasks,
    ...fitted,
  });
  if (stored.edits.pending.length > 0) source.log(`${migrationsText(stored.edits.pending, 'is', 'are')} applied`);
  if (migrate !== undefined && app.version !== (meta.manifest ?? app).version)
    source.log(`migrate to version ${app.version} has not run, because the data is not that of a previous version`);
  if (unfit.length > 0) source.log(`timers and effects that this code cannot run were dropped: ${unfit.length}`);
}

/** Records the named migrations of `app` as applied. */
function migratedMeta(app: DeclaredApp, meta: Meta): Partial<Meta> {
  const own = versionOf(app).migrations?.map(({ name, checksum }) => ({ name, checksum }));
  if (own === undefined) return {};
  // In memory, the result of a removed migration stays, so it must not run again when its branch returns.
  const all = [...(hasDatabase(app) ? [] : (meta.migrations ?? [])), ...own];
  return { base: '', inputKeys: 'used', migrations: [...new Map(all.map((each) => [each.name, each])).values()] };
}

/**
 * If the code has the very version of the data as `previous`, the node then runs the app's own migration. Other data
 * has been edited towards the latest version, and must not get a migration twice.
 */
function targetOf(latest: Version, stored = latest.manifest): Version {
  if (latest.migrations !== undefined || stored.replicate === 'changes') return latest;
  if (stored.version > latest.app.version) throw invalidValue(`the data has the later version ${stored.version}`);
  const same = historyOf(latest).find(({ app }) => app.version === stored.version);
  return same !== undefined && changedFields(stored, same.manifest).length === 0 ? same : latest;
}

function openStored(latest: DeclaredApp, { folder, scratch, sqlite }: Source): Stored {
  const code = versionOf(latest);
  const file = path.join(folder, DATABASE_FILE);
  if (existsSync(file)) {
    if (!hasDatabase(latest)) throw invalidValue('the state is no longer in SQLite');
    const declaration = latest.state.database as DatabaseDeclaration;
    const copy = declaration.openCopy({ file, sqlite, folder: mkdtempSync(path.join(scratch, 'copy-')) });
    // A log of calls records no names.
    const { migrations = [] } = code;
    return { ...copy, edits: editsOf(code, withOwnNames(copy.meta.migrations ?? migrations, migrations)) };
  }
  const contents = readStateFile(path.join(folder, STATE_FILE));
  const { meta, state, tasks, shape, declared = [] } = contents;
  const edits = editsOf(code, meta.migrations, declared);
  const fitTo: StoredCopy['fitTo'] = (app, log) => {
    if (hasDatabase(app)) throw invalidValue('the state is now in SQLite');
    if (code.migrations === undefined) return { state: fitState(state, shape, app) };
    const { added, kept }: Drift = { added: [], kept: [] };
    const fitted = fitState(runMigrations(code, contents, edits.pending), shape, app, { added, kept });
    if (edits.edited.length > 0)
      log(`${migrationsText(edits.edited, 'is', 'are')} edited, and will not run again on this data: add a new one`);
    if (added.length > 0)
      log(`${added.join(', ')} got its initial value. A deployed cluster needs a migration that creates it`);
    if (kept.length > 0)
      log(`${kept.join(', ')} is no longer in state(), and keeps its data until a migration deletes it`);
    return { state: fitted };
  };
  return { meta, tasks, edits, fitTo, [Symbol.dispose]: () => undefined };
}
