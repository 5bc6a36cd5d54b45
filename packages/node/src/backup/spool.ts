import { createHash } from 'node:crypto';
import { type RestoreSource, StorageFullError } from '@lolraft/raft-core';
import { type BackupSpool, RESTORE_LABEL } from '@lolraft/raft-core/internal';
import { isDiskFull } from '@lolraft/storage-kit';
import type { RestoreFiles, SearchArchives } from './restore-files.js';

/** Verifies a backup that a client has sent. @throws if the app cannot start from it. */
export type OpenSent = (file: string, warn: (text: string) => void, search: SearchArchives) => Promise<RestoreSource>;

/** Keeps a backup that a client sends in a file, from which the node restores as from any other. */
export function fileSpool(files: RestoreFiles, openSent: OpenSent): BackupSpool {
  let fingerprint = '';
  async function* hashed(bytes: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void> {
    const hash = createHash('sha256');
    for await (const chunk of bytes) {
      hash.update(chunk);
      yield chunk;
    }
    fingerprint = hash.digest('hex');
  }
  return {
    async store(bytes, warn) {
      let file = files.received;
      // The client knows the file by another name.
      const renamed = (text: string): string =>
        text.slice(text.startsWith(RESTORE_LABEL) ? RESTORE_LABEL.length : 0).replaceAll(file, 'the file');
      try {
        file = await files.store(hashed(bytes), warn);
        const source = await openSent(file, (text) => warn(renamed(text)), files.searchArchives);
        files.checkMigration(warn);
        return source;
      } catch (error) {
        if (isDiskFull(error)) throw new StorageFullError(`the disk of ${files.folder} is full: free some space`);
        throw error instanceof Error ? Object.assign(error, { message: renamed(error.message) }) : error;
      }
    },
    fingerprint: () => fingerprint,
    step: () => files.step,
    clear: () => files.clear(),
  };
}
