// The limits that an app reaches by growing: how much of each it uses, and what an operator is told.
import { sizeText } from '@lolraft/raft-core/internal';
import type { IdempotencyOptions } from '../declaration.js';
import { MAX_VALUE_LENGTH } from '../state/check-value.js';
import { MAX_FIELDS_LENGTH } from '../state/fields.js';
import type { AppReport, LimitName, Usage } from '../status.js';
import { DEFAULT_MAX_BYTES } from './idempotency.js';
import { keyTime } from './key-clock.js';
import { memoryProblem, WARNING_FRACTION } from './memory.js';
import type { Contents } from './snapshot.js';
import { MAX_BYTES_OF_SHARD_KEY } from './stored-results.js';
import { MAX_TASK_BYTES } from './task-bytes.js';

/** The part of a limit that counts as full. A command that would exceed it is refused, so the state stops below it. */
const FULL_FRACTION = 0.99;

const FINER_KEYS = 'use more shard keys';
const LIMITS: Readonly<Record<LimitName, readonly [subject: string, code: string, advice: string]>> = {
  idempotency: ['the idempotency keys', 'TOO_MANY_KEYS', 'raise idempotency.maxBytes'],
  fields: ['the fields outside of tables', 'INVALID_VALUE', 'move data into the rows of a Table'],
  field: ['the data of one field', 'INVALID_VALUE', 'move it into the rows of a Table'],
  shardKeyRows: ['the rows of one shard key', 'KEY_TOO_LARGE', `delete rows, or ${FINER_KEYS}`],
  shardKeyTasks: ['the tasks of one shard key', 'KEY_TOO_LARGE', `drop failed tasks, or ${FINER_KEYS}`],
  shardKeyIdempotency: ['the idempotency keys of one shard key', 'TOO_MANY_KEYS', FINER_KEYS],
};

export function sizeUsage(used: number, limit: number): Usage {
  return { used, limit, isFull: used >= FULL_FRACTION * limit };
}

interface UsageOptions {
  /** The present date. The clock of the keys advances only with entries, but keys also expire in an idle app. */
  readonly date: number;
  readonly idempotency: IdempotencyOptions | undefined;
  /** Only on shards: the rows of the largest shard key. */
  readonly shardKeyRows: Usage | undefined;
}

/** The usage of each limit. It reads only counters, and the idempotency keys that have expired since the last call. */
export function limitsOf({ meta, state, tasks }: Contents, options: UsageOptions): NonNullable<AppReport['limits']> {
  const { date, idempotency: { maxBytes = DEFAULT_MAX_BYTES } = {}, shardKeyRows } = options;
  const keys = tasks.results.unexpiredAt(keyTime(meta) + Math.max(0, date - meta.now));
  const { length, parts } = state.fields;
  const largestField = parts.reduce((largest, { text }) => Math.max(largest, text.length), 0);
  const idempotency = sizeUsage(keys.bytes, maxBytes);
  if (shardKeyRows === undefined)
    return {
      idempotency,
      fields: sizeUsage(length, MAX_FIELDS_LENGTH),
      field: sizeUsage(largestField, MAX_VALUE_LENGTH),
    };
  return {
    idempotency,
    shardKeyRows,
    shardKeyTasks: sizeUsage(tasks.bytesByKey.largest, MAX_TASK_BYTES),
    shardKeyIdempotency: sizeUsage(keys.largestShardKey, MAX_BYTES_OF_SHARD_KEY),
  };
}

export interface LimitStatus extends Usage {
  readonly name: LimitName | 'memory';
  /** The kind of its problem. */
  readonly kind: 'memory' | 'limit';
  /** The warning from 80% on. It has no shard key and no exact use, because a node logs each new text of a problem. */
  readonly problem: string | undefined;
}

/** @param report this node's own report, because a newer build may have further limits. */
export function limitStatuses({ memory, limits = {} }: AppReport): LimitStatus[] {
  const statuses = (Object.entries(limits) as [LimitName, Usage][]).map(
    ([name, usage]): LimitStatus => ({ ...usage, name, kind: 'limit', problem: limitProblem(name, usage) }),
  );
  if (memory !== undefined)
    statuses.push({ ...memory, name: 'memory', kind: 'memory', problem: memoryProblem(memory) });
  return statuses;
}

function limitProblem(name: LimitName, { used, limit, isFull }: Usage): string | undefined {
  if (used < WARNING_FRACTION * limit) return undefined;
  const [subject, code, advice] = LIMITS[name];
  const state = isFull ? 'reached, so commands that add more fail' : 'near, and commands that exceed it will fail';
  return `the limit of ${sizeText(limit)} for ${subject} is ${state} with ${code}: ${advice}`;
}
