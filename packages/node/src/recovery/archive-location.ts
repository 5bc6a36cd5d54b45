// A data directory names its archive, because a recovery from that directory has none of the node's options.
import { readFile, rm } from 'node:fs/promises';
import path from 'node:path';
import type { Archive } from '@lolraft/raft-core';
import { FsArchive } from '@lolraft/snapshot-fs';
import { errorCode } from '@lolraft/storage-kit';
import { writeSyncedFile } from '@lolraft/storage-kit/internal';
import type { Log } from '../log/log.js';

const FILE = 'archive-location';

/**
 * Writes the archive's location into the data directory. A failure is only logged, because a node must also start on a
 * full disk.
 * @param to the option that opened `archive`.
 */
export async function recordArchiveLocation(
  dataDirectory: string,
  to: string | Archive,
  archive: Archive,
  log: Log,
): Promise<void> {
  const file = path.join(dataDirectory, FILE);
  // The `location` of a bucket lacks its endpoint, so it could name a stranger's bucket.
  const location = archive instanceof FsArchive ? archive.location : to;
  try {
    if (typeof location !== 'string') await rm(file, { force: true });
    else if (location !== (await readArchiveLocation(dataDirectory)))
      await writeSyncedFile(file, `${location}\n`, 0o600);
  } catch (err) {
    log.warn({ err }, `${file} cannot be written, so a recovery from this directory needs --archive`);
  }
}

export async function readArchiveLocation(dataDirectory: string): Promise<string | undefined> {
  try {
    return /^(.+)\r?\n$/.exec(await readFile(path.join(dataDirectory, FILE), 'utf8'))?.[1];
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return undefined;
    throw error;
  }
}
