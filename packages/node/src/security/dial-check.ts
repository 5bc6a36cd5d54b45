import { formatDialNote } from '@lolraft/raft-client/internal';
import type { RaftHost, Transport } from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import type { Check } from '../health/check.js';

/** Fails while the latest dial of a member has failed on a certificate. A leader also dials nodes that it removed. */
export function dialCheck(host: RaftHost, transport: Transport): Check {
  const problem = (): string | undefined => {
    const failures = [...(transport.certificateFailures?.() ?? [])];
    if (failures.length === 0) return undefined;
    const members = host.status().flatMap(({ membership }) => membership.members.map(({ id }) => hostOfReplica(id)));
    return formatDialNote(host.id, new Map(failures.filter(([peer]) => members.includes(peer))));
  };
  return { name: 'peers', problem };
}
