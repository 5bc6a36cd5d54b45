import { InvalidArgumentError, type MaybePromise } from '@lolraft/raft-core';
import type { Replica } from '../host/replica.js';
import { decodeObject } from '../host/requests.js';
import { countTasks, listFailures, listTasks } from '../host/task-reports.js';
import type { Message, Request } from '../machine/messages.js';
import type { Task } from '../machine/tasks.js';
import { encode } from '../state/codec.js';
import { BRIEF, type TaskQuery } from '../task-list.js';
import { isInRange, type ShardKeyRange } from './shard-keys.js';

/** The requests that a client sends to each shard. Their input has a range of shard keys. */
export const REPORTS: readonly Request['type'][] = ['status', 'failures', 'tasks', 'locate'];

/** @throws {InvalidArgumentError} */
export function rangeOfReport({ input }: Message<Request>): ShardKeyRange {
  const { from, to } = decodeObject<Record<keyof ShardKeyRange, unknown>>(input);
  if (typeof from === 'string' && (to === undefined || typeof to === 'string')) return { from, to };
  throw new InvalidArgumentError('this app runs on shards: pass the result of shardApp to connect');
}

/**
 * Responds to one of `REPORTS`. `locate` gives the shard key of a task, if the range has it.
 * @param held the ranges that the group serves.
 * @throws {RaftError}
 */
export function report(
  { machine: { tasks }, requests }: Replica,
  request: Message<Request>,
  held: readonly ShardKeyRange[],
): MaybePromise<Uint8Array> {
  const { type, name } = request.header;
  const range = rangeOfReport(request);
  requests.checkNames(request.header);
  const selects = ({ key }: Task): boolean => isInRange(range, key);
  if (type === 'status') {
    const coversAll = held.every(({ from, to }) => from === range.from && to === range.to);
    return requests.statusResponse(coversAll ? {} : countTasks(tasks, selects));
  }
  const view = { selects, isBrief: name === BRIEF };
  let result: unknown;
  if (type === 'failures') result = listFailures(tasks, view);
  else if (type === 'tasks') result = listTasks(tasks, decodeObject<TaskQuery>(request.input), view);
  else for (const task of tasks.values()) if (task.id === name && selects(task)) result = task.key;
  return Buffer.from(encode(result, () => `the ${type}`));
}
