import { readFile, stat } from 'node:fs/promises';
import {
  clusterId,
  crc32c,
  type DamagedDirectoryError,
  nodeId,
  StorageFormatError,
  storeId,
  type StoreId,
  type StoreIdentity,
} from '@lolraft/raft-core';
import { damage } from './damage.js';
import { replaceFile } from './retrying.js';

/** The format of the whole directory that this build writes and reads. Both storages are at the same number. */
const STORE_FORMAT = 1;
const MAX_BYTES = 4096;

/** The identity file has two lines: a JSON object, and the CRC-32C of the first line in hexadecimal. */
export interface IdentityFile {
  readonly store: StoreId;
  readonly identity: StoreIdentity | undefined;
  /** The directory is being formatted. The other files hold no data yet. RocksDB has a marker file instead. */
  readonly isFormatting: boolean;
}

export async function writeIdentityFile(
  file: string,
  storage: 'storage-wal' | 'storage-rocksdb',
  { store, identity, isFormatting }: IdentityFile,
): Promise<void> {
  const state = isFormatting ? { formatting: true } : undefined;
  const line = JSON.stringify({ lol: storage, format: STORE_FORMAT, store, ...identity, ...state });
  await replaceFile(file, Buffer.from(`${line}\n${checksumOf(line)}\n`));
}

/**
 * @throws {CorruptionError} if the file is damaged.
 * @throws {StorageFormatError} if a newer build formatted the directory.
 */
export async function readIdentityFile(file: string): Promise<IdentityFile> {
  const { size } = await stat(file);
  if (size > MAX_BYTES) throw damaged(file);
  const [line = '', checksum, end, ...rest] = (await readFile(file, 'latin1')).split('\n');
  if (checksum !== checksumOf(line) || end !== '' || rest.length > 0) throw damaged(file);
  const fields = JSON.parse(line) as Record<string, unknown>;
  if (fields['format'] !== STORE_FORMAT) {
    throw new StorageFormatError(
      `${file} says format ${String(fields['format'])}; this build knows format ${STORE_FORMAT}. ` +
        'Run the build that wrote it, or a newer one.',
    );
  }
  const { store, cluster, node } = fields;
  return {
    store: storeId(store as string),
    identity:
      cluster === undefined ? undefined : { cluster: clusterId(cluster as string), node: nodeId(node as string) },
    isFormatting: fields['formatting'] === true,
  };
}

function checksumOf(line: string): string {
  return crc32c(Buffer.from(line, 'latin1')).toString(16).padStart(8, '0');
}

function damaged(file: string): DamagedDirectoryError {
  return damage(`${file}, which names the store and its owner, is damaged`);
}
