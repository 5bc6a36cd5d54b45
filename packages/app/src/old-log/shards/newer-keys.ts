import type { Version } from '../../define-app.js';
import type { Contents } from '../../machine/snapshot.js';
import { type NewerKey, type TaskRecord, Tasks } from '../../machine/tasks.js';
import { historyOf } from '../../machine/versions.js';
import { storeState } from '../../state/stored-state.js';
import { shiftExpiry } from '../../shards/imports.js';
import { shardKeysIn } from '../../shards/shard-keys.js';
import { wrongCode } from '../../errors.js';

/*
 * Stored up to 0.4.0: a restore has joined shards of several versions into one group, with the oldest version.
 * Each key of a newer one is packed into one record. Calls for such a key wait, and the migration of its group unpacks
 * it. The service is split where the version changes, so no row that fails holds up that migration.
 */

type Data = Pick<Contents, 'state' | 'tasks'>;

/** The JSON of `NewerKey.text`. */
interface Packed {
  readonly rows: readonly (readonly [table: string, row: string, text: string])[];
  readonly records: readonly TaskRecord[];
}

export function tasksWith(records: Iterable<TaskRecord>): Tasks {
  const tasks = new Tasks();
  for (const record of records) tasks.put(record);
  return tasks;
}

/** @throws {AppError} `WRONG_CODE` if the history of `code` lacks the key's version. */
export function unpackKey({ version, text }: NewerKey, code: Version): Data {
  const rules = historyOf(code).find(({ app }) => app.version === version);
  if (rules === undefined) throw wrongCode(`restored keys have version ${version}: pass its declaration as previous`);
  const { rows, records } = JSON.parse(text) as Packed;
  const state = storeState(rules.app.state());
  for (const [table, row, value] of rows) {
    const tree = state.tables.get(table);
    if (tree === undefined) throw wrongCode(`restored keys of version ${version} need the Table state.${table}`);
    tree.put(row, value);
  }
  return { state, tasks: tasksWith(records) };
}

/** `shiftExpiry`, also for the results that a newer key has packed. */
export function shiftPackedExpiry(record: TaskRecord, shift: number): TaskRecord {
  if (record.kind !== 'newer' || shift === 0) return shiftExpiry(record, shift);
  const { rows, records } = JSON.parse(record.text) as Packed;
  const packed: Packed = { rows, records: records.map((each) => shiftExpiry(each, shift)) };
  return { ...record, text: JSON.stringify(packed) };
}

/** The keys whose version differs from that of the key before. */
export function versionBoundaries(data: Data): string[] {
  const { newerKeys } = data.tasks;
  if (newerKeys.size === 0) return [];
  const keys = [...shardKeysIn([...data.state.tables.values(), data.tasks.byId], { from: '' })];
  return keys.filter((key, i) => newerKeys.get(key)?.version !== newerKeys.get(keys[i - 1] ?? key)?.version);
}
