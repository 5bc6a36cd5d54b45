import {
  decodeNamedLeases,
  encodeLeaseTimes,
  encodeTtls,
  LESSOR_METHODS,
  LESSOR_SERVICE,
} from '@lolraft/kvs-client/internal';
import { DEFAULT_GROUP, type GroupId, InvalidArgumentError, type MountedService } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import type { StoreLeases } from './store-leases.js';

/** Runs a request for these lease ids on the leases of a group. @throws {GroupNotFoundError} */
export type WithLeases = (
  group: GroupId,
  run: (leases: StoreLeases) => Promise<Uint8Array>,
  ids: readonly number[],
) => Promise<Uint8Array>;

/** The service that renews leases and reports their remaining time. */
export function lessorService(withLeases: WithLeases): MountedService {
  const method = (
    name: keyof typeof LESSOR_METHODS,
    respond: (leases: StoreLeases, ids: readonly number[]) => Promise<Uint8Array>,
  ): MountedService['methods'][string] => ({
    ...LESSOR_METHODS[name],
    passedOn: true,
    handle: async (request) => {
      const { group, ids } = decodeRequest(request);
      return await withLeases(group, (leases) => respond(leases, ids), ids);
    },
  });
  return {
    name: LESSOR_SERVICE,
    methods: {
      KeepAlive: method('KeepAlive', async (leases, ids) => encodeTtls(await leases.keepAlive(ids))),
      TimeToLive: method('TimeToLive', async (leases, ids) => encodeLeaseTimes(await leases.timeToLive(ids))),
    },
  };
}

/** @throws {InvalidArgumentError} */
function decodeRequest(request: Uint8Array): { readonly group: GroupId; readonly ids: readonly number[] } {
  try {
    const { group, leases } = decodeNamedLeases(request);
    return { group: (group === '' ? DEFAULT_GROUP : group) as GroupId, ids: leases };
  } catch (error) {
    throw new InvalidArgumentError(errorMessage(error));
  }
}
