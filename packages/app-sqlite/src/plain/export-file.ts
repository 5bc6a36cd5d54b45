import {
  type CarriedCounts,
  type CarriedTasks,
  carriedTasksOf,
  countCarried,
  errorMessage,
  hasSchema,
  type Meta,
  ofDeclaredApp,
  readSnapshot,
} from '@lolraft/app/internal';
import { InvalidArgumentError, RaftError } from '@lolraft/raft-core';
import { syncFile } from '@lolraft/storage-kit';
import { Connection } from '../sql/binding.js';
import { asAppError, isDiskError } from '../sql/errors.js';
import { loadBinding } from '../sql/load-binding.js';
import { DumpReader, WITHOUT_JOURNAL } from '../store/dump.js';
import { exportState, type ToJson } from './export-state.js';
import { writeExportTable } from './export-table.js';

function noDatabase(): InvalidArgumentError {
  return new InvalidArgumentError('there is no SQLite database to export: the app is not declared, or has shards');
}

export interface ExportOptions {
  /** The file to write, which must be empty. */
  readonly file: string;
  /** The module of the binding. */
  readonly sqlite: string;
  /** The log position of the snapshot. An import continues above it, as a restore does. */
  readonly position: Pick<CarriedTasks, 'index' | 'term'>;
  /** Converts a value of the app to JSON. Required for a state in memory. */
  readonly toJson?: ToJson | undefined;
}

/** Writes a snapshot to a plain SQLite file, with its timers, effects and idempotency keys. @throws {RaftError} */
export async function exportApp(
  snapshot: AsyncIterable<Uint8Array>,
  { file, sqlite, position, toJson }: ExportOptions,
): Promise<CarriedCounts> {
  const connection = new Connection(loadBinding(sqlite).module, file, 'load');
  try {
    connection.exec(WITHOUT_JOURNAL);
    let reader = undefined as DumpReader | undefined;
    const check = ({ manifest }: Meta): void => {
      if (manifest === undefined)
        throw new InvalidArgumentError("that point is before the app's initial state: export a later one");
      if (hasSchema(manifest)) reader = new DumpReader(connection, 'plain');
      else if (toJson === undefined) throw noDatabase();
    };
    const contents = await readSnapshot(ofDeclaredApp(snapshot, noDatabase), check, (items) => reader?.add(items));
    if (reader === undefined) exportState(contents.state, connection, toJson as ToJson);
    else reader.finish();
    const carried = carriedTasksOf(position, contents);
    writeExportTable(connection, carried);
    await syncFile(file);
    return countCarried(carried);
  } catch (cause) {
    if (cause instanceof RaftError || (!isDiskError(cause) && asAppError(cause) === undefined)) throw cause;
    throw new RaftError('STORAGE_FAILED', `the database cannot be written: ${errorMessage(cause)}`, { cause });
  } finally {
    connection.close();
  }
}
