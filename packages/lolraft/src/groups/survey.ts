// How a node finds out what all nodes of its cluster know of a group.
import type { RaftClient } from '@lolraft/raft-client';
import { type GroupId, type MemberOption, RaftError } from '@lolraft/raft-core';
import type { Membership, Report } from './report.js';
import type { Reservation } from './reservations.js';
import { fetchReport } from './service.js';

export interface Survey {
  /** From the nodes that have responded, including this one. */
  readonly reports: readonly Report[];
  /** Why the reports may not be those of all nodes of the cluster. Undefined if they are. */
  readonly incomplete: string | undefined;
}

export interface SurveyDeps {
  readonly client: Pick<RaftClient, 'call'>;
  /** The nodes to ask until `main` has a configuration from its log. */
  readonly initialMembers: readonly MemberOption[];
  readonly signal: AbortSignal;
}

/**
 * Asks each other member of `main` once.
 * @param own The report of this node.
 * @param reservation Each node stores it before it reports.
 */
export async function survey(
  { client, initialMembers, signal }: SurveyDeps,
  id: GroupId,
  main: Membership,
  own: Report,
  reservation?: Reservation,
): Promise<Survey> {
  const others = (main.index > 0 ? main.members : initialMembers).filter((member) => member.id !== own.node);
  const responses = await Promise.all(
    others.map((member) =>
      fetchReport(client, member.address, { id, reservation }, signal).catch((error: unknown) =>
        explainFailure(member.id, error),
      ),
    ),
  );
  const reports = [own, ...responses.filter((each) => typeof each !== 'string')];
  return { reports, incomplete: responses.find((each) => typeof each === 'string') ?? mismatchOf(main, reports) };
}

function explainFailure(node: string, error: unknown): string {
  if (!(error instanceof RaftError) || ['PERMISSION_DENIED', 'UNAUTHENTICATED'].includes(error.code)) throw error;
  return error.code === 'METHOD_NOT_FOUND'
    ? `${node} runs without the option groups`
    : `${node} gives no report (${error.message})`;
}

/** A node counts only with the store that `main` binds. So empty disks do not stand in for a lost majority. */
function mismatchOf(main: Membership, reports: readonly Report[]): string | undefined {
  if (main.index === 0) return 'this node is not yet a member of a running cluster';
  const behind = main.members.find(
    ({ id, store }) =>
      !reports.some((each) => each.node === id && each.store === store && each.mainIndex === main.index),
  );
  if (behind !== undefined) return `${behind.id} has not caught up with the group main`;
  const lacking = reports.find(({ lacksNamesOf }) => lacksNamesOf !== undefined);
  if (lacking !== undefined) return `${lacking.node} has not copied the names of groups from ${lacking.lacksNamesOf}`;
  return reports.length > main.members.length ? 'this node is no member of the group main' : undefined;
}
