import type { AppError } from '@lolraft/raft-core';
import type { Stepwise } from '@lolraft/raft-core/internal';
import type { Version } from '../../define-app.js';
import { invalidValue } from '../../errors.js';
import type { CommandScope } from '../../machine/context.js';
import type { Contents } from '../../machine/snapshot.js';
import { MAX_TASK_BYTES } from '../../machine/task-bytes.js';
import { TaskDraft } from '../../machine/task-draft.js';
import type { Task } from '../../machine/tasks.js';
import { historyOf } from '../../machine/versions.js';
import {
  changedField,
  findTaskExcess,
  migratedTaskBytes,
  movedRow,
  tooManyRows,
  tooManyTasks,
} from '../../shards/key-limits.js';
import { MAX_ROW_BYTES, rowBytes, rowBytesOf } from '../../shards/pieces.js';
import { partOf, shardKeyOf, shardKeysIn, tasksOf } from '../../shards/shard-keys.js';
import { ShardRunner } from '../../shards/shard-runner.js';
import { otherFields } from '../../shards/shardable.js';
import { decodeKey } from '../../state/keys.js';
import { cloneState, type StoredState, storeState } from '../../state/stored-state.js';
import type { Transaction } from '../../state/transaction.js';
import type { RowTree } from '../../state/tree.js';
import { migrate } from '../migrate.js';
import { unpackKey } from './newer-keys.js';

/** A stored tree, and its copy from before the command. */
type Copy = readonly [RowTree, RowTree];

/** Adds the rules of a shard to the commands and versions of a log of calls, which each replica runs. */
export class CallsRunner extends ShardRunner {
  /** Commits a command, and undoes that if its result breaks a rule. */
  protected override commit(transaction: Transaction, contents: Contents, scope: CommandScope, key = ''): StoredState {
    const { state: before } = contents;
    const copies = transaction.usedTrees.map((tree): Copy => [tree, tree.clone()]);
    const after = transaction.commit();
    const error =
      findChangedField(before, after) ??
      findTaskExcess(contents, key, scope) ??
      this.sizes.check(before, key, growthOf(copies), () => rowBytesOf(after, key));
    if (error === undefined) return after;
    for (const [tree, copy] of copies) tree.adopt(copy);
    throw error;
  }

  /** See `CallRunner.migrate`. It also unpacks the newer keys up to the version of `target`. */
  *migrate(
    target: Version,
    from: number,
    old: StoredState | { readonly classState: unknown },
    draft: TaskDraft,
  ): Stepwise<StoredState> {
    const migrated = yield* this.#migrateKeys(target, from, old as StoredState, draft);
    for (const newer of draft.tasks.newerKeys.values()) {
      if (newer.version > target.app.version) continue;
      const { state, tasks } = unpackKey(newer, target);
      const own = new TaskDraft(tasks);
      const { tables } = yield* this.#migrateKeys(target, newer.version, state, own);
      own.commit();
      for (const [name, tree] of tables) migrated.tables.get(name)?.setPairs(tree.toArray());
      draft.unpacked.set(newer, tasks.byId.valuesArray());
      yield;
    }
    return draft.unpacked.size === 0 ? migrated : { ...migrated, tablesDigest: undefined };
  }

  /** Migrates the rows of each shard key on their own, so the result does not depend on which keys a group has. */
  *#migrateKeys(target: Version, from: number, state: StoredState, draft: TaskDraft): Stepwise<StoredState> {
    const steps = historyOf(target).filter(({ app }) => app.version > from);
    if (steps.every((step) => !step.migrate && Object.keys(step.migrateRows).length === 0)) return cloneState(state);
    // A `migrate` without a context is not called for a key that has only tasks.
    draft.isUsed = steps.some((step) => (step.migrate?.length ?? 0) > 1);
    const trees = [...state.tables.values(), ...(draft.isUsed ? [draft.tasks.byId] : [])];
    const migrated = storeState(target.app.state());
    const what = `migrate to version ${target.app.version}`;
    for (const key of shardKeysIn(trees, { from: '' })) {
      // Cron jobs have the empty key.
      if (key === '' || draft.tasks.newerKeys.has(key)) continue;
      const tasks = (): Task[] => tasksOf(draft.tasks, key);
      const part = yield* migrate(target, from, partOf(state, key), draft.context(tasks));
      const taskSize = migratedTaskBytes(draft, key);
      if (draft.wasRead && taskSize > MAX_TASK_BYTES) throw tooManyTasks(key, taskSize);
      const field = otherFields(part)[0] ?? [...part.tables.keys()].find((name) => !migrated.tables.has(name));
      if (field !== undefined)
        throw invalidValue(`${what} returned state.${field}, which is no Table of the state of that version`);
      let size = 0;
      for (const [name, tree] of part.tables)
        for (const [row, value] of tree.entries()) {
          if (shardKeyOf(decodeKey(row)) !== key) throw movedRow(what, key, name, row);
          size += rowBytes(row, value.text);
          migrated.tables.get(name)?.set(row, value);
        }
      if (size > MAX_ROW_BYTES) throw tooManyRows(key, size);
      yield;
    }
    return migrated;
  }
}

function growthOf(copies: readonly Copy[]): number {
  const bytesOf = (row: string, text: string | undefined): number => (text === undefined ? 0 : rowBytes(row, text));
  let growth = 0;
  for (const [tree, copy] of copies)
    tree.diff(copy, (row, old, text) => {
      growth += bytesOf(row, text) - bytesOf(row, old);
      return true;
    });
  return growth;
}

function findChangedField(before: StoredState, after: StoredState): AppError | undefined {
  if (before.tables === after.tables) return undefined;
  const names = [...before.tables.keys(), ...after.tables.keys()];
  const field = names.find((name) => before.tables.get(name) !== after.tables.get(name)) ?? otherFields(after)[0];
  return field === undefined ? undefined : changedField(field);
}
