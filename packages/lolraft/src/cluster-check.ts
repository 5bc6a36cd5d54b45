import { checkedTransport, CLUSTER_NAME_REQUESTS, fetchClusterName } from '@lolraft/raft-client/client/internal';
import type { ClientTransport } from '@lolraft/raft-core';
import { InvalidArgumentError } from '@lolraft/raft-core/client/internal';

/** @throws {InvalidArgumentError} */
export function checkClusterName(name: unknown): string {
  if (typeof name !== 'string' || !/^[\w-]{1,63}$/.test(name))
    throw new InvalidArgumentError(`cluster ${JSON.stringify(name)} is invalid: use 1 to 63 letters, digits, - or _`);
  return name;
}

/** A transport that connects only to nodes of the cluster with this name. */
export function onlyClusterNamed(name: string, transport: ClientTransport, credential?: string): ClientTransport {
  return checkedTransport(
    transport,
    credential,
    async (connection, options) => {
      const found = await fetchClusterName(connection, options);
      if (found === name) return undefined;
      return found === undefined
        ? `does not name its cluster, so it may not be "${name}": it is another service, or runs an older lolraft`
        : `belongs to cluster ${JSON.stringify(found)}, not to "${name}": check the address`;
    },
    CLUSTER_NAME_REQUESTS,
  );
}
