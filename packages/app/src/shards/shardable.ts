// Which apps and which data can run on shards.
import { InvalidArgumentError } from '@lolraft/raft-core';
import type { DeclaredApp } from '../declaration.js';
import { versionOf } from '../define-app.js';
import type { Contents } from '../machine/snapshot.js';
import { classVersionOf, historyOf } from '../machine/versions.js';
import { hasDatabase } from '../state/database.js';
import { decodeKey } from '../state/keys.js';
import { type StoredState, storeState } from '../state/stored-state.js';
import { entriesOf, shardKeyOf } from './shard-keys.js';

/** @throws {InvalidArgumentError} unless the state of each version of the app consists of empty tables. */
export function checkShardable(app: DeclaredApp): void {
  const latest = versionOf(app);
  if (hasDatabase(app))
    throw new InvalidArgumentError(
      `${app.name} cannot run on shards, because its state is SQLite: start it without shardApp`,
    );
  if (classVersionOf(latest) !== undefined)
    throw new InvalidArgumentError(`${app.name} cannot run on shards, because it follows a class app`);
  for (const { app: each } of historyOf(latest)) {
    const state = storeState(each.state());
    const what = `version ${each.version} of ${each.name} cannot run on shards`;
    const [field] = otherFields(state);
    if (field !== undefined)
      throw new InvalidArgumentError(`${what}: state.${field} is not a Table. Keep all data in rows of tables`);
    for (const [name, { size }] of state.tables)
      if (size > 0) throw new InvalidArgumentError(`${what}: state.${name} begins with rows. Add them by a command`);
  }
}

/** Whether any version of the app declares an effect. */
export function hasEffects(app: DeclaredApp): boolean {
  return historyOf(versionOf(app)).some((version) => Object.keys(version.app.effects).length > 0);
}

/** `lead` on shards, for JavaScript callers. */
export function refuseLead(): never {
  throw new InvalidArgumentError('an app with shards has many leaders, so it has no lead: use cron or an effect');
}

/** Whether a move would leave something behind. Only an app that has run without shards has such data. */
export function hasDataWithoutKey({ meta, state, tasks }: Contents): boolean {
  if (meta.manifest === undefined) return false;
  // Numbers sort before tuples, and tuples that begin with a number before those that begin with a string.
  const firstRows = [...state.tables.values()].flatMap((tree) => tree.minKey() ?? []);
  return (
    otherFields(state).length > 0 ||
    firstRows.some((row) => (shardKeyOf(decodeKey(row)) ?? '') === '') ||
    entriesOf(tasks.byId, '').some(([, { kind }]) => kind !== 'cron' && kind !== 'fragment')
  );
}

export function otherFields({ fields, tables }: StoredState): string[] {
  return fields.names.filter((name) => !tables.has(name));
}
