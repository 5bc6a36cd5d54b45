import { LESSOR_METHODS } from '@lolraft/kvs-client/internal';
import type { MountedService } from '@lolraft/raft-core';
import type { Lessor } from '../../../service/local-store.js';

/** The service that `LeaseRelay` calls. Only nodes use it. */
export const LEASE_RELAY_SERVICE = 'lol.kvs.v1.LeaseRelay';

/**
 * Renews leases for a node that does not reach the leader. It takes the lessor's requests. The lessor itself forwards
 * no call of another node, so this service makes the call as this node's own.
 */
export function leaseRelayService(lessor: (credential?: string) => Lessor): MountedService {
  return {
    name: LEASE_RELAY_SERVICE,
    methods: {
      KeepAlive: {
        ...LESSOR_METHODS.KeepAlive,
        handle: (request, { credential, signal }) => lessor(credential)('KeepAlive', request, signal),
      },
    },
  };
}
