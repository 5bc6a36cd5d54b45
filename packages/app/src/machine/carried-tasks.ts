// The timers, effects and idempotency keys of a backup or an export, for a cluster that takes its rows from a plain
// SQLite file.
import { InvalidArgumentError } from '@lolraft/raft-core';
import { openResource } from '@lolraft/raft-core/internal';
import type { DeclaredApp } from '../declaration.js';
import type { BackupContents } from './backup.js';
import { keyTime } from './key-clock.js';
import { isMessage } from './messages.js';
import { type Contents, type Meta, readSnapshot } from './snapshot.js';
import { taskError } from './task-draft.js';
import { isTask, Tasks } from './tasks.js';

/** A backup without its rows and fields. */
export interface CarriedTasks extends Pick<BackupContents, 'index' | 'term'> {
  readonly meta: Pick<Meta, 'manifest' | 'now' | 'sequence' | 'keyClock' | 'inputKeys'>;
  readonly tasks: Tasks;
}

/** What a new cluster does with the timers and effects of an export. */
export type TaskChoice = 'keep' | 'drop';

export interface CarriedCounts {
  readonly timers: number;
  readonly effects: number;
  readonly idempotencyKeys: number;
}

function unusable(): InvalidArgumentError {
  return new InvalidArgumentError('it is no backup of a declared app, or the app has shards');
}

/** Refuses the state of another kind of app early. The reader would search all of it for the end of a line. */
export async function* ofDeclaredApp(
  state: AsyncIterable<Uint8Array>,
  refusal: () => Error,
): AsyncGenerator<Uint8Array, void> {
  let isFirst = true;
  for await (const piece of state) {
    if (isFirst && !isMessage(piece)) throw refusal();
    isFirst = false;
    yield piece;
  }
  if (isFirst) throw refusal();
}

/** @throws {RaftError} if the backup is damaged, or not of a declared app without shards. */
export async function readCarriedTasks(backup: AsyncIterable<Uint8Array>): Promise<CarriedTasks> {
  const { header, state, close } = await openResource(backup);
  try {
    const ignore = (): void => undefined;
    return carriedTasksOf(header, await readSnapshot(ofDeclaredApp(state, unusable), ignore, ignore));
  } finally {
    await close();
  }
}

/** @throws {InvalidArgumentError} unless the state is that of a declared app without shards. */
export function carriedTasksOf({ index, term }: Pick<CarriedTasks, 'index' | 'term'>, old: Contents): CarriedTasks {
  const { manifest, now, sequence, keyClock, inputKeys } = old.meta;
  if (manifest === undefined) throw unusable();
  const tasks = new Tasks();
  for (const record of old.tasks.byId.values()) {
    if (record.key !== '') throw unusable();
    // `build` counts the migrations of the old code, and the new code has a list of its own.
    if (isTask(record)) tasks.put({ ...record, build: undefined });
    else if (record.kind === 'result' && record.expires > keyTime(old.meta)) tasks.put(record);
  }
  // The new log has a time of its own.
  const meta = { manifest, now, sequence, inputKeys, keyClock: keyClock && { time: keyClock.time } };
  return { index, term, meta, tasks };
}

export function countCarried({ tasks }: CarriedTasks): CarriedCounts {
  const counts = { timers: 0, effects: 0, idempotencyKeys: 0 };
  for (const { kind } of tasks.byId.values())
    if (kind === 'timer') counts.timers++;
    else if (kind === 'effect') counts.effects++;
    else if (kind === 'result') counts.idempotencyKeys++;
  return counts;
}

/** The idempotency keys stay: they belong to the rows, and cause nothing outside the cluster. */
export function onlyIdempotencyKeys(carried: CarriedTasks): CarriedTasks {
  const tasks = new Tasks();
  for (const record of carried.tasks.byId.values()) if (record.kind === 'result') tasks.put(record);
  return { ...carried, tasks };
}

/**
 * Why `app` cannot take these tasks: at most one text for each kind and name.
 * @param otherwise how to do without a task.
 */
export function carriedTaskProblems(app: DeclaredApp, { meta, tasks }: CarriedTasks, otherwise: string): string[] {
  const name = meta.manifest?.name;
  if (name !== app.name)
    return [
      `the tasks belong to the app ${name}, and this code is the app ${app.name}: keep the name, or ${otherwise}`,
    ];
  const problems = new Map<string, string>();
  for (const task of tasks.values()) {
    const what = `${task.kind} ${task.name}`;
    if (task.kind === 'cron' || task.error !== undefined || problems.has(what)) continue;
    const problem = taskError(app, task, otherwise);
    if (problem !== undefined) problems.set(what, problem);
  }
  return [...problems.values()];
}
