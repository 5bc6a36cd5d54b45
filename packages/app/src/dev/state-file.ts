// A development node has no log of commands, because the next start may have other commands. It stores their effect:
// each line of this file has what one batch has changed, and the first line has the entire state.
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { interopDefault } from '@lolraft/raft-core/client/internal';
import diff from 'sorted-btree/extended/diffAgainst.js';
import type { Version } from '../version.js';
import type { Machine } from '../host/machine.js';
import type { Contents, Meta } from '../machine/snapshot.js';
import { type TaskRecord, Tasks } from '../machine/tasks.js';
import { type EncodedFields, Fields } from '../state/fields.js';
import { cloneState, NO_STATE, type StoredState } from '../state/stored-state.js';
import { newRowTree, type Row, type Tree } from '../state/tree.js';
import { type Shape, shapeOf } from './fit-state.js';
import type { MigrationRecord } from '../state/database.js';
import { withChecksum } from '../changes/plan.js';

/** A key with its new value. Without one, it was deleted. */
type Change<V> = [key: string, value?: V];

/** `renameSync` of storage-kit, on which this package does not depend. */
export type Rename = (from: string, to: string) => void;

interface Line {
  readonly meta: Meta;
  /** The shape of the initial state. Only in the first line. */
  readonly shape?: Shape | undefined;
  /** The migrations of the code that has stored the data. Only in the first line: see `editsOf`. */
  readonly declared?: readonly MigrationRecord[] | undefined;
  readonly fields?: EncodedFields | undefined;
  readonly tables: readonly [name: string, rows: Change<Row>[]][];
  readonly tasks: readonly Change<TaskRecord>[];
}

/** Characters that the file may grow by, beyond the length of its first line, before it is written anew. */
const MIN_GROWTH = 4 * 1024 * 1024;

/** Stores the state of an app in memory. What `save` has written survives the end of the process. */
export class StateFile {
  readonly #file: string;
  readonly #rename: Rename;
  #saved: { readonly state: StoredState; readonly tasks: Tasks['byId']; readonly rules: Version } | undefined;
  #capacity = 0;

  constructor(file: string, rename: Rename) {
    this.#file = file;
    this.#rename = rename;
  }

  save({ meta, state, tasks, rules, usesEngine }: Machine): void {
    if (rules === undefined || usesEngine) return;
    const saved = this.#capacity > 0 && this.#saved?.rules === rules ? this.#saved : undefined;
    const before = saved?.state ?? NO_STATE;
    const line: Line = {
      meta,
      shape: saved === undefined ? shapeOf(rules.app.state()) : undefined,
      declared: saved === undefined ? rules.migrations?.map(withChecksum) : undefined,
      fields: state.fields === before.fields ? undefined : state.fields.encoded,
      tables: [...state.tables].map(([name, rows]) => [name, changes(before.tables.get(name) ?? newRowTree(), rows)]),
      tasks: changes(saved?.tasks ?? new Tasks().byId, tasks.byId),
    };
    const text = `${JSON.stringify(line)}\n`;
    if (saved === undefined) {
      writeFileSync(`${this.#file}.new`, text, { flush: true });
      this.#rename(`${this.#file}.new`, this.#file);
    } else appendFileSync(this.#file, text);
    this.#capacity = saved === undefined ? text.length + MIN_GROWTH : this.#capacity - text.length;
    this.#saved = { state: cloneState(state), tasks: tasks.byId.clone(), rules };
  }
}

/** The differences between two trees. It skips the nodes that they share. */
function changes<V>(before: Tree<string, V>, after: Tree<string, V>): Change<V>[] {
  const found: Change<V>[] = [];
  interopDefault(diff)<string, V, never>(
    before as never,
    after as never,
    (key) => void found.push([key]),
    (key, value) => void found.push([key, value]),
    (key, _, value) => void found.push([key, value]),
  );
  return found;
}

/** @throws {SyntaxError} if the file is damaged. */
export function readStateFile(file: string): Contents & Pick<Line, 'declared'> & { readonly shape: Shape } {
  // A last line without its line feed was being written, and no caller has got its results.
  const [first = '', ...others] = readFileSync(file, 'utf8').split('\n').slice(0, -1);
  const { shape = {}, declared } = JSON.parse(first) as Line;
  let [meta, state] = [{ now: 0, sequence: 0 }, NO_STATE];
  const byId = new Map<string, TaskRecord | undefined>();
  for (const text of [first, ...others]) {
    const line = JSON.parse(text) as Line;
    const tables = new Map(line.tables.map(([name]) => [name, state.tables.get(name) ?? newRowTree()]));
    for (const [name, rows] of line.tables)
      for (const [key, row] of rows)
        if (row === undefined) tables.get(name)?.delete(key);
        else tables.get(name)?.set(key, row);
    for (const [id, task] of line.tasks) byId.set(id, task);
    ({ meta } = line);
    state = { fields: line.fields === undefined ? state.fields : Fields.from(line.fields), tables };
  }
  const tasks = new Tasks();
  for (const task of byId.values()) if (task !== undefined) tasks.put(task);
  return { meta, state, tasks, shape, declared };
}
