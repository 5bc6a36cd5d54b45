// Surveys and diagnoses the groups of nodes without shards. `raftctl` and the nodes both show this result.
// The number of problems does not grow with the groups: one of a node is listed once, and one that several groups have
// in common names them. Members count as their hosts, because a host has another member id in each group that it has
// returned to.
import type { NodeStatus } from '@lolraft/raft-core';
import { forEachLimited, hostOfReplica, RaftError } from '@lolraft/raft-core/client/internal';
import type { Diagnosis } from './diagnose.js';
import { compareNames, groupsText } from './names.js';
import { type Problem, withoutNote } from './problem.js';
import { type Findings, workingDespite } from './quorum.js';
import type { GroupRow } from './report.js';
import { type Survey, survey } from './survey.js';
import { type GatedFix, hasBegun, versionProblems } from './versions.js';

/** A node of `start` mounts this service if it has the option `groups`. */
export const GROUPS_SERVICE = { name: 'lol.groups.v1.Groups', method: 'Report' } as const;

/** Groups that are surveyed at a time, so that other calls of a node do not wait behind thousands of requests. */
export const CONCURRENT_SURVEYS = 16;
const WORST_FIRST: readonly GroupRow['state'][] = [
  'unavailable',
  'stopped',
  'degraded',
  'unknown',
  'leftover',
  'healthy',
];

type StatusRequest = (group: string, address: string, timeout: number) => Promise<NodeStatus>;

/**
 * Surveys each group, beginning at its endpoints. A node that has not responded gets no further request, so it delays
 * the result by one timeout.
 * @returns the surveys in the order of `groups`.
 */
export async function surveyGroups(
  request: StatusRequest,
  groups: ReadonlyMap<string, readonly string[]>,
): Promise<Survey[]> {
  const unreachable = new Map<string, RaftError>();
  const requestUnlessDown: StatusRequest = async (group, address, timeout) => {
    const known = unreachable.get(address);
    if (known !== undefined) throw known;
    try {
      return await request(group, address, timeout);
    } catch (error) {
      if (error instanceof RaftError && ['UNAVAILABLE', 'DEADLINE_EXCEEDED'].includes(error.code))
        unreachable.set(address, error);
      throw error;
    }
  };
  const surveys: Survey[] = [];
  await forEachLimited(groups, CONCURRENT_SURVEYS, async ([group, endpoints], i) => {
    surveys[i] = await survey({ status: (node, { timeout }) => requestUnlessDown(group, node, timeout) }, endpoints);
  });
  return surveys;
}

export interface GroupFindings extends Findings {
  /** One row for each group, the least healthy first. */
  readonly groups: readonly GroupRow[];
}

/**
 * Combines the diagnoses of several groups.
 * @param diagnoses The first is of the group whose log is archived, and that a table of nodes shows.
 * @param stopped Groups that a node stores, but does not run.
 * @param fixes For tests: see `versionProblems`.
 */
export function combineGroups(
  diagnoses: readonly Diagnosis[],
  stopped: Iterable<string>,
  fixes?: readonly GatedFix[],
): GroupFindings {
  const rows = new Map(diagnoses.flatMap(rowOf).map((row) => [row.group, row]));
  for (const group of stopped)
    if (!rows.has(group)) rows.set(group, { group, state: 'stopped', leader: undefined, members: [] });
  // One warning about the versions of all groups replaces those of each.
  const ofGroups = diagnoses
    .map(({ problems }) => problems.filter(({ kind }) => kind !== 'clusterVersion'))
    .flatMap((each, i) => (i === 0 ? each : each.map(withoutNote)));
  return {
    problems: [...combineProblems(ofGroups), ...versionProblems(diagnoses.flatMap(versionOf), fixes)],
    quorums: diagnoses
      .flatMap(({ quorums }) => quorums)
      .map((each) => ({ ...each, members: each.members.map((one) => ({ ...one, id: hostOfReplica(one.id) })) })),
    backlogs: diagnoses
      .flatMap(({ backlogs }) => backlogs)
      .map((each) => ({ ...each, node: hostOfReplica(each.node) })),
    backup: diagnoses[0]?.backup,
    groups: [...rows.values()].sort(worstFirst),
  };
}

function versionOf({ best, leader }: Diagnosis): number[] {
  return best !== undefined && leader !== undefined && hasBegun(best) ? [best.clusterVersion] : [];
}

export function worstFirst(a: GroupRow, b: GroupRow): number {
  return WORST_FIRST.indexOf(a.state) - WORST_FIRST.indexOf(b.state) || compareNames(a.group, b.group);
}

/** Counts the groups by state, such as `98 healthy, 2 degraded`. */
export function groupStatesText(rows: readonly GroupRow[]): string {
  return WORST_FIRST.map((state) => [rows.filter((row) => row.state === state).length, state] as const)
    .flatMap(([count, state]) => (count === 0 ? [] : `${count} ${state}`))
    .join(', ');
}

function rowOf(diagnosis: Diagnosis): GroupRow[] {
  const { best, leader, members } = diagnosis;
  if (best === undefined) return [];
  const state = stateOfGroup(diagnosis);
  return [{ group: best.group, state, leader, members: members.map(({ id, address }) => ({ id, address })) }];
}

function stateOfGroup({ leader, problems, quorums, hasEnded }: Diagnosis): GroupRow['state'] {
  if (hasEnded === true) return 'leftover';
  if (leader === undefined) return 'unavailable';
  if (problems.some(({ severity, groups }) => severity === 'error' && groups !== undefined)) return 'degraded';
  if (problems.some(({ severity }) => severity === 'unknown')) return 'unknown';
  const workingIn = workingDespite(problems);
  return quorums.every((quorum) => workingIn(quorum).length === quorum.members.length) ? 'healthy' : 'degraded';
}

/** Merges equal problems of several groups. The first of them gives the details and the advice. */
function combineProblems(problems: readonly Problem[]): Problem[] {
  const combined = new Map<string, { readonly first: Problem; readonly groups: Set<string> }>();
  for (const problem of problems.map(ofHost)) {
    const { kind, severity, subject, check, impairs, separates = [], groups } = problem;
    const pairs = separates.map((pair) => pair.map(hostOfReplica).sort());
    const key = JSON.stringify([kind, severity, subject, check, impairs, pairs, groups === undefined]);
    const same = combined.get(key) ?? { first: problem, groups: new Set() };
    combined.set(key, same);
    for (const group of groups ?? []) same.groups.add(group);
  }
  return [...combined.values()].map(({ first, groups }) =>
    groups.size === 0
      ? first
      : { ...withoutNote(first), text: `${first.text} in ${groupsText([...groups])}`, groups: [...groups] },
  );
}

function ofHost(problem: Problem): Problem {
  const { subject, impairs, text, endpoint } = problem;
  // An endpoint that is no member is named by its address.
  if (subject === undefined || subject === endpoint) return problem;
  const host = hostOfReplica(subject);
  return { ...problem, subject: host, text: text.replace(subject, host), ...(impairs && { impairs: host }) };
}
