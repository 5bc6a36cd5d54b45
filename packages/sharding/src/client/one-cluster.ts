import { checkedTransport, clusterIdRequests, fetchClusterId } from '@lolraft/raft-client/client/internal';
import {
  type CallOptions,
  type ClientConnection,
  type ClientTransport,
  DEFAULT_GROUP,
  RaftError,
  UnavailableError,
} from '@lolraft/raft-core';
import { DIRECTORY } from '../directory/directory-app.js';
import type { DirectoryClientOptions } from './directory-client.js';

/**
 * A transport that keeps to the cluster that it has reached first. The map may name an address at which another service
 * runs by now, with groups of the same names. Only if no endpoint has the first cluster any more, as after a restore,
 * does the transport change to another.
 */
export function oneCluster({ transport, endpoints, credential }: DirectoryClientOptions): ClientTransport {
  let known: string | undefined;
  const idOf = (connection: ClientConnection, call: CallOptions): Promise<string | undefined> =>
    fetchClusterId(connection, [DEFAULT_GROUP, DIRECTORY], call);
  const idAt = async (address: string, call: CallOptions): Promise<string | undefined> => {
    const connection = await transport.connect(address, call);
    return idOf(connection, call).finally(() => connection.close());
  };
  return checkedTransport(
    transport,
    credential,
    async (connection, call, address) => {
      // A node may not give its id, such as to a caller without rights. The caller's own call then gets that error.
      const unknown = (error: unknown): undefined => {
        if (!(error instanceof RaftError) || call.signal?.aborted === true) throw error;
      };
      const found = (await idOf(connection, call).catch(unknown)) ?? known;
      if (known !== undefined && found !== known)
        for (const endpoint of endpoints)
          if ((await idAt(endpoint, call).catch(unknown)) === known && found !== known)
            throw new UnavailableError(`${address} runs another cluster than ${endpoint}`, 'not_applied');
      known = found;
      return undefined;
    },
    clusterIdRequests([DEFAULT_GROUP]),
  );
}
