// How a node finds out what all nodes of its cluster know of a group.
import type { RaftClient } from '@lolraft/raft-client';
import { GROUPS_SERVICE } from '@lolraft/raft-client/internal';
import {
  DEFAULT_GROUP,
  type GroupId,
  groupId,
  type MemberOption,
  type MembershipStatus,
  type MountedService,
  RaftError,
  type RaftHost,
} from '@lolraft/raft-core';
import { SURVEY_TIMEOUT_MS } from '@lolraft/raft-core/client/internal';

const { name: SERVICE, method: METHOD } = GROUPS_SERVICE;
/** Above the length of each valid id, so that a longer request is refused without being quoted in full. */
const MAX_REQUEST_BYTES = 64;

export type Membership = Pick<MembershipStatus, 'index' | 'members'>;

/** What one node knows of a group. It is sent as JSON. */
export interface Report {
  readonly node: string;
  readonly store: string;
  /** The index of the node's configuration of `main`. */
  readonly mainIndex: number;
  readonly state: 'unknown' | 'stored' | 'removed';
  /** Absent unless the replica is loaded. A blank one has no members. */
  readonly membership?: Membership | undefined;
  /** Describes the bootstrap that the node is attempting. */
  readonly attempt?: string | undefined;
}

export interface Survey {
  /** From the nodes that have responded, including this one. */
  readonly reports: readonly Report[];
  /** Why the reports may not be those of all nodes of the cluster. Undefined if they are. */
  readonly incomplete: string | undefined;
}

export function mainMembership(host: RaftHost): MembershipStatus {
  return host.group(DEFAULT_GROUP).status().membership;
}

export function reportOf(host: RaftHost, id: GroupId, attempt: string | undefined): Report {
  const isRemoved = host.removedReplica(id) !== undefined;
  const isStored = host.listGroups().some((group) => group.id === id);
  const membership = host.groups.get(id)?.status().membership;
  return {
    node: host.id,
    store: host.storeId,
    mainIndex: mainMembership(host).index,
    state: isRemoved ? 'removed' : isStored ? 'stored' : 'unknown',
    membership: membership && { index: membership.index, members: membership.members },
    attempt,
  };
}

export function reportService(report: (id: GroupId) => Report): MountedService {
  const handle = async (request: Uint8Array): Promise<Uint8Array> => {
    const id = groupId(new TextDecoder().decode(request.subarray(0, MAX_REQUEST_BYTES)));
    return new TextEncoder().encode(JSON.stringify(report(id)));
  };
  return { name: SERVICE, methods: { [METHOD]: { kind: 'unary', role: 'read', handle } } };
}

export interface SurveyDeps {
  readonly client: Pick<RaftClient, 'call'>;
  /** The nodes to ask until `main` has a configuration from its log. */
  readonly initialMembers: readonly MemberOption[];
  readonly signal: AbortSignal;
}

/** Asks each other member of `main` once. @param own The report of this node. */
export async function survey(deps: SurveyDeps, id: GroupId, main: Membership, own: Report): Promise<Survey> {
  const others = (main.index > 0 ? main.members : deps.initialMembers).filter((member) => member.id !== own.node);
  const responses = await Promise.all(others.map((member) => fetchReport(deps, id, member)));
  const reports = [own, ...responses.filter((each) => typeof each !== 'string')];
  return { reports, incomplete: responses.find((each) => typeof each === 'string') ?? mismatchOf(main, reports) };
}

/** Returns a text if the node has not responded. */
async function fetchReport(
  { client, signal }: SurveyDeps,
  id: GroupId,
  member: MemberOption,
): Promise<Report | string> {
  try {
    const options = { node: member.address, timeout: SURVEY_TIMEOUT_MS, idempotent: true, signal };
    const response = await client.call(SERVICE, METHOD, new TextEncoder().encode(id), options);
    return JSON.parse(new TextDecoder().decode(response)) as Report;
  } catch (error) {
    if (!(error instanceof RaftError)) throw error;
    return error.code === 'METHOD_NOT_FOUND'
      ? `${member.id} runs without the option groups`
      : `${member.id} does not respond (${error.message})`;
  }
}

/** A node counts only with the store that `main` binds. So empty disks do not stand in for a lost majority. */
function mismatchOf(main: Membership, reports: readonly Report[]): string | undefined {
  if (main.index === 0) return 'this node is not yet a member of a running cluster';
  const behind = main.members.find(
    ({ id, store }) =>
      !reports.some((each) => each.node === id && each.store === store && each.mainIndex === main.index),
  );
  if (behind !== undefined) return `${behind.id} has not caught up with the group main`;
  return reports.length > main.members.length ? 'this node is no member of the group main' : undefined;
}
