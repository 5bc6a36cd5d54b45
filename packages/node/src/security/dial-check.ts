import { formatDialNote } from '@lolraft/raft-client/internal';
import type { RaftHost, Transport } from '@lolraft/raft-core';
import { hostOfReplica, type Failure } from '@lolraft/raft-core/internal';
import type { Check } from '../health/check.js';

/** Fails while the latest dial of a member has failed on a certificate. A leader also dials nodes that it removed. */
export function dialCheck(host: RaftHost, transport: Transport): Check {
  const failed = (): Map<string, Failure> => {
    const failures = [...(transport.certificateRefusals?.() ?? [])];
    if (failures.length === 0) return new Map();
    const members = host.status().flatMap(({ membership }) => membership.members.map(({ id }) => hostOfReplica(id)));
    return new Map(failures.filter(([peer]) => members.includes(peer)));
  };
  return {
    name: 'peers',
    kind: 'certificate',
    severity: 'error',
    get peers() {
      return [...failed().keys()];
    },
    problem: () => formatDialNote(host.id, failed()),
  };
}
