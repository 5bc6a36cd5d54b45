import type { EngineMachine } from '@lolraft/app/internal';
import { UnavailableError } from '@lolraft/raft-core';
import type { ErasureContext } from '@lolraft/raft-core/internal';
import type { Migrator } from './migrator.js';
import type { Store } from './store.js';
import type { MigrationRequest, ThreadRequest } from './thread.js';

const EMPTY_WAL = { sql: 'PRAGMA wal_checkpoint(TRUNCATE)', values: [], now: 0 };
/** A reader of this node may begin during an attempt. */
const WAL_ATTEMPTS = 2;

interface EraseDeps {
  readonly machine: EngineMachine;
  readonly store: Store;
  readonly migrator: Migrator;
}

/** See `DurableState.eraseDeleted`. Commands wait while the thread works. */
export async function eraseDeleted(deps: EraseDeps, context: ErasureContext): Promise<void> {
  const { index, signal, checkSpace, reportRemains } = context;
  const { machine, store, migrator } = deps;
  const { file } = store;
  if (!machine.usesEngine) return;
  const run = async (request: MigrationRequest | ThreadRequest): Promise<unknown[][]> => {
    // Readers keep the old pages, so wait for them while commands still run.
    await file?.endReads();
    while (store.migration !== undefined) await store.migrationEnded();
    // In a log of calls, the trial of a migration would block the main thread until it gets the lock.
    if (file === undefined || store.file !== file || file.hasFailed || machine.meta.pausedFor !== undefined)
      throw new UnavailableError('the database is being migrated or replaced', 'not_applied');
    return migrator.inThread(request, (rows) => rows, { signal });
  };
  // For the copy, and for the WAL with the merged full-text indexes and then all pages.
  const bytes = 3 * (file?.size ?? 0);
  await checkSpace(bytes);
  // A view that ends early takes space too.
  await file?.endReads();
  await checkSpace(bytes);
  const rTrees = (await run({ rewrite: { checkpoint: index } })).flat();
  if (rTrees.length > 0)
    reportRemains(
      `ids and coordinates of deleted rows stay in the R-tree ${rTrees.join(', ')}: ` +
        'create it again in a migration, as docs/reference/erasure.md shows',
    );
  for (let attempt = 0; attempt < WAL_ATTEMPTS; attempt++) {
    const [[isBusy] = []] = await run(EMPTY_WAL);
    if (isBusy === 0n) return;
  }
  throw new UnavailableError('another program or a slow query keeps a read transaction open on app.db', 'not_applied');
}
