import { newTree, type Tree } from '../state/tree.js';
import { invalidValue } from '../errors.js';
import { encode } from '../state/codec.js';
import { hashEncoded, hashText } from '../state/digest.js';
import { heapBytesOfText } from '../state/heap-bytes.js';
import { compareStrings, encodeKey } from '../state/keys.js';
import { KeySizes } from './key-sizes.js';
import { hashOfResult, ResultIndex, type StoredResult } from './stored-results.js';
import { MAX_TASK_BYTES, taskBytes } from './task-bytes.js';
import { byDueDate, type TaskPosition } from './task-order.js';
import type { Trace } from '../tracing.js';

/** A timer, an effect or a cron job that is pending or has failed. It is never changed in place. */
export interface Task {
  readonly id: string;
  /** On shards: the key that the task belongs to. Otherwise empty. */
  readonly key: string;
  readonly kind: 'timer' | 'effect' | 'cron';
  /** The name of the command, effect or job. */
  readonly name: string;
  /** The input, encoded by the codec. For a cron job: the scheduled date of the run. */
  readonly input: string;
  /** Milliseconds since 1970: when the task runs next, or when it failed. */
  readonly due: number;
  /** Orders tasks with the same due date by their creation. */
  readonly sequence: number;
  /** The number of failed attempts. */
  readonly attempts: number;
  /** How many leaders have started the current attempt after a leader change. Undefined if none has. */
  readonly starts?: number | undefined;
  /** Only for the recurring task of a cron job: its pattern and time zone. */
  readonly schedule?: string | undefined;
  /** The error, only after the final attempt has failed. */
  readonly error?: string | undefined;
  /** Only for an effect: it waits for all earlier effects with the same `key` and ordering key. */
  readonly orderingKey?: string | undefined;

  // Older builds and moves drop the fields below, so none is compared or affects a result.

  /** The date at which the delay until `due` began. Undefined if `due` is a fixed date, or has no delay. */
  readonly since?: number | undefined;
  /** The parent of the task's spans. */
  readonly trace?: Trace | undefined;
  /** What is known of the last failed attempt, beyond `error`. */
  readonly lastError?: string | undefined;
  /** For a cron job whose schedule has gone back with the clock: the date that it had reached. */
  readonly reached?: number | undefined;
  /** With a log of changes: the migrations of the build that has made it, and what its schema drops of the input. */
  readonly build?: readonly [migrations: number, ...drops: string[]] | undefined;
}

/** All data of a shard key whose version is above that of its group. See shards/newer-keys.ts. */
export interface NewerKey extends Pick<Task, 'id' | 'key'> {
  readonly kind: 'newer';
  readonly version: number;
  readonly text: string;
}

/** A part of the changes of a migration that is not committed. See `MigrationLog`. */
export interface Fragment extends Pick<Task, 'id' | 'key'> {
  readonly kind: 'fragment';
  readonly text: string;
}

/** What `Tasks` stores. Snapshots, databases and moves copy all kinds alike. */
export type TaskRecord = Task | StoredResult | NewerKey | Fragment;

export function isTask(record: TaskRecord | undefined): record is Task {
  return record !== undefined && record.kind !== 'result' && record.kind !== 'newer' && record.kind !== 'fragment';
}

/** Characters of `Task.lastError`. */
export const MAX_LAST_ERROR = 200;

/** The fields of a task that all replicas have, in the order in which they are stored. */
export function comparedFields(task: Task): Task {
  const { id, key, kind, name, input, due, sequence, attempts, starts, schedule, error, orderingKey } = task;
  return { id, key, kind, name, input, due, sequence, attempts, starts, schedule, error, orderingKey };
}

/** The date at which the delay of a waiting task began. An effect is due at the date of its command. */
export function delayStart({ since, kind, attempts, due, error }: Task): number {
  return error === undefined ? (since ?? (kind === 'effect' && attempts === 0 ? due : -Infinity)) : -Infinity;
}

/** The queue of all timers, and the queue of all failures. Each effect and cron job has a queue of its own. */
export const TIMERS = 'timer';
export const FAILED = 'failed';
/** The queue of the effects that wait for an earlier one with their ordering key. */
export const BLOCKED = 'blocked';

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

function hashOf(task: TaskRecord): number {
  if (task.kind === 'result') return hashOfResult(task);
  if (task.kind === 'newer') return hashText(task.text, task.version);
  // All fragments are deleted in one step, and the state that they give is compared anyway.
  if (task.kind === 'fragment') return hashText(task.id, task.text.length);
  const { id, key, kind, name, input, due, sequence, attempts, starts, schedule, error, orderingKey } = task;
  const others = [id, key, kind, name, due, sequence, attempts, starts, schedule, error];
  if (orderingKey !== undefined) others.push(orderingKey);
  return hashEncoded(input, hashText(others.join()));
}

/** Heap bytes for the object of a record, its short strings, and its share of the trees. */
const RECORD_BYTES = 520;
/** Heap bytes for an ordering key, which may have a tree of its own. */
const ORDERING_BYTES = 600;

/** Estimates the heap bytes of a record. Fragments do not count, because the limit leaves space for a migration. */
export function heapBytesOfRecord(record: TaskRecord | Omit<Task, 'sequence'> | undefined): number {
  if (record === undefined || record.kind === 'fragment') return 0;
  const head = RECORD_BYTES + 2 * record.key.length;
  if ('text' in record) return head + heapBytesOfText(record.text);
  const { input, orderingKey, error = '', lastError = '', trace = '' } = record;
  const ordering = orderingKey === undefined ? 0 : ORDERING_BYTES + 2 * orderingKey.length;
  return head + heapBytesOfText(input) + ordering + error.length + lastError.length + trace.length;
}

/** The tasks of one queue that have the same kind and name. It is never empty. */
export interface TaskList extends Pick<Task, 'kind' | 'name'> {
  readonly queue: string;
  readonly tasks: Tree<TaskPosition, Task>;
}

/** Merges lists, the earliest task first. The tasks must not change meanwhile. */
export function* merged(lists: readonly TaskList[], from?: TaskPosition): Generator<Task, void, undefined> {
  const rests = lists.map(({ tasks }) => tasks.values(from));
  const heads = rests.map((rest) => rest.next().value as Task | undefined);
  for (;;) {
    let first = 0;
    for (let i = 1; i < heads.length; i++) {
      const [head, earliest] = [heads[i], heads[first]];
      if (head !== undefined && (earliest === undefined || byDueDate(head, earliest) < 0)) first = i;
    }
    const task = heads[first];
    if (task === undefined) return;
    yield task;
    heads[first] = rests[first]?.next().value as Task | undefined;
  }
}

function listName(queue: string, { kind, name }: Task): string {
  return `${queue} ${kind} ${name}`;
}

/** The tasks of an app, and the results of its idempotency keys: part of its replicated state. */
export class Tasks {
  /** All records, by the encoded tuple of key and id. */
  readonly byId: Tree<string, TaskRecord>;
  readonly results: ResultIndex;
  /** The `NewerKey` records, by shard key. */
  readonly newerKeys = new Map<string, NewerKey>();
  /** On shards: the bytes of the tasks of each shard key. */
  readonly bytesByKey = new KeySizes(MAX_TASK_BYTES);
  /** A counter that grows with each change on this node. */
  changes = 0;
  /** A digest that depends only on the current tasks, not on their history. */
  digest = 0;
  /** The estimated heap bytes of all records. */
  heapBytes: number;
  /** If set, this map gets the former value of each task that changes, by its key in `byId`. */
  journal: Map<string, TaskRecord | undefined> | undefined;
  /** The latest `delayStart` of all tasks that this node has queued. */
  latestStart = -Infinity;
  readonly #lists = new Map<string, TaskList>();
  /** By key and ordering key, and then by sequence: the queued effects that have an ordering key. */
  readonly #ordered = new Map<string, Tree<number, Task>>();
  readonly #isCopy: boolean;

  /** @param original is copied in constant time, for evaluating commands. A copy has no queues and no digest. */
  constructor(original?: Tasks) {
    this.byId = original?.byId.clone() ?? newTree(compareStrings);
    this.results = original?.results.clone() ?? new ResultIndex(heapBytesOfRecord);
    this.heapBytes = original?.heapBytes ?? 0;
    this.#isCopy = original !== undefined;
  }

  record(key: string, id: string): TaskRecord | undefined {
    return this.byId.get(encodeKey([key, id]));
  }

  get(key: string, id: string): Task | undefined {
    const record = this.record(key, id);
    return isTask(record) ? record : undefined;
  }

  /** The tasks, ordered by key and id. */
  *values(): Generator<Task, void, undefined> {
    for (const record of this.byId.values()) if (isTask(record)) yield record;
  }

  /**
   * Adds a task, or replaces the one with its key and id.
   * @param isQueued on shards: false for a task of a key that the group does not serve. It is in no queue then.
   */
  put(task: TaskRecord, isQueued = true): void {
    const encodedId = encodeKey([task.key, task.id]);
    this.#delete(encodedId);
    this.byId.set(encodedId, task);
    this.heapBytes += heapBytesOfRecord(task);
    if (!this.#isCopy) this.digest = (this.digest + hashOf(task)) | 0;
    if (isTask(task) && task.key !== '') this.bytesByKey.add(task.key, taskBytes(task));
    if (isTask(task)) this.setQueued(task, isQueued);
    else if (task.kind === 'newer') this.newerKeys.set(task.key, task);
    else if (task.kind === 'result') this.results.add(task);
  }

  isQueued(task: Task): boolean {
    return this.#isIn(queueOf(task), task) || this.isBlocked(task);
  }

  isBlocked(task: Task): boolean {
    return this.#isIn(BLOCKED, task);
  }

  /** Adds a stored task to its queue, or removes it. The queues are not replicated. */
  setQueued(task: Task, isQueued: boolean): void {
    if (this.#isCopy) return;
    if (task.orderingKey === undefined) this.#setIn(queueOf(task), task, isQueued);
    else this.#setOrdered(encodeKey([task.key, task.orderingKey]), task, isQueued);
    if (isQueued) this.latestStart = Math.max(this.latestStart, delayStart(task));
    this.changes++;
  }

  /** Only the first effect of an ordering key can run. It stays the first if it fails. */
  #setOrdered(name: string, task: Task, isQueued: boolean): void {
    const effects = this.#ordered.get(name) ?? newTree<number, Task>((a, b) => a - b);
    const [before] = effects.values();
    if (isQueued) effects.set(task.sequence, task);
    else effects.delete(task.sequence);
    if (effects.size === 0) this.#ordered.delete(name);
    else this.#ordered.set(name, effects);
    const [first] = effects.values();
    for (const each of new Set([before ?? task, task, first ?? task])) {
      const isPresent = effects.get(each.sequence) === each;
      const isBlocked = each !== first && each.error === undefined;
      this.#setIn(queueOf(each), each, isPresent && !isBlocked);
      this.#setIn(BLOCKED, each, isPresent && isBlocked);
    }
  }

  #isIn(queue: string, task: Task): boolean {
    return this.#lists.get(listName(queue, task))?.tasks.has(task) === true;
  }

  #setIn(queue: string, task: Task, isIn: boolean): void {
    const name = listName(queue, task);
    let list = this.#lists.get(name);
    if (isIn) {
      list ??= { queue, kind: task.kind, name: task.name, tasks: newTree(byDueDate) };
      this.#lists.set(name, list);
      list.tasks.set(task, task);
    } else if (list?.tasks.delete(task) === true && list.tasks.size === 0) this.#lists.delete(name);
  }

  delete(key: string, id: string): void {
    this.#delete(encodeKey([key, id]));
  }

  #delete(encodedId: string): void {
    const task = this.byId.get(encodedId);
    if (this.journal?.has(encodedId) === false) this.journal.set(encodedId, task);
    if (task === undefined) return;
    this.byId.delete(encodedId);
    this.heapBytes -= heapBytesOfRecord(task);
    if (!this.#isCopy) this.digest = (this.digest - hashOf(task)) | 0;
    if (isTask(task) && task.key !== '') this.bytesByKey.add(task.key, -taskBytes(task));
    if (isTask(task)) this.setQueued(task, false);
    else if (task.kind === 'newer') this.newerKeys.delete(task.key);
    else if (task.kind === 'result') this.results.delete(task);
  }

  /** The lists of one queue, or of all. */
  lists(queue?: string): TaskList[] {
    return [...this.#lists.values()].filter((list) => list.queue === (queue ?? list.queue));
  }

  /** The names of the queues that are not empty. */
  queues(): string[] {
    return [...new Set(this.lists().map(({ queue }) => queue))];
  }

  size(queue: string): number {
    return this.lists(queue).reduce((sum, { tasks }) => sum + tasks.size, 0);
  }

  /** The tasks of a queue, the earliest first. The tasks must not change meanwhile. */
  inOrder(queue: string): Iterable<Task> {
    const lists = this.lists(queue);
    return lists.length === 1 ? (lists[0] as TaskList).tasks.values() : merged(lists);
  }
}
