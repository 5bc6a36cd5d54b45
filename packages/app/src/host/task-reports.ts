// Read-only views of the tasks, for clients and metrics.
import { byDueDate } from '../machine/task-order.js';
import { FAILED, merged, type Task, type TaskList, type Tasks } from '../machine/tasks.js';
import type { AppStatus, EncodedFailure, TaskCount } from '../status.js';
import { checkTaskQuery, type EncodedPage, type EncodedTask, type TaskQuery } from '../task-list.js';

export const MAX_FAILURES = 100;
/** One response stops after this many characters of inputs and errors. */
const MAX_PAGE_LENGTH = 256 * 1024;

/** On shards: whether a task belongs to the range of a request. */
type Selects = (task: Task) => boolean;

interface View {
  readonly selects?: Selects;
  /** See `BRIEF`. */
  readonly isBrief?: boolean;
}

const stateOf = ({ queue }: TaskList): EncodedTask['state'] => (queue === FAILED ? 'failed' : 'pending');

/** @throws {InvalidArgumentError} */
export function listTasks(tasks: Tasks, query: TaskQuery, { selects, isBrief = false }: View = {}): EncodedPage {
  const { limit, after } = checkTaskQuery(query);
  const mark = isBrief ? { isBrief } : {};
  const lists = tasks.lists().filter((list) => {
    const { kind = list.kind, name = list.name, state = stateOf(list) } = query;
    return kind === list.kind && name === list.name && state === stateOf(list);
  });
  const page: EncodedTask[] = [];
  let length = 0;
  for (const task of merged(lists, after)) {
    if (selects?.(task) === false || (after !== undefined && byDueDate(task, after) === 0)) continue;
    if (query.orderingKey !== undefined && task.orderingKey !== String(query.orderingKey)) continue;
    if (page.length === limit || length >= MAX_PAGE_LENGTH) return { tasks: page, hasMore: true, ...mark };
    const { id, key, kind, name, due, sequence, attempts, orderingKey } = task;
    // The input of a cron run is its date.
    const input = isBrief && kind !== 'cron' ? '' : task.input;
    const error = isBrief ? '' : [task.error, task.lastError].filter((text) => text !== undefined).join(': ');
    page.push({
      ...{ id, key, kind, name, input, due, sequence, attempts },
      state: task.error === undefined ? 'pending' : 'failed',
      ...(error !== '' && { error }),
      ...(orderingKey !== undefined && { orderingKey }),
      ...(tasks.isBlocked(task) && { isBlocked: true }),
    });
    length += input.length + error.length;
  }
  return { tasks: page, hasMore: false, ...mark };
}

export function listFailures(tasks: Tasks, view: View = {}): EncodedFailure[] {
  return listTasks(tasks, { state: 'failed', limit: MAX_FAILURES }, view).tasks.map(
    ({ id, key, kind, name, input, attempts, due }) => ({
      ...{ key: id, kind, name, input, attempts },
      error: view.isBrief === true ? '' : (tasks.get(key, id)?.error ?? ''),
      failedAt: new Date(due),
    }),
  );
}

export function countTasks(tasks: Tasks, selects?: Selects): Pick<AppStatus, 'timers' | 'effects' | 'failures'> {
  const counts = { timer: 0, effect: 0, cron: 0, failed: 0 };
  for (const list of tasks.lists())
    counts[list.queue === FAILED ? 'failed' : list.kind] +=
      selects === undefined ? list.tasks.size : list.tasks.valuesArray().filter(selects).length;
  return { timers: counts.timer, effects: counts.effect, failures: counts.failed };
}

/** One count for each list. See `sumTaskCounts`. */
export function countByList(tasks: Tasks, now: number): TaskCount[] {
  return tasks.lists().map(({ queue, kind, name, tasks: list }) => {
    if (queue === FAILED) return { kind, name, pending: 0, failed: list.size, lag: 0 };
    const [first] = list.values() as Iterable<Task> as [Task];
    // A cron job that waits for a retry holds up its later runs.
    const since = kind === 'cron' ? Number(first.input) : first.due;
    return { kind, name, pending: list.size, failed: 0, lag: Math.max(0, now - since) };
  });
}
