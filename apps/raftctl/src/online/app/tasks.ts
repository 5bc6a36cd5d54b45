import type { TaskFilter, TaskInfo } from '@lolraft/app';
import { MAX_PAGE } from '@lolraft/app/internal';
import { EXIT } from '@lolraft/cli';
import { printableJson, table } from '@lolraft/cli/internal';
import { AppError, InvalidArgumentError } from '@lolraft/raft-core';
import { printable } from '@lolraft/raft-core/internal';
import type { Call } from '../../command.js';
import { valueToJson } from '../../json-values.js';
import { parseLimit } from './limit.js';
import type { RemoteApp } from './remote-app.js';

interface FilterFlags {
  readonly kind?: TaskInfo['kind'];
  readonly name?: string;
  readonly orderingKey?: string;
  readonly failed?: true;
  readonly pending?: true;
}

/** Characters of an input or an error in the table. `--json` has all of them. */
const MAX_CELL = 60;

export async function list(
  app: RemoteApp,
  call: Call<FilterFlags & { readonly limit: string; readonly after?: string }>,
): Promise<number> {
  const { options } = call;
  const limit = parseLimit(options.limit);
  const tasks: TaskInfo[] = [];
  let next = options.after;
  let isBrief: true | undefined;
  // A response may have fewer tasks than were requested.
  do {
    const query = { ...filterOf(options), limit: Math.min(limit - tasks.length, MAX_PAGE), after: next };
    const page = await app.client.tasks(query);
    tasks.push(...page.tasks);
    ({ next } = page);
    isBrief ??= page.isBrief;
  } while (next !== undefined && tasks.length < limit);
  const header = ['KEY', 'KIND', 'NAME', 'STATE', 'ORDERING KEY', 'DUE', 'ATTEMPTS', 'INPUT', 'ERROR'];
  call.show(
    () => (tasks.length === 0 ? 'no tasks' : table([header, ...tasks.map(row)])),
    () => ({ tasks: tasks.map((task) => ({ ...task, input: inputOf(task) })), next, isBrief }),
  );
  if (isBrief && !call.json) call.terminal.note('raftctl: inputs and errors are hidden: they need the role write');
  if (next !== undefined && !call.json) call.terminal.note(`raftctl: for more, add --after ${next}`);
  return EXIT.ok;
}

export async function retry(app: RemoteApp, call: Call<FilterFlags>, keys: readonly string[]): Promise<number> {
  const filter = selection(call.options, keys);
  const count = filter ? await app.client.retry(filter) : await forEach(keys, (key) => app.client.retry(key));
  return showCount(call, 'retried', count);
}

export async function drop(
  app: RemoteApp,
  call: Call<FilterFlags & { readonly yes?: true }>,
  keys: readonly string[],
): Promise<number> {
  const filter = selection(call.options, keys);
  if (call.options.yes !== true && keys.length !== 1) {
    const found = filter ? await countByName(app, filter) : tasksText(keys.length);
    if (found === '') return showCount(call, 'dropped', 0);
    if (!(await call.confirm(`drop ${found}? They will never run. [y/N] `, '--yes'))) {
      call.terminal.note('raftctl: nothing was changed');
      return EXIT.failed;
    }
  }
  const count = filter ? await app.client.drop(filter) : await forEach(keys, (key) => app.client.drop(key));
  return showCount(call, 'dropped', count);
}

/** Counts matching tasks, as in `3 of the effect mail, 1 of the timer expire`. Empty if no task matches. */
async function countByName(app: RemoteApp, filter: TaskFilter): Promise<string> {
  const counts = new Map<string, number>();
  let after: string | undefined;
  do {
    const page = await app.client.tasks({ ...filter, limit: MAX_PAGE, after });
    for (const { kind, name } of page.tasks) counts.set(`${kind} ${name}`, (counts.get(`${kind} ${name}`) ?? 0) + 1);
    after = page.next;
  } while (after !== undefined);
  return printable([...counts].map(([what, count]) => `${count} of the ${what}`).join(', '));
}

function filterOf({ kind, name, orderingKey, failed, pending }: FilterFlags): TaskFilter {
  return {
    ...(kind !== undefined && { kind }),
    ...(name !== undefined && { name }),
    ...(orderingKey !== undefined && { orderingKey }),
    ...(failed && { state: 'failed' }),
    ...(pending && { state: 'pending' }),
  };
}

/** The filter, or undefined for keys. @throws {InvalidArgumentError} unless there is exactly one of the two. */
function selection(flags: FilterFlags, keys: readonly string[]): TaskFilter | undefined {
  const filter = filterOf(flags);
  const hasFilter = Object.keys(filter).length > 0;
  if (hasFilter === (keys.length === 0)) return hasFilter ? filter : undefined;
  throw new InvalidArgumentError('name the tasks either by their keys, or by a filter such as --failed or --name');
}

/** Changes the task of each key in turn. It stops at the first error, which then says how far it has come. */
async function forEach(keys: readonly string[], change: (key: string) => Promise<void>): Promise<number> {
  const distinct = [...new Set(keys)];
  for (const [done, key] of distinct.entries())
    try {
      await change(key);
    } catch (error) {
      if (done === 0 || !(error instanceof AppError)) throw error;
      throw new AppError(error.appCode, `${error.message}. The keys before it are done, and those after it are not`);
    }
  return distinct.length;
}

function showCount(call: Call, verb: 'retried' | 'dropped', count: number): number {
  call.show(
    () => `${verb} ${tasksText(count)}`,
    () => ({ [verb]: count }),
  );
  return EXIT.ok;
}

function tasksText(count: number): string {
  return `${count} ${count === 1 ? 'task' : 'tasks'}`;
}

function inputOf({ input }: TaskInfo): unknown {
  return input === undefined ? undefined : valueToJson(input);
}

function row(task: TaskInfo): string[] {
  const { key, kind, name, state, due, attempts, error = '', orderingKey = '-', isBlocked } = task;
  const input = inputOf(task);
  const texts = [input === undefined ? '-' : printableJson(input), error];
  const cells = texts.map((text) => (text.length > MAX_CELL ? `${text.slice(0, MAX_CELL - 3)}...` : text));
  return [
    key,
    kind,
    name,
    isBlocked === true ? 'blocked' : state,
    orderingKey,
    due.toJSON(),
    String(attempts),
    ...cells,
  ];
}
