import { MAX_RETENTION_REVISIONS, type Retention } from '@lolraft/kvs-client';
import { History } from '../../../../machine/history/history.js';
import { DEFAULT_RETENTION, Store } from '../../../../machine/state/store.js';
import type { BoltFile } from '../bolt/bolt-file.js';
import { KeyImport } from './import-keys.js';
import { importLeases } from './import-leases.js';
import { importUsers } from './import-users.js';
import { readKvsBucket } from './kvs-bucket.js';
import { cannotImport } from './messages.js';
import { leadingCount, StoredMessage } from './stored-message.js';

/** An import keeps as many revisions as a new store. Its byte limit ignores the quota, which may vary by member. */
const RETENTION: Retention = { revisions: MAX_RETENTION_REVISIONS, bytes: DEFAULT_RETENTION.bytes };
const ALARM_TYPE_FIELD = 2;
const NOSPACE = 1n;

export interface ImportedStore {
  readonly store: Store;
  readonly warnings: readonly string[];
}

/**
 * Builds a store from a database of etcd: at etcd's revision, and without history. It depends on the file alone.
 * @throws {CorruptionError} if the file is damaged.
 * @throws {InvalidArgumentError} if it has something that kvs cannot hold.
 */
export async function importStore(file: BoltFile): Promise<ImportedStore> {
  const warnings = await checkAlarms(file);
  const { compactRevision, isFromEtcd } = await readMetaBucket(file);
  const kvs = await readKvsBucket(file);
  const users = await importUsers(file, { kvs, isFromEtcd, warnings });
  const leases = await importLeases(file, warnings);
  const keys = new KeyImport(leases);
  if (!(await file.forEach('key', (name, change) => keys.add(name, change))))
    throw cannotImport('it has no bucket of keys, so another program wrote it. Use a file of etcdctl snapshot save');
  warnings.push(...keys.finish());
  // A compaction may have removed the last changes, if they were deletions.
  const revision = Math.max(1, keys.revision, compactRevision);
  const { live, bytes } = keys;
  const store = Store.of({
    live,
    history: History.of(live),
    bytes,
    revision,
    compactRevision: revision,
    retention: kvs.retention ?? RETENTION,
    guards: kvs.guards,
    leases,
    users,
  });
  return { store, warnings };
}

/** @returns the warnings. @throws {InvalidArgumentError} if etcd has found that its members differ. */
async function checkAlarms(file: BoltFile): Promise<string[]> {
  const types = new Set<bigint>();
  await file.forEach('alarm', (alarm) => void types.add(new StoredMessage(alarm).int64(ALARM_TYPE_FIELD)));
  const isFull = types.delete(NOSPACE);
  if (types.size > 0)
    throw cannotImport(
      "it has etcd's alarm CORRUPT, so its members have differed. Find one with the right data, run " +
        '"etcdctl alarm disarm", and save again from that member',
    );
  return isFull ? ["etcd's alarm NOSPACE is not imported: kvs has a quota of its own"] : [];
}

async function readMetaBucket(file: BoltFile): Promise<{ compactRevision: number; isFromEtcd: boolean }> {
  const meta = { compactRevision: 0, isFromEtcd: false };
  await file.forEach('meta', (key, value) => {
    const name = key.toString();
    if (name === 'consistent_index') meta.isFromEtcd = true;
    else if (name === 'scheduledCompactRev' || name === 'finishedCompactRev')
      meta.compactRevision = Math.max(meta.compactRevision, leadingCount(value));
  });
  return meta;
}
