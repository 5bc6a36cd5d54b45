import type { RestoreReport } from '@lolraft/node/internal';
import { DEFAULT_GROUP, type GroupId, type MembershipStatus, type NodeStatus, type RaftHost } from '@lolraft/raft-core';
import type { Reservations } from './reservations.js';
import type { RestoreGate } from './restore-gate.js';

export type Membership = Pick<MembershipStatus, 'index' | 'members'>;

/** What one node knows of a group. It is sent as JSON. */
export interface Report extends RestoreReport {
  readonly node: string;
  readonly store: string;
  /** The index of the node's configuration of `main`. */
  readonly mainIndex: number;
  readonly state: 'unknown' | 'stored' | 'removed';
  /** The replica's configuration. Absent unless the replica is loaded. A blank replica has no members. */
  readonly membership?: Membership | undefined;
  /** Whether the replica knows a leader, and a committed configuration. Absent in older builds. */
  readonly serves?: boolean | undefined;
  /** Describes the bootstrap that the node is attempting. */
  readonly attempt?: string | undefined;
  /** The stores that have reserved the name. */
  readonly reservedBy: readonly string[];
  /** Whether the node has the mark of deletion. Absent if its build has no such marks. */
  readonly isDeleted?: boolean | undefined;
  /** A node whose reservations this one has yet to copy. */
  readonly lacksNamesOf?: string | undefined;
}

export function mainMembership(host: RaftHost): MembershipStatus {
  return host.group(DEFAULT_GROUP).status().membership;
}

export interface ReportDeps {
  readonly host: RaftHost;
  readonly reservations: Reservations;
  readonly gate: RestoreGate;
  readonly fetcher: { readonly missing: string | undefined };
  /** The running attempts of this node, by group: see `Report.attempt`. */
  readonly attempts: Map<GroupId, string>;
}

export async function reportOf(deps: ReportDeps, id: GroupId): Promise<Report> {
  const { host, reservations, gate, fetcher, attempts } = deps;
  // The restore state is read first, so that a report of a complete restore has the groups and names of the backup.
  const restore = await gate.state();
  const ofRestore = id === DEFAULT_GROUP && restore !== undefined && { backup: gate.backup, obstacle: gate.obstacle };
  const lacksNamesOf = fetcher.missing;
  const reservedBy = await reservations.storesOf(id);
  const isDeleted = (await reservations.deleted()).has(id);
  const isRemoved = host.removedReplica(id) !== undefined;
  const isStored = host.findGroup(id) !== undefined;
  const status = host.groups.get(id)?.status();
  return {
    node: host.id,
    store: host.storeId,
    mainIndex: mainMembership(host).index,
    state: isRemoved ? 'removed' : isStored ? 'stored' : 'unknown',
    membership: status && membershipToReport(status),
    serves: status !== undefined && serves(status),
    attempt: attempts.get(id),
    reservedBy,
    isDeleted,
    lacksNamesOf,
    restore,
    unrestored: gate.unrestored.size,
    ...ofRestore,
  };
}

export function serves({ leader, failure, membership }: NodeStatus): boolean {
  return leader !== undefined && failure === undefined && membership.index > 0 && membership.committed;
}

/**
 * A member that finds its store in a bootstrap record begins an empty replica from that record (see `decide.ts`). Such
 * replicas could elect one of them. So the record of a restored group is reported without its stores, and the other
 * members begin blank, whatever their build.
 */
function membershipToReport({ membership: { index, members }, snapshotIndex }: NodeStatus): Membership {
  const isRestoredRecord = index === 0 && snapshotIndex > 0;
  return { index, members: isRestoredRecord ? members.map((member) => ({ ...member, store: undefined })) : members };
}
