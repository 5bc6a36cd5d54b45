import { InvalidArgumentError, type MaybePromise } from '@lolraft/raft-core';
import type { Replica } from '../host/replica.js';
import { listFailures } from '../host/requests.js';
import type { Message, Request } from '../machine/messages.js';
import { FAILED, type Task, type Tasks, TIMERS } from '../machine/tasks.js';
import { decode, encode } from '../state/codec.js';
import type { AppStatus } from '../status.js';
import { isInRange, type ShardKeyRange } from './shard-keys.js';

/** The requests that a client sends to each shard. Their input is a range of shard keys. */
export const REPORTS: readonly Request['type'][] = ['status', 'failures', 'locate'];

/** @throws {InvalidArgumentError} */
export function rangeOfReport({ input }: Message<Request>): ShardKeyRange {
  let range: Partial<Record<keyof ShardKeyRange, unknown>> | null | undefined;
  try {
    range = decode(input) as typeof range;
  } catch (error) {
    throw new InvalidArgumentError(`the range of the request is damaged: ${String(error)}`);
  }
  const { from, to } = range ?? {};
  if (typeof from === 'string' && (to === undefined || typeof to === 'string')) return { from, to };
  throw new InvalidArgumentError('this app runs on shards: pass the result of shardApp to connect');
}

/**
 * Responds to one of `REPORTS`. `locate` gives the shard key of a failure, if the range has it.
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
  let result: unknown;
  if (type === 'failures') result = listFailures(tasksIn(tasks, FAILED, range));
  else if (type === 'locate') result = [...tasksIn(tasks, FAILED, range)].find(({ id }) => id === name)?.key;
  else if (held.every(({ from, to }) => from === range.from && to === range.to)) return requests.statusResponse();
  else return requests.statusResponse(countTasks(tasks, range));
  return Buffer.from(encode(result, () => `the ${type}`));
}

function* tasksIn(tasks: Tasks, queue: string, range: ShardKeyRange): Generator<Task, void, undefined> {
  for (const task of tasks.inOrder(queue)) if (isInRange(range, task.key)) yield task;
}

/** For a group that serves more than the range. */
function countTasks(tasks: Tasks, range: ShardKeyRange): Pick<AppStatus, 'timers' | 'effects' | 'failures'> {
  const count = (queue: string): number => [...tasksIn(tasks, queue, range)].length;
  const effects = tasks.queues().filter((queue) => queue.startsWith('effect '));
  return {
    timers: count(TIMERS),
    effects: effects.reduce((sum, queue) => sum + count(queue), 0),
    failures: count(FAILED),
  };
}
