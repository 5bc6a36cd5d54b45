import type { RaftClient } from '@lolraft/raft-client';
import type { ShardAdmin } from '@lolraft/sharding';
import { isKeyValueServer } from '../key-value-server.js';

const WIDE_CHARACTER = /[\u0100-\uffff]/;

/**
 * The boundary that a key of the command line means. The key-value server has one character for each byte, so a text
 * with a wider character is no key there: it is taken as UTF-8, as by `kvs`. A boundary of the map stays as it is.
 */
export async function boundaryKey(
  key: string,
  admin: Pick<ShardAdmin, 'map'>,
  client: Pick<RaftClient, 'call' | 'addresses'>,
): Promise<string> {
  if (!WIDE_CHARACTER.test(key) || (await admin.map()).shards.some(({ from }) => from === key)) return key;
  return (await isKeyValueServer(client)) ? Buffer.from(key).toString('latin1') : key;
}
