import { isLoading, unreachedPeers, type Problem } from '@lolraft/raft-client/internal';
import type { MembershipStatus, NodeStatus, VersionRange } from '@lolraft/raft-core';
import type { FailedCheck, Grounds, Offset } from '@lolraft/raft-core/internal';
import type { MoveStatus } from '../group/orders.js';

/** The memory that the shards of a host may take together, in bytes. */
export interface HostQuota {
  readonly limit: number;
  /** The bytes that only deleting keys can free. */
  readonly used: number;
  /** Whether the app refuses writes for lack of space. Default: whether 99% are used. */
  readonly isFull?: boolean | undefined;
}

/** @internal What a host reports of the code of a declared app. */
export interface AppBuild {
  /** An id that is equal on hosts with the same functions and migrations. */
  readonly id: string;
  /** The option `version` of the app. */
  readonly version: number;
  /** False for code that keeps a log of calls for good, as that of 0.4.0 does. */
  readonly endsCalls: boolean;
  /** The limits of a log of changes that the host has found exceeded, each with what to set. */
  readonly obstacles: readonly string[];
}

/** @internal What a replica of a declared app reports of its state, once it has one. */
export interface ShardLog {
  /** The shape of the state. Keys move only between groups with the same shape, or to one without a state. */
  readonly shape: string;
  /** The option `version` of the app that the data has. */
  readonly version: number;
  /** Whether the replica has a log of calls from before 0.5.0. */
  readonly hasCalls: boolean;
  /** Whether the replica leads, and has applied the entries of earlier terms. */
  readonly leads: boolean;
}

/** A host's report of its actual state. */
export interface HostReport {
  readonly id: string;
  /** The id of the host's data directory. */
  readonly store: string;
  /** The address that the process states as its own. */
  readonly address: string;
  /** The cluster versions that the host's build supports. Builds before 0.5.0 do not report them. */
  readonly versions?: VersionRange | undefined;
  /** @internal The host's build of a declared app, if it has one. Builds before 0.5.0 do not report it. */
  readonly app?: AppBuild | undefined;
  /** A readable reason why the host does not follow the map. */
  readonly problem?: string | undefined;
  /** The id of the map that the host follows. */
  readonly mapId?: string | undefined;
  /** Set if the host may not enter itself in the map, and waits for an administrator to do so. */
  readonly joining?: { readonly zone?: string | undefined } | undefined;
  /** See `HostNote.isExcluded`. */
  readonly isExcluded?: boolean | undefined;
  readonly isDiskFull: boolean;
  readonly quota?: HostQuota | undefined;
  /** The failed checks of the host option `problems`. */
  readonly failedChecks: readonly FailedCheck[];
  readonly replicas: readonly ReplicaReport[];
  readonly replicaProblems: readonly ReplicaProblem[];
  readonly backup?: NodeStatus['backup'];
  readonly date?: NodeStatus['date'];
  /** The clock offset, measured from `date`. The host that makes the survey adds it. */
  readonly clock?: Offset | undefined;
}

export interface ReplicaProblem extends Problem {
  /** The groups whose replica has this kind of problem. Undefined for a problem of the disk. */
  readonly groups: string[] | undefined;
}

export interface ReplicaReport {
  readonly group: string;
  /** The replica's member id in its group. */
  readonly id: string;
  /** A readable reason why the replica has stopped. */
  readonly failure?: string | undefined;
  /** Why the replica applies nothing until it gets another replica's snapshot. It still votes. */
  readonly stateProblem?: string | undefined;
  /** How the replica differs from others, even if it still serves. */
  readonly divergence?: string | undefined;
  /** Whether the replica is fetching or installing a snapshot. */
  readonly isLoading?: boolean | undefined;
  /** What is left of the snapshot that the replica is fetching. */
  readonly unfetchedBytes?: number | undefined;
  /** Whether the replica knows no leader, or has no connection to it. */
  readonly lacksLeader?: boolean | undefined;
  /** The hosts of the voters to which the replica has no connection, if any. */
  readonly unreached?: readonly string[] | undefined;
  readonly term: number;
  /** The last log index; 0 for a replica that has got nothing from a leader yet. */
  readonly lastIndex: number;
  readonly appliedIndex: number;
  /** The replica's size. Undefined if it is not measured yet. */
  readonly bytes: number | undefined;
  /** Commands and queries that the replica has served since its start. */
  readonly calls: number;
  /** The replica's move status. Undefined for the directory. */
  readonly standing?: MoveStatus | undefined;
  /** @internal The state of a declared app in this replica. Builds before 0.5.0 do not report it. */
  readonly log?: ShardLog | undefined;
  /** The state of the group. Only a leader reports it. */
  readonly leadership?: GroupState | undefined;
}

/** The state of a group, as its leader sees it. */
export interface GroupState {
  readonly membership: MembershipStatus;
  readonly clusterVersion: number;
}

/** The reports by host id. A host that does not respond has a readable reason instead. */
export type Reports = Readonly<Record<string, HostReport | ({ readonly failure: string } & Grounds)>>;

/** The part of a report that the status of the replica gives. */
export function replicaReport(status: NodeStatus): ReplicaReport {
  const { group, id, failure, term, lastIndex, appliedIndex, snapshot, membership, clusterVersion, role } = status;
  const leadership = role === 'leader' ? { membership, clusterVersion } : undefined;
  // The time since the last message says nothing, because a quiescent group sends none.
  const isDisconnected = status.peers.some((peer) => peer.id === status.leader && !peer.connected);
  const lacksLeader = status.leader === undefined || isDisconnected || undefined;
  const unreached = unreachedPeers(status);
  const state = {
    stateProblem: stateProblemOf(status),
    isLoading: isLoading(status) || undefined,
    unfetchedBytes:
      snapshot.activity === 'fetching' && snapshot.total > 0 ? snapshot.total - snapshot.received : undefined,
    lacksLeader,
    unreached: unreached.length > 0 ? unreached : undefined,
    divergence: status.divergence?.message,
  };
  return { group, id, failure, ...state, term, lastIndex, appliedIndex, bytes: snapshot.size, calls: 0, leadership };
}

function stateProblemOf({ role, snapshot, divergence }: NodeStatus): string | undefined {
  if (snapshot.activity === 'unreadable') return 'it cannot read its snapshot';
  if (snapshot.blocksReplica === true && role !== 'leader') return 'it could not fetch a snapshot: see its log';
  return divergence?.repairing === true ? 'its state differs from that of the others' : undefined;
}
