import type { ChangedMembership } from '@lolraft/raft-core';
import { APP_VERSION_SERVICE, checkWantedAppVersion } from '@lolraft/raft-core/client/internal';
import type { CallerOptions } from './calls/calls.js';

interface Caller {
  call(
    service: string,
    method: string,
    request: Uint8Array,
    options: CallerOptions & { idempotent: true },
  ): Promise<Uint8Array>;
}

/** See `RaftClient.raiseAppVersion`. A leader of 0.4.0 refuses with `MethodNotFoundError`. */
export async function raiseAppVersion(
  client: Caller,
  group: string,
  version: number,
  { signal, timeout }: CallerOptions,
): Promise<ChangedMembership> {
  checkWantedAppVersion(version);
  const request = new TextEncoder().encode(JSON.stringify({ group, version }));
  const response = await client.call(APP_VERSION_SERVICE, 'Raise', request, { signal, timeout, idempotent: true });
  return JSON.parse(new TextDecoder().decode(response)) as ChangedMembership;
}
