// The data of one shard key stays apart from that of other keys, and small enough to move in one piece.
import type { AppError } from '@lolraft/raft-core';
import { bugError, invalidValue } from '../errors.js';
import type { CommandScope } from '../machine/context.js';
import { KeySizes } from '../machine/key-sizes.js';
import { sizeUsage } from '../machine/limit-usage.js';
import type { Contents } from '../machine/snapshot.js';
import { MAX_TASK_BYTES, taskBytes } from '../machine/task-bytes.js';
import type { TaskDraft } from '../machine/task-draft.js';
import { decodeKey } from '../state/keys.js';
import type { StoredState } from '../state/stored-state.js';
import type { Usage } from '../status.js';
import { MAX_ROW_BYTES } from './pieces.js';
import { tasksOf } from './shard-keys.js';

/** The size of a shard key is cached if it is at least this large. Smaller keys are quick to measure. */
const MIN_CACHED_BYTES = 4 * 1024;

/** The bytes of the rows of large shard keys. They hold for one state, and follow it through its commands. */
export class RowSizes {
  readonly #sizes = new KeySizes(MAX_ROW_BYTES);
  #state: StoredState | undefined;
  /** The result of the last `check`. Its command may still fail for another reason. */
  #checked: readonly [key: string, bytes: number] = ['', 0];

  /** The largest of the keys that commands have tried to grow on this node since `clear`. */
  get largest(): Usage {
    return sizeUsage(this.#sizes.largest, MAX_ROW_BYTES);
  }

  clear(): void {
    this.#sizes.clear();
    this.#state = undefined;
  }

  /**
   * Returns the error for a command that makes its key too large.
   * @param measure gives the bytes of the key after the command.
   */
  check(before: StoredState, key: string, growth: number, measure: () => number): AppError | undefined {
    if (this.#state !== before) this.clear();
    this.#state = before;
    const known = this.#sizes.get(key);
    // Only a key that grows can break the limit, so no other is measured.
    const size = known === undefined ? (growth > 0 ? measure() : 0) : known + growth;
    this.#checked = [key, size];
    if (size <= MAX_ROW_BYTES || growth <= 0) return undefined;
    this.#set(key, size - growth);
    return tooManyRows(key, size);
  }

  /** Call once the command of the last `check` has given this state. */
  committed(after: StoredState): void {
    this.#set(...this.#checked);
    this.#state = after;
  }

  #set(key: string, bytes: number): void {
    this.#sizes.set(key, bytes >= MIN_CACHED_BYTES ? bytes : 0);
  }
}

/** The bytes that the timers, effects and failures of a shard key take after a migration. */
export function migratedTaskBytes(draft: TaskDraft, key: string): number {
  return tasksOf(draft.tasks, key)
    .flatMap((task) => draft.resultOf(task) ?? [])
    .reduce((sum, task) => sum + taskBytes(task), 0);
}

/** The error for a command that sets a field. Replacing a table would delete the rows of all other keys. */
export function changedField(field: string): AppError {
  return invalidValue(`a command has set or deleted state.${field}: on shards, it can only change the rows of tables`);
}

export function findTaskExcess({ tasks }: Contents, key: string, { changes }: CommandScope): AppError | undefined {
  const added = [...(changes?.values() ?? [])].filter((task) => task !== undefined);
  if (added.length === 0) return undefined;
  let size = added.reduce((sum, task) => sum + taskBytes(task), 0);
  for (const task of tasksOf(tasks, key)) if (changes?.has(task.id) !== true) size += taskBytes(task);
  return size > MAX_TASK_BYTES ? tooManyTasks(key, size) : undefined;
}

export function tooManyTasks(key: string, size: number): AppError {
  return bugError(
    'KEY_TOO_LARGE',
    `the timers, effects and failures of the shard key ${JSON.stringify(key)} would take ${size} bytes, ` +
      'and the limit is 256 KiB: keep their input in rows, dismiss failures, or use more shard keys',
  );
}

export function tooManyRows(key: string, size: number): AppError {
  return bugError(
    'KEY_TOO_LARGE',
    `the rows of the shard key ${JSON.stringify(key)} would take ${size} bytes, ` +
      'and the limit is 1 MiB: use more shard keys',
  );
}

export function movedRow(what: string, key: string, table: string, row: string): AppError {
  return bugError(
    'OTHER_SHARD',
    `${what} has made the row ${JSON.stringify(decodeKey(row))} of state.${table} ` +
      `from the rows of the shard key ${JSON.stringify(key)}: on shards, rows must keep their shard key`,
  );
}
