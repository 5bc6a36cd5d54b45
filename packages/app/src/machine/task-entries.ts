import { AppError } from '@lolraft/raft-core';
import { encodeKey } from '../state/keys.js';
import type { CommandInfo } from './context.js';
import type { Operation, Settlement } from './messages.js';
import { MAX_LAST_ERROR, type Task, type Tasks } from './tasks.js';

/** @limit Failed runs that are kept for each cron job. */
const MAX_FAILED_RUNS = 100;

/** The key that a handler gets. It is the same for all attempts of one effect, or of one run of a cron job. */
export function runKey({ id, name, input, schedule }: Task): string {
  return schedule === undefined ? id : `${name}@${new Date(Number(input)).toISOString()}`;
}

/** The id of the recurring task of a cron job. */
export function cronId(name: string): string {
  return `cron ${name}`;
}

/** Counts the start of an attempt. A late or repeated entry has no effect. */
export function begin(tasks: Tasks, entry: Extract<Operation, { type: 'begin' }>, info: CommandInfo): void {
  const { id, due, starts } = entry;
  const task = tasks.get(info.key ?? '', id);
  if (task?.due === due && task.error === undefined && starts > (task.starts ?? 0)) tasks.put({ ...task, starts });
}

/** Records the result of a handler: the task is done, will be retried, or has failed permanently. */
export function settle(tasks: Tasks, settlement: Settlement, info: CommandInfo): void {
  const { id, due, error, cause, retryAt, next, nextStarts } = settlement;
  const begun = tasks.get(info.key ?? '', id);
  if (begun?.due !== due || begun.error !== undefined) return;
  const task = { ...begun, starts: undefined, since: undefined, lastError: undefined };
  const attempts = task.attempts + 1;
  if (retryAt !== undefined) {
    const lastError = (cause === undefined ? error : `${error}: ${cause}`)?.slice(0, MAX_LAST_ERROR);
    tasks.put({ ...task, attempts, due: retryAt, since: info.now, lastError });
    return;
  }
  tasks.delete(task.key, id);
  if (error !== undefined) {
    const lastError = cause?.slice(0, MAX_LAST_ERROR);
    tasks.put({ ...task, id: runKey(task), schedule: undefined, due: info.now, attempts, error, lastError });
    if (task.kind === 'cron') pruneFailedRuns(tasks, task);
  }
  if (next === undefined) return;
  const latest = Math.max(task.reached ?? -Infinity, Number(task.input));
  const reached = latest > next ? latest : undefined;
  tasks.put({ ...task, input: String(next), due: next, attempts: 0, starts: nextStarts, reached });
}

/** Deletes the oldest failed runs, so that a job that always fails cannot fill the state. Run ids sort by date. */
function pruneFailedRuns(tasks: Tasks, { key, name }: Task): void {
  const runs = tasks.byId.getRange(encodeKey([key, `${name}@`]), encodeKey([key, `${name}@\uffff`]));
  for (const [, { id }] of runs.slice(0, -MAX_FAILED_RUNS)) tasks.delete(key, id);
}

/** Creates a cron job, or changes its schedule. A run that is due already stays due. */
export function schedule(tasks: Tasks, entry: Extract<Operation, { type: 'schedule' }>, info: CommandInfo): void {
  const { name, schedule, next, key = '' } = entry;
  const id = cronId(name);
  const old = tasks.get(key, id);
  if (old?.schedule === schedule) return;
  if (old !== undefined && Number(old.input) <= info.now) tasks.put({ ...old, schedule });
  else tasks.put({ id, key, kind: 'cron', name, input: String(next), due: next, sequence: 0, attempts: 0, schedule });
}

/** Whether `dismiss` deletes the task without `orPending`. */
function isDismissible({ error, schedule }: Task): boolean {
  return error !== undefined || schedule !== undefined;
}

function noFailure(id: string): AppError {
  return new AppError(
    'UNKNOWN_FAILURE',
    `there is no failure with the key ${JSON.stringify(id)}: the task has ended, or has had no failed attempt`,
  );
}

export function retry(tasks: Tasks, id: string, info: CommandInfo): AppError | undefined {
  const task = tasks.get(info.key ?? '', id);
  if (task?.error === undefined) return noFailure(id);
  tasks.put({ ...task, due: info.now, attempts: 0, error: undefined, lastError: undefined, since: info.now });
  return undefined;
}

/** Makes a waiting task due now. One that is due already may be running, and its result must still match its date. */
export function runNow(tasks: Tasks, { id, due }: Extract<Operation, { type: 'runNow' }>, info: CommandInfo): void {
  const task = tasks.get(info.key ?? '', id);
  if (task?.due === due && task.error === undefined && due > info.now)
    tasks.put({ ...task, due: info.now, since: info.now });
}

/** Deletes a failed task or a cron job. A leader that has the job schedules it again. */
export function dismiss(
  tasks: Tasks,
  { id, orPending }: Extract<Operation, { type: 'dismiss' }>,
  info: CommandInfo,
): AppError | undefined {
  const task = tasks.get(info.key ?? '', id);
  if (task === undefined || !(orPending ?? isDismissible(task))) return noFailure(id);
  tasks.delete(task.key, id);
  return undefined;
}
