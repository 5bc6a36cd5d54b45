// The size of tasks on shards, where each shard key must fit in one piece of a move.

/**
 * @limit Bytes of all timers, effects and failures of one shard key, without error messages: about 1,000 small ones.
 * More get `KEY_TOO_LARGE`. Replays enforce it, so it cannot change.
 */
export const MAX_TASK_BYTES = 256 * 1024;
/** An upper bound for the size of a task's head, excluding its strings. */
const TASK_HEAD_BYTES = 176;

interface TaskTexts extends Readonly<Record<'id' | 'key' | 'name' | 'input', string>> {
  readonly orderingKey?: string | undefined;
}

/** Cached, because each command that adds a task sums the task sizes of its key. Tasks are immutable. */
const taskSizes = new WeakMap<object, number>();

/** An upper bound for the size of a task in a piece, without its error message. */
export function taskBytes(task: TaskTexts): number {
  const { id, key, name, input, orderingKey } = task;
  const texts = orderingKey === undefined ? [id, key, name] : [id, key, name, { orderingKey }];
  const bytes =
    taskSizes.get(task) ?? TASK_HEAD_BYTES + Buffer.byteLength(JSON.stringify(texts)) + Buffer.byteLength(input);
  taskSizes.set(task, bytes);
  return bytes;
}
