import { errorMessage, hasSchema, isMessage, type Meta, readSnapshot } from '@lolraft/app/internal';
import { InvalidArgumentError, RaftError } from '@lolraft/raft-core';
import { syncFile } from '@lolraft/storage-kit';
import { Connection } from '../sql/binding.js';
import { asAppError, isDiskError } from '../sql/errors.js';
import { loadBinding } from '../sql/load-binding.js';
import { DumpReader, WITHOUT_JOURNAL } from '../store/dump.js';

function noDatabase(): InvalidArgumentError {
  return new InvalidArgumentError('there is no SQLite database to export: the app has another state, or no entry yet');
}

/**
 * Writes the database in the state of a snapshot to a plain SQLite file, which must be empty.
 * @param sqlite the module of the binding.
 * @returns the number of timers and effects, which the file lacks.
 * @throws {RaftError}
 */
export async function exportFile(state: AsyncIterable<Uint8Array>, file: string, sqlite: string): Promise<number> {
  const connection = new Connection(loadBinding(sqlite).module, file, 'load');
  try {
    connection.exec(WITHOUT_JOURNAL);
    const reader = new DumpReader(connection, 'plain');
    const check = ({ manifest }: Meta): void => {
      if (manifest === undefined || !hasSchema(manifest)) throw noDatabase();
    };
    const { tasks } = await readSnapshot(ofDeclaredApp(state), check, (items) => reader.add(items));
    reader.finish();
    await syncFile(file);
    return [...tasks.values()].length;
  } catch (cause) {
    if (cause instanceof RaftError || (!isDiskError(cause) && asAppError(cause) === undefined)) throw cause;
    throw new RaftError('STORAGE_FAILED', `the database cannot be written: ${errorMessage(cause)}`, { cause });
  } finally {
    connection.close();
  }
}

/** The reader would search all of another app's state for the end of a line. */
async function* ofDeclaredApp(state: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void> {
  let isFirst = true;
  for await (const piece of state) {
    if (isFirst && !isMessage(piece)) throw noDatabase();
    isFirst = false;
    yield piece;
  }
  if (isFirst) throw noDatabase();
}
