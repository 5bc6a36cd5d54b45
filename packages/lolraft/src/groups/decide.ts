/**
 * What a node does about a group that it neither has nor has removed. A cluster must never get two groups of one name,
 * but no log lists the groups, and a node that has lost its disk has forgotten its own. So these rules hold:
 *
 * 1. A name is used once any node stores the group or has removed it. A used name is never bootstrapped.
 * 2. Only the reports of all members of `main` show that a name is unused.
 * 3. A node announces its attempt before it asks, and until the group is stored. Of two different attempts, at least
 *    one therefore sees the other, and waits. Equal attempts give equal groups.
 * 4. The group begins with a bootstrap record (rule 21), so a later disk never stands in for an initial member.
 * 5. A node that finds only removals records one too, so that they outlast the disks that first had them.
 */
import type { MemberOption } from '@lolraft/raft-core';
import { hostOfReplica, numberOfReplica } from '@lolraft/raft-core/internal';
import type { Membership, Report, Survey } from './survey.js';

export type Decision =
  /** The group lists this node. `record` has its initial members if its log has not begun. */
  | { readonly type: 'member'; readonly replica: number; readonly record: readonly MemberOption[] | undefined }
  /** The name is used, and no known configuration lists this node. */
  | { readonly type: 'elsewhere' }
  /** All nodes that had the group have removed it. */
  | { readonly type: 'ended' }
  | { readonly type: 'unused' }
  | { readonly type: 'wait'; readonly reason: string };

export function decide({ reports, incomplete }: Survey, own: Report): Decision {
  const membership = newestMembership(reports);
  const member = membership && memberOn(membership, own.node);
  if (membership !== undefined && member !== undefined) {
    const record = membership.index === 0 && member.store === own.store ? recordOf(membership.members) : undefined;
    return { type: 'member', replica: numberOfReplica(member.id), record };
  }
  if (reports.some(({ state }) => state === 'stored')) return { type: 'elsewhere' };
  if (incomplete !== undefined) return { type: 'wait', reason: incomplete };
  if (reports.some(({ state }) => state === 'removed')) return { type: 'ended' };
  const rival = reports.find(({ attempt }) => attempt !== undefined && attempt !== own.attempt);
  if (rival !== undefined) return { type: 'wait', reason: `${rival.node} is creating it with other options` };
  return { type: 'unused' };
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
