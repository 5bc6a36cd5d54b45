// The development mode never replays a command. Each start turns the last state into a backup for the present code,
// and restores that into a new cluster.
import { cpSync, rmSync } from 'node:fs';
import path from 'node:path';
import { AppError, type AppliedCommand } from '@lolraft/raft-core';
import { isBaseline } from '../changes/nested-fields.js';
import { migrationsText } from '../changes/plan.js';
import type { DeclaredApp } from '../declaration.js';
import { versionOf } from '../define-app.js';
import type { BuildVersion } from '../version.js';
import type { ErrorHookOptions } from '../guard/error-hook.js';
import { type HostedApp, hostedApp, type HostAppOptions, type SqliteOptions } from '../host/host-app.js';
import { readEntry } from '../inspect/logged-command.js';
import type { BackupContents } from '../machine/backup.js';
import type { Engine } from '../machine/engine.js';
import type { Meta } from '../machine/snapshot.js';
import { taskError } from '../machine/task-draft.js';
import { hasDatabase, type MigrationRecord } from '../state/database.js';
import { digestOf, NO_STATE, storeState } from '../state/stored-state.js';
import { reachVersion } from './app-version.js';
import type { Edits } from './named-migrations.js';
import { type Rename, StateFile } from './state-file.js';
import { hasDevelopmentState, openStored, type Source, STATE_FILE, type Stored } from './stored-folder.js';

export { hasDevelopmentState };

type Options = HostAppOptions & SqliteOptions & ErrorHookOptions & { readonly folder: string };
type Write = (contents: Omit<BackupContents, 'index' | 'term'>) => Promise<void>;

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
        // The undo folder is deleted first, so that no start goes back to before a saved change.
        if (hasRows || machine.digest !== digest) rmSync(undoFolder(options.folder), { recursive: true, force: true });
        file.save(machine);
        // `state()` may give another result each time.
        if (meta.manifest === undefined) initial = digestOf(machine.state);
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

/**
 * Fits the state in `source.folder` to the code of `app`, and passes it to `write` as a state that logs changes.
 * @param source has as `next` the `folder` of the node that starts.
 * @throws {AppError} with the reason, if the data does not fit. @throws {InvalidArgumentError} for a wrong `version`.
 */
export async function carryOver(
  app: DeclaredApp,
  source: Source & { readonly next: string },
  write: Write,
): Promise<void> {
  const code = versionOf(app);
  using stored = openStored(code, source);
  const { manifest } = stored.meta;
  const migrated = manifest && (await reachVersion(code, manifest, source));
  if (migrated !== undefined) {
    await carryOver(app, { ...source, folder: migrated }, write);
    source.log(`the data is migrated to version ${code.previous.manifest.version}`);
    return;
  }
  const undo = undoFolder(source.folder);
  const canUndo = hasDevelopmentState(undo);
  const { pending, edited, removed } = stored.edits;
  const isUndone = canUndo && edited.length + removed.length > 0 && (await redo(code, source, stored.edits, write));
  if (!isUndone) await writeFitted(code, stored, source, write);
  if (canUndo || pending.length > 0)
    cpSync(canUndo ? undo : source.folder, undoFolder(source.next), { recursive: true });
}

/** Starts again from the undo folder. A watcher restarts at each save, so an incomplete migration may have run. */
async function redo(code: BuildVersion, source: Source, { edited, removed }: Edits, write: Write): Promise<boolean> {
  using before = openStored(code, { ...source, folder: undoFolder(source.folder) });
  const earlier = before.meta.migrations ?? [];
  const undone = [...edited, ...removed].filter(({ name }) => earlier.every((each) => each.name !== name));
  if (undone.length === 0) return false;
  try {
    await writeFitted(code, before, source, write);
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

async function writeFitted(code: BuildVersion, stored: Stored, { log }: Source, write: Write): Promise<void> {
  const { app, manifest } = code;
  const { tasks, meta } = stored;
  const fitted = stored.fitTo(app, log);
  const unfit = [...tasks.values()].filter((task) => task.kind !== 'cron' && taskError(app, task) !== undefined);
  for (const { key, id } of unfit) tasks.delete(key, id);
  for (const { kind, key, id } of [...tasks.byId.values()]) if (kind === 'fragment') tasks.delete(key, id);
  const { now, sequence, mayRaise, keyClock } = meta;
  const migrations = appliedMigrations(code, meta);
  // The entry that records a baseline may change the digest, which would count as a command and end the undo.
  const hasBaseline = isBaseline(manifest) || undefined;
  await write({
    meta: { manifest, hasBaseline, now, sequence, mayRaise, inputKeys: 'used', keyClock, base: '', migrations },
    tasks,
    ...fitted,
  });
  if (stored.edits.pending.length > 0) log(`${migrationsText(stored.edits.pending, 'is', 'are')} applied`);
  if (unfit.length > 0) log(`timers and effects that this code cannot run were dropped: ${unfit.length}`);
}

/** The migrations to record. In memory, a removed one's result stays, so it must not rerun when its branch returns. */
function appliedMigrations({ app, migrations }: BuildVersion, meta: Meta): MigrationRecord[] {
  const own = migrations.map(({ name, checksum }) => ({ name, checksum }));
  const all = [...(hasDatabase(app) ? [] : (meta.migrations ?? [])), ...own];
  return [...new Map(all.map((each) => [each.name, each])).values()];
}
