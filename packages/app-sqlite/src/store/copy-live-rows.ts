import { Connection } from '../sql/binding.js';
import { deleteResponses } from './records.js';
import { finishCopy } from './rewrite.js';
import { Thread } from './thread.js';

/**
 * Copies a closed database into a new file, without its responses and without the bytes of deleted rows.
 * `secure_delete` would not do: it misses the copies that SQLite leaves when it moves rows between pages.
 */
export async function copyLiveRows(module: string, database: string, file: string): Promise<void> {
  const thread = new Thread({ module, file: database, access: 'write' });
  let original: Connection | undefined;
  let copy: Connection | undefined;
  try {
    original = new Connection(module, database, 'load');
    deleteResponses(original, Number.MAX_SAFE_INTEGER);
    // The thread takes only the long step. It would need half a second to load the modules of the others.
    await thread.run({ copyTo: file });
    copy = new Connection(module, file, 'load');
    finishCopy(original, copy);
  } finally {
    copy?.close();
    original?.close();
    await thread.close();
  }
}
