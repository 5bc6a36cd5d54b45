import type { RestoreSource } from '@lolraft/raft-core';
import type { ShardClient } from '../../src/index.js';
import { saveBackup } from '../../src/backup/save-backup.js';

/** Takes a backup of all shards. @param meanwhile runs after its first part. */
export async function save(client: ShardClient, meanwhile?: () => Promise<unknown>): Promise<RestoreSource> {
  const pieces: Uint8Array[] = [];
  for await (const { bytes } of saveBackup(client, { timeout: 60_000, signal: new AbortController().signal }))
    if (pieces.push(Buffer.from(bytes)) === 1) await meanwhile?.();
  return async function* () {
    yield* pieces;
  };
}
