import { newTree, type Tree } from '../state/tree.js';
import { invalidValue } from '../errors.js';
import { encode } from '../state/codec.js';
import { hashEncoded, hashText } from '../state/digest.js';
import { compareStrings, encodeKey } from '../state/keys.js';

/** A timer, an effect or a cron job that is pending or has failed. It is never changed in place. */
export interface Task {
  readonly id: string;
  /** On shards: the key that the task belongs to. Otherwise empty. */
  readonly key: string;
  readonly kind: 'timer' | 'effect' | 'cron';
  /** The name of the command, effect or job. */
  readonly name: string;
  /** Encoded by the codec. For a cron job: the scheduled date of the run. */
  readonly input: string;
  /** Milliseconds since 1970: when it runs next, or when it failed. */
  readonly due: number;
  /** Orders tasks with the same due date by their creation. */
  readonly sequence: number;
  /** The number of failed attempts. */
  readonly attempts: number;
  /** How many leaders have started the current attempt after a leader change. Undefined if none has. */
  readonly starts?: number | undefined;
  /** Only for the recurring task of a cron job: its pattern and time zone. */
  readonly schedule?: string | undefined;
  /** Set only after the final attempt has failed. */
  readonly error?: string | undefined;
}

/** The queue of all timers, and the queue of all failures. Each effect and cron job has a queue of its own. */
export const TIMERS = 'timer';
export const FAILED = 'failed';

export function queueOf({ kind, name, error }: Pick<Task, 'kind' | 'name' | 'error'>): string {
  if (error !== undefined) return FAILED;
  return kind === 'timer' ? TIMERS : `${kind} ${name}`;
}

/** @limit Characters of the encoded input of a timer or effect, which must fit in a log entry. */
const MAX_TASK_INPUT = 256 * 1024;

/** @param what names the task. @throws {AppError} `INVALID_VALUE` */
export function encodeTaskInput(input: unknown, what: string): string {
  const text = encode(input, () => `the input of ${what}`);
  if (text.length <= MAX_TASK_INPUT) return text;
  throw invalidValue(
    `the input of ${what} takes ${text.length} bytes, and the limit is 256 KiB: pass the key of a row`,
  );
}

function byDueDate(a: Task, b: Task): number {
  return a.due - b.due || a.sequence - b.sequence || compareStrings(a.id, b.id) || compareStrings(a.key, b.key);
}

function hashOf({ id, key, kind, name, input, due, sequence, attempts, starts, schedule, error }: Task): number {
  const others = [id, key, kind, name, due, sequence, attempts, starts, schedule, error];
  return hashEncoded(input, hashText(others.join()));
}

/** The tasks of an app: part of its replicated state. */
export class Tasks {
  /** By the encoded tuple of key and id. */
  readonly byId = newTree<string, Task>(compareStrings);
  /** Grows with each change on this node. */
  changes = 0;
  /** Depends only on the current tasks, not on their history. */
  digest = 0;
  /** If set, it gets the former value of each task that changes, by its key in `byId`. */
  journal: Map<string, Task | undefined> | undefined;
  readonly #queues = new Map<string, Tree<Task, undefined>>();

  get(key: string, id: string): Task | undefined {
    return this.byId.get(encodeKey([key, id]));
  }

  /**
   * Adds a task, or replaces the one with its key and id.
   * @param isQueued on shards: false for a task of a key that the group does not serve. It is in no queue then.
   */
  put(task: Task, isQueued = true): void {
    this.delete(task.key, task.id);
    this.byId.set(encodeKey([task.key, task.id]), task);
    this.digest = (this.digest + hashOf(task)) | 0;
    this.setQueued(task, isQueued);
  }

  isQueued(task: Task): boolean {
    return this.#queues.get(queueOf(task))?.has(task) === true;
  }

  /** Adds a stored task to its queue, or removes it. The queues are not replicated. */
  setQueued(task: Task, isQueued: boolean): void {
    const name = queueOf(task);
    const queue = this.#queues.get(name) ?? newTree<Task, undefined>(byDueDate);
    if (isQueued) queue.set(task, undefined);
    else queue.delete(task);
    if (queue.size === 0) this.#queues.delete(name);
    else this.#queues.set(name, queue);
    this.changes++;
  }

  delete(key: string, id: string): void {
    const task = this.get(key, id);
    if (this.journal?.has(encodeKey([key, id])) === false) this.journal.set(encodeKey([key, id]), task);
    if (task === undefined) return;
    this.byId.delete(encodeKey([key, id]));
    this.digest = (this.digest - hashOf(task)) | 0;
    this.setQueued(task, false);
  }

  /** The names of the queues that are not empty. */
  queues(): string[] {
    return [...this.#queues.keys()];
  }

  size(queue: string): number {
    return this.#queues.get(queue)?.size ?? 0;
  }

  /** The tasks of a queue, the earliest first. The tasks must not change meanwhile. */
  inOrder(queue: string): Iterable<Task> {
    return this.#queues.get(queue)?.keys() ?? [];
  }
}
