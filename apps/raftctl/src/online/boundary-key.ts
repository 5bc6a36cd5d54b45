import type { RaftClient } from '@lolraft/raft-client';
import { RaftError } from '@lolraft/raft-core';
import type { ShardAdmin } from '@lolraft/sharding';

/** A method that only reads, and that every node of the key-value server has, in every release. */
const KVS_METHOD = ['lol.kvs.v1.Lessor', 'TimeToLive'] as const;
const WIDE_CHARACTER = /[\u0100-\uffff]/;

/**
 * The boundary that a key of the command line means. The key-value server has one character for each byte, so a text
 * with a wider character is no key there: it is taken as UTF-8, as by `kvs`. A boundary of the map stays as it is.
 */
export async function boundaryKey(
  key: string,
  admin: Pick<ShardAdmin, 'map'>,
  client: Pick<RaftClient, 'call'>,
): Promise<string> {
  if (!WIDE_CHARACTER.test(key) || (await admin.map()).shards.some(({ from }) => from === key)) return key;
  return (await isKeyValueServer(client)) ? Buffer.from(key).toString('latin1') : key;
}

async function isKeyValueServer(client: Pick<RaftClient, 'call'>): Promise<boolean> {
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
