import { AppError, checkOptionNames, InvalidArgumentError } from '@lolraft/raft-core/client/internal';
import { decodeTaskInput } from '../status.js';
import {
  checkTaskQuery,
  cursorOf,
  type EncodedPage,
  type EncodedTask,
  MAX_PAGE,
  mergePages,
  type TaskFilter,
  type TaskInfo,
  type TaskPage,
  type TaskQuery,
} from '../task-list.js';

type Change = 'retry' | 'dismiss' | 'drop';

/** How a client reaches the tasks of its cluster. `O` are the options of a call. */
export interface TaskRoute<O> {
  /** One page of each shard, or of the only group. */
  pages(query: TaskQuery, options: O | undefined): Promise<EncodedPage[]>;
  /** @param shardKey undefined if it is not known. @throws {AppError} `UNKNOWN_FAILURE` */
  change(type: Change, key: string, shardKey: string | undefined, options: O | undefined): Promise<unknown>;
}

const FILTER = { kind: true, name: true, state: true, orderingKey: true } as const;
/** The most writes in flight while many tasks change. */
const CONCURRENCY = 64;

const isUnknown = (error: unknown): boolean => error instanceof AppError && error.appCode === 'UNKNOWN_FAILURE';

/** The calls for tasks, with or without shards. */
export class TaskCalls<O> {
  readonly #route: TaskRoute<O>;

  constructor(route: TaskRoute<O>) {
    this.#route = route;
  }

  async list(query: TaskQuery = {}, options?: O): Promise<TaskPage> {
    checkOptionNames('tasks', query, { ...FILTER, limit: true, after: true }, { only: true });
    const { tasks, next, isBrief } = await this.#page(query, options);
    return { tasks: tasks.map(decodeTask), next, ...(isBrief && { isBrief }) };
  }

  async retry(which: string | TaskFilter, options?: O): Promise<number | undefined> {
    if (typeof which === 'string') return this.#route.change('retry', which, undefined, options).then(() => undefined);
    const tasks = await this.#select('retry', which, options);
    const waiting = tasks.filter(({ attempts }) => attempts > 0);
    return this.#changeAll('retry', waiting, options);
  }

  async drop(which: string | TaskFilter, options?: O): Promise<number | undefined> {
    if (typeof which === 'string') {
      await this.#route.change('drop', which, undefined, options).catch((error: unknown) => {
        const message = `there is no task with the key ${JSON.stringify(which)}: it may have ended`;
        throw isUnknown(error) ? new AppError('UNKNOWN_TASK', message) : error;
      });
      return undefined;
    }
    if (Object.values({ ...which }).every((value) => value === undefined))
      throw new InvalidArgumentError('drop needs the key of a task, or a filter that is not empty');
    const tasks = await this.#select('drop', which, options);
    // A blocked effect would run as soon as those before it are gone, so the latest goes first.
    const blocked = tasks.filter(({ isBlocked }) => isBlocked).sort((a, b) => b.sequence - a.sequence);
    const others = tasks.filter(({ isBlocked }) => isBlocked !== true);
    return (await this.#changeAll('drop', blocked, options)) + (await this.#changeAll('drop', others, options));
  }

  async #page(query: TaskQuery, options: O | undefined): Promise<EncodedPage & Pick<TaskPage, 'next'>> {
    const { limit } = checkTaskQuery(query);
    const page = mergePages(await this.#route.pages(query, options), limit);
    const last = page.tasks.at(-1);
    return { ...page, next: page.hasMore && last !== undefined ? cursorOf(last) : undefined };
  }

  /** Lists all matching tasks before any is changed, because a task that fails again would come up again. */
  async #select(call: string, filter: TaskFilter, options: O | undefined): Promise<EncodedTask[]> {
    if (Object(filter) !== filter) throw new InvalidArgumentError(`${call} needs the key of a task, or a filter`);
    checkOptionNames(call, filter, FILTER, { only: true });
    const selected = new Map<string, EncodedTask>();
    let after: string | undefined;
    do {
      const page = await this.#page({ ...filter, limit: MAX_PAGE, after }, options);
      for (const task of page.tasks) selected.set(task.id, { ...task, input: '', error: '' });
      after = page.next;
    } while (after !== undefined);
    return [...selected.values()];
  }

  /** Resolves with the number of changed tasks. One that has ended meanwhile does not count. */
  async #changeAll(type: Change, tasks: readonly EncodedTask[], options: O | undefined): Promise<number> {
    let count = 0;
    for (let from = 0; from < tasks.length; from += CONCURRENCY) {
      const batch = tasks.slice(from, from + CONCURRENCY);
      for (const result of await Promise.allSettled(
        batch.map(({ id, key }) => this.#route.change(type, id, key, options)),
      )) {
        if (result.status === 'fulfilled') count++;
        else if (!isUnknown(result.reason)) throw result.reason;
      }
    }
    return count;
  }
}

function decodeTask({ id, key, due, sequence: _, ...task }: EncodedTask): TaskInfo {
  return { key: id, ...task, input: decodeTaskInput(task), due: new Date(due), ...(key !== '' && { shardKey: key }) };
}
