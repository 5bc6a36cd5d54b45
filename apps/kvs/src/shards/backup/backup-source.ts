import { tmpdir } from 'node:os';
import type { Connection } from '@lolraft/cli';
import { KvsClient, NotOnShardsError } from '@lolraft/kvs-client';
import type { SnapshotCollector } from '@lolraft/cli/serve';
import { DeadlineExceededError } from '@lolraft/raft-core';
import { nameGroup } from '@lolraft/raft-client/internal';

/** The backup source with which the command line saves a sharded store. Undefined if the store has no shards. */
export async function shardedBackupSource(connection: Connection): Promise<SnapshotCollector | undefined> {
  await using probe = new KvsClient(connection);
  const isSharded = await hasShards(probe).catch((error: unknown) => {
    throw error instanceof DeadlineExceededError ? nameGroup(error, `group ${connection.group}`) : error;
  });
  if (!isSharded) return undefined;
  return async function* ({ folder = tmpdir(), ...options }) {
    const { saveShards } = await import('./save-shards.js');
    await using client = new KvsClient(connection);
    yield* saveShards(client, { ...options, folder });
  };
}

/** @throws {RaftError} */
export async function hasShards(client: KvsClient): Promise<boolean> {
  try {
    await client.stats();
    return false;
  } catch (error) {
    if (error instanceof NotOnShardsError) return true;
    throw error;
  }
}
