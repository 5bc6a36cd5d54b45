import { errorMessage, hasSchema, type Meta, ofDeclaredApp, readSnapshot } from '@lolraft/app/internal';
import { InvalidArgumentError, RaftError } from '@lolraft/raft-core';
import { syncFile } from '@lolraft/storage-kit';
import { Connection } from '../sql/binding.js';
import { asAppError, isDiskError } from '../sql/errors.js';
import { loadBinding } from '../sql/load-binding.js';
import { DumpReader, WITHOUT_JOURNAL } from '../store/dump.js';
import { exportState, type ToJson } from './export-state.js';

function noDatabase(): InvalidArgumentError {
  return new InvalidArgumentError('there is no SQLite database to export: the app is not declared, or has shards');
}

/**
 * Writes the state of a snapshot to a plain SQLite file, which must be empty.
 * @param sqlite the module of the binding.
 * @param toJson a state in memory needs it. An older raftctl passes none.
 * @returns the number of timers and effects, which the file lacks.
 * @throws {RaftError}
 */
export async function exportFile(
  snapshot: AsyncIterable<Uint8Array>,
  file: string,
  sqlite: string,
  toJson?: ToJson,
): Promise<number> {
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
    const { state, tasks } = await readSnapshot(ofDeclaredApp(snapshot, noDatabase), check, (items) =>
      reader?.add(items),
    );
    if (reader === undefined) exportState(state, connection, toJson as ToJson);
    else reader.finish();
    await syncFile(file);
    return [...tasks.values()].length;
  } catch (cause) {
    if (cause instanceof RaftError || (!isDiskError(cause) && asAppError(cause) === undefined)) throw cause;
    throw new RaftError('STORAGE_FAILED', `the database cannot be written: ${errorMessage(cause)}`, { cause });
  } finally {
    connection.close();
  }
}
