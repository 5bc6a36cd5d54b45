// The import of a piece into a group that logs changes. It runs no code of the app, and must never fail. The rules:
//
// 1. A piece enters only a group of its own shape, or one without a state, which then takes that shape. So each key
//    has each migration once, and each row finds its table. `ImportGate` checks that at the leader.
// 2. No group changes its shape during a move. So only the first piece can be refused, while the move can be cancelled.
// 3. Each import changes `Meta.base`. So no changes apply that were computed without its keys.
import { invariant } from '@lolraft/raft-core/internal';
import { keyClockAt } from '../machine/key-clock.js';
import type { ReplicatedState } from '../machine/replicated-state.js';
import { changesMeta, type Contents, type Meta } from '../machine/snapshot.js';
import type { TaskRecord } from '../machine/tasks.js';
import { rulesFor } from '../machine/versions.js';
import type { Manifest } from '../manifest.js';
import { newRowTree, type RowTree } from '../state/tree.js';
import type { Piece, PieceHeader } from './pieces.js';
import { entriesOf, type ShardKeyRange, shardKeysIn } from './shard-keys.js';

/** The entry of a piece, and its log times at its target and at its source. */
export interface ImportTimes {
  readonly index: number;
  readonly time: number;
  readonly exportTime: number;
}

/** The option `version` of the app whose data has this manifest. */
export function appVersionOf({ replicate, version, lastVersion = 1 }: Manifest): number {
  return replicate === 'changes' ? lastVersion : version;
}

/** What must be equal in two groups that exchange keys, as a text for people. Undefined without a state. */
export function shapeOf(
  { manifest, migrations = [] }: Pick<Meta, 'manifest' | 'migrations'>,
  tables: Iterable<string>,
): string | undefined {
  if (manifest === undefined) return undefined;
  const version = `version ${appVersionOf(manifest)}`;
  if (manifest.replicate !== 'changes') return `${version} in a log of calls`;
  const list = (names: Iterable<string>): string => JSON.stringify([...names].sort());
  return `${version}, the migrations ${list(migrations.map(({ name }) => name))} and the tables ${list(tables)}`;
}

/** Deletes all rows, tasks and stored results of a range. */
export function deleteKeys({ state, tasks }: Contents, range: ShardKeyRange): void {
  const trees = [...state.tables.values()];
  for (const key of shardKeysIn([...trees, tasks.byId], range)) {
    for (const tree of trees) for (const [row] of entriesOf(tree, key)) tree.delete(row);
    for (const [, { id }] of entriesOf(tasks.byId, key)) tasks.delete(key, id);
  }
}

/** Adds the rows and tasks of a piece whose source has this manifest. */
export function addPiece(
  machine: ReplicatedState,
  { header, state, tasks }: Piece,
  manifest: Manifest,
  times: ImportTimes | undefined,
): void {
  if (machine.meta.manifest === undefined) {
    const { migrations } = header;
    machine.meta = { ...machine.meta, manifest, inputKeys: 'used', ...changesMeta({ base: '', migrations }) };
    machine.rules = rulesFor(machine.code, manifest);
    machine.state = { fields: state.fields, tables: new Map(header.tables.map((name) => [name, newRowTree()])) };
  }
  const { tables } = machine.state;
  invariant(shapeOf(header, header.tables) === shapeOf(machine.meta, tables.keys()), 'a piece has another shape');
  for (const [name, tree] of state.tables) (tables.get(name) as RowTree).setPairs(tree.toArray());
  const shift = adoptClocks(machine, header, times);
  for (const task of tasks) machine.tasks.put(shiftExpiry(task, shift), false);
}

/**
 * Advances the date and the sequence to those of a piece, because neither may decrease for a key that moves.
 * @returns by how much the group's key clock is ahead of the source's, so that keys keep their remaining time.
 */
export function adoptClocks(machine: ReplicatedState, source: PieceHeader, times: ImportTimes | undefined): number {
  const { meta } = machine;
  const advanced = { ...meta, now: Math.max(meta.now, source.now), sequence: Math.max(meta.sequence, source.sequence) };
  machine.meta = advanced;
  if (source.keyClock === undefined && meta.keyClock === undefined) return 0;
  const keyClock = keyClockAt(meta, times?.time);
  machine.meta = { ...advanced, keyClock };
  return keyClock.time - keyClockAt(source, times?.exportTime).time;
}

/** Adds milliseconds to the expiry of a stored result. */
export function shiftExpiry(record: TaskRecord, shift: number): TaskRecord {
  return record.kind === 'result' ? { ...record, expires: record.expires + shift } : record;
}
