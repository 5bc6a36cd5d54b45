import type { RaftClient } from '@lolraft/raft-client';
import { RaftError } from '@lolraft/raft-core';

/** A method that only reads, and that every node of the key-value server has, in every release. */
const KVS_METHOD = ['lol.kvs.v1.Lessor', 'TimeToLive'] as const;

export async function isKeyValueServer(client: Pick<RaftClient, 'call'>): Promise<boolean> {
  try {
    await client.call(...KVS_METHOD, new Uint8Array(), { leader: false, idempotent: true });
    return true;
  } catch (error) {
    if (!(error instanceof RaftError)) throw error;
    if (error.code === 'METHOD_NOT_FOUND') return false;
    // The method has refused the empty request, so it exists.
    if (error.code === 'INVALID_ARGUMENT' || error.code === 'GROUP_NOT_FOUND') return true;
    throw error;
  }
}
