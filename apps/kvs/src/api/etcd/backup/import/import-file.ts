import { type FileHandle, open } from 'node:fs/promises';
import { LocalFileError } from '@lolraft/cli';
import type { ImportedBackup } from '@lolraft/cli/serve';
import { encodeState } from '../../../../machine/snapshot/encode-state.js';
import { BoltFile } from '../bolt/bolt-file.js';
import { importStore } from './import-store.js';
import { cannotImport } from './messages.js';

/**
 * Reads a snapshot of etcd.
 * @param hasShards whether the store that it becomes has shards.
 * @returns undefined if the file is no database of etcd.
 * @throws {LocalFileError | CorruptionError | InvalidArgumentError}
 */
export async function importEtcdFile(name: string, hasShards = false): Promise<ImportedBackup | undefined> {
  const failed = (error: unknown): never => {
    throw new LocalFileError(`${name} cannot be read`, error);
  };
  const handle = await open(name, 'r').catch(failed);
  try {
    const { size } = await handle.stat().catch(failed);
    const file = await BoltFile.open({ size, read: (at, length) => readAt(handle, at, length).catch(failed) });
    if (file === undefined) return undefined;
    if (!file.hasChecksum)
      throw cannotImport(
        "it has no checksum, so it is cut short, or is a member's own file, which can lack the last writes. " +
          'Use a file of "etcdctl snapshot save". If etcd has lost its majority, start one member with ' +
          '--force-new-cluster for that',
      );
    const { store, warnings } = await importStore(file);
    const { size: keys, revision, bytes, leases, users } = store;
    if (hasShards && users.areEnabled)
      throw cannotImport(
        "its users are enabled, and a store with shards does not serve etcd's API, so no client could log in. " +
          'Start without --shards in an empty directory, or disable the users and save again',
      );
    const counts = { keys, revision, bytes, leases: leases.size, users: users.users.size, roles: users.roles.size };
    return { format: 'etcd', counts, warnings, state: encodeState(store) };
  } finally {
    await handle.close();
  }
}

async function readAt(handle: FileHandle, position: number, length: number): Promise<Buffer> {
  const bytes = Buffer.allocUnsafe(length);
  let filled = 0;
  while (filled < length) {
    const { bytesRead } = await handle.read(bytes, filled, length - filled, position + filled);
    if (bytesRead === 0) break;
    filled += bytesRead;
  }
  return bytes.subarray(0, filled);
}
