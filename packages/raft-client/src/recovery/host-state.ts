import type { Configuration, NodeId, RaftHost } from '@lolraft/raft-core';
import { hostOfReplica, replicaId } from '@lolraft/raft-core/internal';

/** A host's local state. Reading it needs no majority. */
export interface InspectedHost {
  readonly id: string;
  readonly address: string;
  readonly store: string;
  readonly cluster: string;
  /** The host's clock, in milliseconds since 1970. */
  readonly date: number;
  /** Whether a recovery can keep the lost members. Without this field, `raftctl` of 0.3.0 and 0.4.0 refuses to. */
  readonly canKeepMembers?: boolean;
  /** The hosts that are connected to this host. */
  readonly peers: readonly string[];
  readonly replicas: readonly InspectedReplica[];
}

export interface InspectedReplica {
  readonly group: string;
  readonly id: NodeId;
  readonly term: number;
  readonly lastTerm: number;
  /** The last index, or 0 if the replica has only its bootstrap backup, which says nothing about the current state. */
  readonly lastIndex: number;
  readonly configuration: Configuration;
  /** The code of the error with which the replica has stopped. */
  readonly failure: string | undefined;
}

export function inspectHost(host: RaftHost): InspectedHost {
  const groups = [...host.groups.values()];
  const working = groups.filter(({ failure }) => failure === undefined);
  const peers = new Set(working.flatMap(({ connectedPeers }) => connectedPeers.map(hostOfReplica)));
  const replicas = groups.map((replica): InspectedReplica => {
    const { id: group, failure, log, configuration } = replica;
    const { term } = replica.status();
    const end = replica.isBlank ? { lastTerm: 0, lastIndex: 0 } : { lastTerm: log.lastTerm, lastIndex: log.lastIndex };
    return { group, id: replicaId(host.id, replica.replica), term, ...end, configuration, failure: failure?.code };
  });
  const { id, address, storeId: store, clusterId: cluster } = host;
  return { id, address, store, cluster, date: Date.now(), peers: [...peers], replicas };
}
