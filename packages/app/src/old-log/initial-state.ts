// The first entry has the initial state, so that a replay does not depend on the `state()` of later code.
import type { DeclaredApp } from '../declaration.js';
import type { InitialState } from '../machine/messages.js';
import { hasDatabase } from '../state/database.js';
import { Fields } from '../state/fields.js';
import { type StoredState, storeState } from '../state/stored-state.js';
import { newRowTree, textsOf } from '../state/tree.js';

/** Characters of a state that each call before the first applied entry may carry. A larger one gets a snapshot. */
const MAX_LENGTH = 64 * 1024;

export function encodeInitialState(app: DeclaredApp): InitialState | null {
  if (hasDatabase(app)) return null;
  const { fields, tables } = storeState(app.state());
  const state: InitialState = [fields.encoded, [...tables].map(([name, tree]) => [name, [...textsOf(tree)]])];
  return JSON.stringify(state).length > MAX_LENGTH ? null : state;
}

export function decodeInitialState([fields, rows]: InitialState): StoredState {
  const tables = new Map(rows.map(([name]) => [name, newRowTree()]));
  for (const [name, pairs] of rows) for (const pair of pairs) tables.get(name)?.put(...pair);
  return { fields: Fields.from(fields), tables };
}
