// Finds the groups that have ended, although a node still runs a replica. No stop can harm such a group, so it has no
// quorum. A group has ended only if it is deleted, or if all nodes together show that it can never commit again. A
// replica that is stopped, down or lost with its disk proves nothing.
import type { MemberStatus } from '@lolraft/raft-core';
import { DEFAULT_GROUP, forEachLimited, hostOfReplica, RaftError } from '@lolraft/raft-core/client/internal';
import type { Diagnosis } from './diagnose.js';
import { CONCURRENT_SURVEYS } from './groups.js';
import { lacksGroup } from './members.js';
import { warningOf } from './problem.js';
import { spareVoters } from './quorum.js';
import { byHand } from './remedy.js';

const DELETED = byHand(
  'the group is deleted, and the node follows by itself. If this lasts, upgrade it, or read its log',
);
const REMOVED = byHand(
  'the other members have removed the group, so it cannot commit. Call deleteGroup on any node, or removeGroup ' +
    'there. If you still need its data, keep the replica, and read docs/runbooks/losing-a-majority.md',
);

/** What the diagnosis reads of a response to `GROUPS_SERVICE`. */
export interface ReplicaReport {
  readonly node: string;
  readonly store: string;
  readonly state: 'unknown' | 'stored' | 'removed';
  /** The replica's configuration. Absent unless the replica is loaded. */
  readonly membership?: { readonly members: readonly Pick<MemberStatus, 'id' | 'role' | 'store'>[] } | undefined;
  readonly isDeleted?: boolean | undefined;
}

/** Calls `GROUPS_SERVICE` of a node. @throws {RaftError} */
export type ReportRequest = (address: string, request: Uint8Array) => Promise<Uint8Array>;

/** How a group has ended, if it has. @param reports One for each node of the cluster; undefined if it gave none. */
export function endOf(reports: readonly (ReplicaReport | undefined)[]): 'deleted' | 'removed' | undefined {
  const known = reports.filter((report) => report !== undefined);
  if (known.some(({ isDeleted }) => isDeleted === true)) return 'deleted';
  // A silent node or a stopped replica may have a newer configuration, in which the group works.
  if (known.length < reports.length) return undefined;
  const stored = known.filter(({ state }) => state === 'stored');
  if (stored.some(({ membership }) => membership === undefined)) return undefined;
  const removed = known.filter(({ state }) => state === 'removed');
  const mayVote = ({ id, store }: Pick<MemberStatus, 'id' | 'store'>): boolean =>
    !removed.some((report) => (store === undefined ? id === report.node : store === report.store));
  const configurations = stored.flatMap(({ membership }) => (membership?.members.length ? [membership.members] : []));
  const hasEnded = configurations.length > 0 && configurations.every((members) => spareVoters(members, mayVote) < 0);
  return hasEnded ? 'removed' : undefined;
}

/** Replaces the diagnosis of each group that has ended. Only a group that a member lacks causes requests. */
export async function withLeftovers(diagnoses: readonly Diagnosis[], request: ReportRequest): Promise<Diagnosis[]> {
  const nodes = diagnoses.find(({ best }) => best?.group === DEFAULT_GROUP)?.members ?? [];
  const silent = new Set(nodes.filter(({ status }) => status === undefined));
  const reportOf = async (node: (typeof nodes)[number], group: string): Promise<ReplicaReport | undefined> => {
    if (silent.has(node)) return undefined;
    try {
      const response = await request(node.endpoint ?? node.address, new TextEncoder().encode(group));
      const report = JSON.parse(new TextDecoder().decode(response)) as ReplicaReport;
      return report.store === node.store ? report : undefined;
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
      silent.add(node);
      return undefined;
    }
  };
  const results = [...diagnoses];
  await forEachLimited(diagnoses, CONCURRENT_SURVEYS, async ({ best, members }, i) => {
    if (best === undefined || best.group === DEFAULT_GROUP || !members.some(({ error }) => lacksGroup(error))) return;
    const reports = await Promise.all(nodes.map((node) => reportOf(node, best.group)));
    const end = endOf(reports);
    // A member outside of `main` has given no report.
    const isCovered = members.every(({ id }) => nodes.some((node) => node.id === hostOfReplica(id)));
    if (end === undefined || (end === 'removed' && !isCovered)) return;
    const holders = reports.flatMap((report) => (report?.state === 'stored' ? report.node : []));
    const problems = holders.map((subject) =>
      warningOf('leftover', `${subject} has a leftover replica`, end === 'deleted' ? DELETED : REMOVED, {
        subject,
        groups: [best.group],
      }),
    );
    results[i] = { best, members, leader: undefined, problems, quorums: [], backlogs: [], hasEnded: true };
  });
  return results;
}
