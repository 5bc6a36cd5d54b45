import { createHash } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import type { Store } from '../../../machine/state/store.js';
import { BoltDatabase } from './bolt/database.js';
import { runInBackground } from './background.js';
import type { ResponseWriter } from '../server-stream.js';
import { bucketsOf } from './buckets.js';
import { ChangeList } from './change-list.js';

/**
 * Streams this node's state as an etcd database, followed by its SHA-256, as etcd does.
 * @param state Returns the current state. Later changes are not in the snapshot.
 * @param version The version of etcd that can read the database.
 */
export async function streamSnapshot(state: () => Store, version: string, writer: ResponseWriter): Promise<void> {
  // A store can be cloned only between two transactions, and a large one is applied over several turns.
  while (state().visibleRevision !== state().revision) await setImmediate();
  const store = state().clone();
  const unpin = store.pin();
  await sendDatabase(store, version, writer).finally(unpin);
}

async function sendDatabase(store: Store, version: string, writer: ResponseWriter): Promise<void> {
  const changes = await runInBackground(ChangeList.of(store));
  const database = await BoltDatabase.of(bucketsOf(store, changes));
  const hash = createHash('sha256');
  let remaining_bytes = database.bytes;
  for await (const blob of database.chunks()) {
    hash.update(blob);
    remaining_bytes -= blob.length;
    await writer.send({ remaining_bytes, blob, version });
  }
  await writer.send({ remaining_bytes, blob: hash.digest(), version });
}
