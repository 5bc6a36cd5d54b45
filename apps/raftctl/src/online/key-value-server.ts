import type { RaftClient } from '@lolraft/raft-client';
import { RaftError } from '@lolraft/raft-core';
import { mapAt } from '@lolraft/sharding/client/internal';

/** A method that only reads, and that every node of the key-value server has, in every release. */
const KVS_METHOD = ['lol.kvs.v1.Lessor', 'TimeToLive'] as const;

type Client = Pick<RaftClient, 'call' | 'addresses'>;

/** Whether a service with shards is the key-value server. */
export async function isKeyValueServer(client: Client): Promise<boolean> {
  // One host decides. A call to any node would wait for a dead one, if all others lack the method.
  const node = await firstHost(client);
  const target = node === undefined ? { leader: false } : { node };
  try {
    await client.call(...KVS_METHOD, new Uint8Array(), { ...target, idempotent: true });
    return true;
  } catch (error) {
    if (!(error instanceof RaftError)) throw error;
    if (error.code === 'METHOD_NOT_FOUND') return false;
    // The method has refused the empty request, so it exists.
    if (error.code === 'INVALID_ARGUMENT' || error.code === 'GROUP_NOT_FOUND') return true;
    throw error;
  }
}

/** The first address that responds with a map. A node without one may not have mounted its app's methods yet. */
function firstHost(client: Client): Promise<string | undefined> {
  return new Promise((resolve, reject) => {
    const requests = client.addresses.map(async (address) => {
      if ((await mapAt(client, address)) !== undefined) resolve(address);
    });
    Promise.all(requests).then(() => resolve(undefined), reject);
  });
}
