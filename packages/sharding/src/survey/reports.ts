import type { MembershipStatus, NodeStatus } from '@lolraft/raft-core';
import type { Standing } from '../group/orders.js';

/** The memory that the shards of a host may take together, in bytes. */
export interface HostQuota {
  readonly limit: number;
  /** What only deletes can free. */
  readonly used: number;
}

/** What a host really has. */
export interface HostReport {
  readonly id: string;
  /** The id of its data directory. Undefined if the host has an older build, and no replica. */
  readonly store: string | undefined;
  /** The address that the process states as its own. Absent if the host has an older build. */
  readonly address?: string | undefined;
  /** Why it does not follow the map, for people. */
  readonly problem?: string | undefined;
  /** The id of the map that it follows. */
  readonly mapId?: string | undefined;
  /** See `HostNote.isExcluded`. */
  readonly isExcluded?: boolean | undefined;
  readonly isDiskFull: boolean;
  readonly quota?: HostQuota | undefined;
  readonly replicas: readonly ReplicaReport[];
}

export interface ReplicaReport {
  readonly group: string;
  /** In the configuration of its group. */
  readonly id: string;
  /** Why it has stopped, for people. */
  readonly failure?: string | undefined;
  /** Why it applies nothing until it gets the snapshot of another replica, for people. It still votes. */
  readonly stateProblem?: string | undefined;
  /** Whether it is fetching or installing a snapshot. */
  readonly isLoading?: boolean | undefined;
  readonly term: number;
  /** 0 for a replica that has got nothing from a leader yet. */
  readonly lastIndex: number;
  readonly appliedIndex: number;
  /** Undefined if it is not measured yet. */
  readonly bytes: number | undefined;
  /** Commands and queries that it has served since its start. */
  readonly calls: number;
  /** Undefined for the directory, and on a host with an older build. */
  readonly standing?: Standing | undefined;
  /** Only at a leader. */
  readonly leadership?: GroupState | undefined;
}

/** What a leader knows of its group. */
export interface GroupState {
  readonly membership: MembershipStatus;
  readonly clusterVersion: number;
}

/** By the id of the host. A host that does not respond has the reason, for people. */
export type Reports = Readonly<Record<string, HostReport | { readonly failure: string }>>;

/** The part of a report that every build can give. */
export function replicaReport(status: NodeStatus): ReplicaReport {
  const { group, id, failure, term, lastIndex, appliedIndex, snapshot, membership, clusterVersion, role } = status;
  const leadership = role === 'leader' ? { membership, clusterVersion } : undefined;
  const isLoading = snapshot.activity === 'fetching' || snapshot.activity === 'installing' || undefined;
  const state = { stateProblem: stateProblemOf(status), isLoading };
  return { group, id, failure, ...state, term, lastIndex, appliedIndex, bytes: snapshot.size, calls: 0, leadership };
}

function stateProblemOf({ snapshot, divergence }: NodeStatus): string | undefined {
  if (snapshot.activity === 'unreadable') return 'it cannot read its snapshot';
  return divergence?.repairing === true ? 'its state differs from that of the others' : undefined;
}
