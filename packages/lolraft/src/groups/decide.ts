/**
 * What a node does about a group that it neither has nor has removed. A cluster must never get two groups of one name,
 * but no log lists the groups, and a node that has lost its disk has forgotten its own. So these rules hold:
 *
 * 1. A name is used if a node stores the group or has removed it, or if a store that has left the cluster has reserved
 *    it. A used name is never bootstrapped.
 * 2. Only the reports of all members of `main` show that a name is unused.
 * 3. A node announces its attempt before it asks, and until the group is stored. Of two different attempts, at least
 *    one therefore sees the other, and waits. Equal attempts give equal groups.
 * 4. The group begins with a bootstrap record (rule 21), so a later disk never stands in for an initial member.
 * 5. Before a store creates a group, all nodes durably hold its reservation of the name. While that store is in the
 *    cluster, its own report says whether it has created the group, so a failed attempt leaves the name unused.
 * 6. A node copies the reservations of all others, and its report counts only then. So they outlast each disk.
 * 7. A deleted group (see `deletions.ts`) gets no replica, even if a leftover one lists the node.
 * 8. A group that begins with a backup has all its voters in its record too, so Raft itself acknowledges no write
 *    without their majority. Only the node with the backup has that record, and its attempt equals no other node's.
 *    The other members begin blank (see `report.ts`), and cannot elect an empty leader.
 */
import type { MemberOption } from '@lolraft/raft-core';
import { hostOfReplica, numberOfReplica } from '@lolraft/raft-core/internal';
import type { Membership, Report } from './report.js';
import type { Survey } from './survey.js';

export type Decision =
  /** The group lists this node. `record` has its initial members if its log has not begun. */
  | { readonly type: 'member'; readonly replica: number; readonly record: readonly MemberOption[] | undefined }
  /** A node stores the group or has removed it, and no known configuration lists this node. */
  | { readonly type: 'used' }
  /** Only stores that have left the cluster can have had the group. */
  | { readonly type: 'gone' }
  | { readonly type: 'deleted' }
  | { readonly type: 'unused' }
  | { readonly type: 'wait'; readonly reason: string };

export function decide({ reports, incomplete }: Survey, own: Report): Decision {
  if (isDeleted(reports)) return { type: 'deleted' };
  const membership = newestMembership(reports);
  const member = membership && memberOn(membership, own.node);
  if (membership !== undefined && member !== undefined) {
    const record = membership.index === 0 && member.store === own.store ? recordOf(membership.members) : undefined;
    return { type: 'member', replica: numberOfReplica(member.id), record };
  }
  if (reports.some(({ state }) => state !== 'unknown')) return { type: 'used' };
  if (incomplete !== undefined) return { type: 'wait', reason: incomplete };
  if (isReservedByAbsent(reports)) return { type: 'gone' };
  const rival = reports.find(({ attempt }) => attempt !== undefined && attempt !== own.attempt);
  if (rival !== undefined) return { type: 'wait', reason: `${rival.node} is creating it with other options` };
  return { type: 'unused' };
}

export function isDeleted(reports: readonly Report[]): boolean {
  return reports.some((report) => report.isDeleted === true);
}

/** Whether no report shows that the group has ever existed. */
export function isUnknown({ reports }: Survey): boolean {
  return reports.every(({ state }) => state === 'unknown') && !isReservedByAbsent(reports);
}

/** Whether a store without a report has reserved the name, and so may have created the group. */
function isReservedByAbsent(reports: readonly Report[]): boolean {
  const stores = new Set(reports.map(({ store }) => store));
  return reports.some(({ reservedBy }) => reservedBy.some((store) => !stores.has(store)));
}

export function newestMembership(reports: readonly Report[]): Membership | undefined {
  return reports
    .flatMap(({ membership }) => (membership !== undefined && membership.members.length > 0 ? [membership] : []))
    .sort((a, b) => b.index - a.index)[0];
}

/** The member that runs on a node. */
export function memberOn({ members }: Membership, node: string): Membership['members'][number] | undefined {
  return members.find(({ id }) => hostOfReplica(id) === node);
}

export function recordOf(members: Membership['members']): MemberOption[] {
  return members.map(({ id, address, store }) => ({ id, address, initialStore: store }));
}
