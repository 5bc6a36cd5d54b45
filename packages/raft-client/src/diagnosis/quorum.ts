// How many nodes may fail, and whether a certain one may. All commands and the page use this, with and without shards.
import type { MemberRole } from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/client/internal';
import { isUnfitBuild } from './deploy.js';
import type { Problem } from './problem.js';
import type { BackupSummary } from './backup.js';

interface QuorumMember {
  /** With shards, the id of the host. */
  readonly id: string;
  readonly role: MemberRole;
  /** Whether it is known to be the leader, or to follow it. */
  readonly follows: boolean;
  /** See `unreachedPeers`. */
  readonly unreached?: readonly string[] | undefined;
}

export interface Quorum {
  readonly group: string;
  readonly members: readonly QuorumMember[];
  /** False if other voters may matter too, as before the configuration is committed. */
  readonly isConfirmed: boolean;
}

/** A working replica that has entries left to apply. That is a problem only if it lasts. */
export interface Backlog {
  readonly node: string;
  readonly group: string;
  readonly applied: number;
  /** The index at which it has caught up with this survey. */
  readonly target?: number;
  /** Whether the replica fetches or installs a snapshot, which may take longer than an entry. */
  readonly isLoading?: boolean | undefined;
  /** Grows with the bytes of that snapshot that have arrived, if those are known. */
  readonly received?: number | undefined;
}

/** What one survey shows of a cluster. */
export interface Findings {
  readonly problems: readonly Problem[];
  readonly quorums: readonly Quorum[];
  readonly backlogs: readonly Backlog[];
  readonly backup?: BackupSummary | undefined;
}

/** The voters beyond a majority; negative without one. A joint configuration needs one in each half. */
export function spareVoters<M extends Pick<QuorumMember, 'role'>>(
  members: readonly M[],
  counts: (member: M) => boolean,
): number {
  const spare = ['outgoing', 'incoming'].map((half) => {
    const voters = members.filter(({ role }) => role === 'voter' || role === half);
    return voters.filter(counts).length - Math.floor(voters.length / 2) - 1;
  });
  return Math.min(...spare);
}

/** Returns a function that gives the members of a group that can acknowledge a write now. */
export function workingDespite(problems: readonly Problem[]): (quorum: Quorum) => QuorumMember[] {
  // An app that hangs in one group works in the others.
  const stalls = problems.filter(({ kind, groups }) => kind === 'applyStalled' && groups !== undefined);
  const stalled = new Set(stalls.flatMap(({ impairs, groups = [] }) => groups.map((group) => `${impairs} ${group}`)));
  const impaired = new Set(problems.filter((each) => !stalls.includes(each)).map(({ impairs }) => impairs));
  return ({ group, members }) =>
    members.filter(({ id, follows }) => follows && !impaired.has(id) && !stalled.has(`${id} ${group}`));
}

/** The first two of these members that a problem separates. */
function separatedPair(members: readonly QuorumMember[], problems: readonly Problem[]): QuorumMember[] | undefined {
  return problems
    .flatMap(({ separates = [] }) => separates)
    .map((pair) => members.filter(({ id, role }) => role !== 'learner' && includesHost(pair, id)))
    .find(({ length }) => length > 1);
}

function includesHost(ids: readonly string[], id: string): boolean {
  return ids.some((each) => hostOfReplica(each) === hostOfReplica(id));
}

/** `spareVoters` of the best subset of `working` whose members are all connected to each other. */
function spareConnected(
  members: readonly QuorumMember[],
  working: readonly QuorumMember[],
  problems: readonly Problem[],
): number {
  const spare = spareVoters(members, (member) => working.includes(member));
  const pair = spare < 0 ? undefined : separatedPair(working, problems);
  if (pair === undefined) return spare;
  const subsets = pair.map((omitted) => working.filter((member) => member !== omitted));
  return Math.max(...subsets.map((subset) => spareConnected(members, subset, problems)));
}

/** How many more nodes may fail, whichever they are, so that every group still commits. */
export function mayFail({ quorums, problems }: Omit<Findings, 'backlogs'>): number {
  // `stopObstacle` then lets no other node stop.
  if (problems.some(isUnfitBuild)) return 0;
  const workingIn = workingDespite(problems);
  const spare = quorums.map((quorum) => spareConnected(quorum.members, workingIn(quorum), problems));
  return spare.length === 0 ? 0 : Math.max(0, Math.min(...spare));
}

export function mayFailText(found: Omit<Findings, 'backlogs'>): string {
  if (found.problems.some(({ kind }) => kind === 'noMajority'))
    return `writes fail${found.quorums.length > 1 ? ' in the groups' : ''} without a majority`;
  if (found.quorums.length === 0 && found.problems.some(({ kind }) => kind === 'waiting'))
    return 'writes fail without a cluster';
  if (found.problems.some(({ kind }) => kind === 'noLeader') && found.quorums.length === 0)
    return 'no node gives its status';
  const count = mayFail(found);
  return `${count === 0 ? 'no' : count} more ${count === 1 ? 'node' : 'nodes'} may fail`;
}

export interface StopObstacle {
  readonly reason: string;
  /** Whether only a change of members can end it. */
  readonly isPermanent: boolean;
}

/**
 * Undefined if every group in which the node votes commits without it. The node's own state does not matter: one that
 * seems down may only be cut off from the caller. But a node must not stop while it depends on its old connections.
 */
export function stopObstacle({ quorums, problems }: Findings, node: string): StopObstacle | undefined {
  const files = problems.find((problem) => problem.kind === 'files' && problem.subject === node);
  if (files !== undefined) return { reason: `it would not start again (${files.text})`, isPermanent: false };
  // Such a node still votes. But a rollout that went on would replace all builds that can serve.
  const unfit = problems.filter(isUnfitBuild);
  if (unfit[0] !== undefined && unfit.every(({ subject }) => subject !== node))
    return { reason: `the build of another node cannot serve (${unfit[0].text})`, isPermanent: false };
  const workingIn = workingDespite(problems);
  const obstacles = quorums.flatMap((quorum): StopObstacle[] => {
    const { group, members, isConfirmed } = quorum;
    const working = workingIn(quorum);
    const works = (member: QuorumMember): boolean => working.includes(member);
    const own = members.filter(({ id }) => id === node);
    const others = members.filter(({ id }) => id !== node);
    const votes = own.some(({ role }) => role !== 'learner');
    const remaining = others.filter(works);
    if (!votes || spareConnected(members, remaining, problems) >= 0) {
      const failures = problems.filter(({ kind }) => kind === 'certificate');
      if (remaining.some((other) => separatedPair([...own.filter(works), other], failures) !== undefined))
        return [{ reason: 'its new connections fail on a certificate, so it may not rejoin', isPermanent: false }];
      const reason = `the members of group ${group} are changing`;
      return isConfirmed || own.length === 0 ? [] : [{ reason, isPermanent: false }];
    }
    if (spareVoters(members, ({ id }) => id !== node) < 0) {
      const reason = `group ${group} has fewer than 3 voters, so it is unavailable while one is stopped`;
      return [{ reason, isPermanent: members.every(({ role }) => role === 'voter') }];
    }
    const missing = others.filter((member) => member.role !== 'learner' && !works(member)).map(({ id }) => id);
    const pair = separatedPair(remaining, problems);
    if (pair !== undefined) missing.push(`a connection between ${pair.map(({ id }) => id).join(' and ')}`);
    const reason = members.some(({ follows }) => follows)
      ? `group ${group} would have no majority, because it cannot count on ${missing.join(', ')}`
      : `group ${group} has no leader with a majority`;
    return [{ reason, isPermanent: false }];
  });
  return obstacles.find(({ isPermanent }) => isPermanent) ?? obstacles[0];
}
