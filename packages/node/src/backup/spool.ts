import { mkdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { type RestoreSource, StorageFullError } from '@lolraft/raft-core';
import type { BackupSpool } from '@lolraft/raft-core/internal';
import { isDiskFull } from '@lolraft/storage-kit';

/** The folder in a data directory for the temporary files of a restore. Every start deletes it. */
export const RESTORE_FOLDER = 'restore.partial';

export interface SpoolOptions {
  /** Undefined if the node has no data directory. */
  readonly dataDirectory: string | undefined;
  /** Verifies a backup that a client has sent. @throws if the app cannot start from it. */
  openSent(file: string, warn: (text: string) => void): Promise<RestoreSource>;
}

/** Keeps a backup that a client sends in a file, from which the node restores as from any other. */
export function fileSpool(options: SpoolOptions, store: string): BackupSpool {
  const { dataDirectory } = options;
  const folder =
    dataDirectory === undefined ? path.join(tmpdir(), `lolraft-${store}`) : path.join(dataDirectory, RESTORE_FOLDER);
  const file = path.join(folder, 'backup');
  // The client knows the file by another name.
  const renamed = (text: string): string => text.replace(/^restore: /, '').replaceAll(file, 'the file');
  return {
    async store(bytes, warn) {
      try {
        await mkdir(folder, { mode: 0o700 });
        await writeFile(file, bytes);
        return await options.openSent(file, (text) => warn(renamed(text)));
      } catch (error) {
        if (isDiskFull(error)) throw new StorageFullError(`the disk of ${folder} is full: free some space`);
        throw error instanceof Error ? Object.assign(error, { message: renamed(error.message) }) : error;
      }
    },
    clear: () => rm(folder, { recursive: true, force: true }),
  };
}
