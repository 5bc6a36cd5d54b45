// How tasks are listed, for both the client and the node.
import { InvalidArgumentError, RaftError } from '@lolraft/raft-core/client/internal';
import { byDueDate, type TaskPosition } from './machine/task-order.js';

/** Selects tasks. A field that is left out selects all. */
export interface TaskFilter {
  readonly kind?: 'timer' | 'effect' | 'cron' | undefined;
  /** The name of the command, effect or cron job. */
  readonly name?: string | undefined;
  readonly state?: 'pending' | 'failed' | undefined;
  readonly orderingKey?: string | number | bigint | undefined;
}

export interface TaskQuery extends TaskFilter {
  /** The most tasks of one page, up to 1,000. A page of large inputs has fewer. Default: 100. */
  readonly limit?: number | undefined;
  /** The `next` of the previous page. */
  readonly after?: string | undefined;
}

/** A timer, an effect or a cron run that is pending or has failed. */
export interface TaskInfo {
  /** The task's key, for `retry` and `drop`. */
  readonly key: string;
  readonly kind: 'timer' | 'effect' | 'cron';
  /** The name of the command, effect or cron job. */
  readonly name: string;
  readonly state: 'pending' | 'failed';
  /** For a cron run: its date. The role `read` gets no other input, and no `error`. */
  readonly input: unknown;
  /** When the task runs next, or when it has failed. */
  readonly due: Date;
  /** The number of failed attempts. */
  readonly attempts: number;
  /** The last error's message. For a timer, it begins with the code of the command's error. */
  readonly error?: string;
  readonly orderingKey?: string;
  /** Set if the effect waits for an earlier effect with its ordering key. */
  readonly isBlocked?: true;
  /** The task's shard key, only on shards. */
  readonly shardKey?: string;
}

export interface TaskPage {
  /** The tasks, the earliest `due` first. */
  readonly tasks: TaskInfo[];
  /** The cursor to pass as `after` for the next page. Undefined on the last page. */
  readonly next: string | undefined;
  /** Set if inputs and errors are hidden, because the caller has only the role `read`. */
  readonly isBrief?: true;
}

/** A task as a node sends it. Its input stays encoded, so that the value limits apply to each input separately. */
export interface EncodedTask extends TaskPosition, Omit<TaskInfo, 'key' | 'due' | 'input' | 'shardKey'> {
  readonly input: string;
}

export interface EncodedPage extends Pick<TaskPage, 'isBrief'> {
  readonly tasks: readonly EncodedTask[];
  readonly hasMore: boolean;
}

/** @limit Tasks in one page of `tasks`. */
export const MAX_PAGE = 1_000;

/** The `name` of a request for tasks or failures without their inputs and errors. The role `read` needs it. */
export const BRIEF = 'brief';

/** Reads tasks or failures with as much as the caller's role allows. @param read gets the `name` of its request. */
export async function readAsAllowed<T>(read: (name: string) => Promise<T>): Promise<T> {
  try {
    return await read('');
  } catch (error) {
    if (error instanceof RaftError && error.code === 'PERMISSION_DENIED') return read(BRIEF);
    throw error;
  }
}

export function cursorOf({ due, sequence, id, key }: TaskPosition): string {
  return Buffer.from(JSON.stringify([due, sequence, id, key])).toString('base64url');
}

/** @throws {InvalidArgumentError} */
export function checkTaskQuery(query: TaskQuery): { readonly limit: number; readonly after?: TaskPosition } {
  const { kind, name = '', state, limit = 100, after } = query;
  if (kind !== undefined && !['timer', 'effect', 'cron'].includes(kind))
    throw new InvalidArgumentError("kind must be 'timer', 'effect' or 'cron'");
  if (state !== undefined && !['pending', 'failed'].includes(state))
    throw new InvalidArgumentError("state must be 'pending' or 'failed'");
  if (typeof name !== 'string') throw new InvalidArgumentError('name must be a string');
  if (!Number.isInteger(limit) || limit < 1 || limit > MAX_PAGE)
    throw new InvalidArgumentError(`limit must be an integer from 1 to ${MAX_PAGE}`);
  return after === undefined ? { limit } : { limit, after: positionOf(after) };
}

function positionOf(cursor: string): TaskPosition {
  const advice = 'after must be the next of a previous page';
  let fields: unknown[];
  try {
    fields = [...(JSON.parse(Buffer.from(cursor, 'base64url').toString()) as unknown[])];
  } catch (cause) {
    throw Object.assign(new InvalidArgumentError(advice), { cause });
  }
  if (fields.map((field) => typeof field).join() !== 'number,number,string,string')
    throw new InvalidArgumentError(advice);
  const [due, sequence, id, key] = fields as [number, number, string, string];
  return { due, sequence, id, key };
}

/** One page of the pages of several shards. It ends with the first of them that has more. */
export function mergePages(pages: readonly EncodedPage[], limit: number): EncodedPage {
  const [end] = pages.flatMap(({ tasks, hasMore }) => (hasMore ? tasks.slice(-1) : [])).sort(byDueDate);
  const all = pages.flatMap(({ tasks }) => tasks).filter((task) => end === undefined || byDueDate(task, end) <= 0);
  return {
    tasks: all.sort(byDueDate).slice(0, limit),
    hasMore: end !== undefined || all.length > limit,
    ...(pages.some(({ isBrief }) => isBrief) && { isBrief: true }),
  };
}
