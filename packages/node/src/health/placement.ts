import type { NodeStatus } from '@lolraft/raft-core';
import { type CheckResult, isPassed } from './check.js';

/** For a host whose groups change while it runs, such as one of a sharded service. All methods must be quick. */
export interface Placement {
  /** The groups in which this host should have a working voter. Undefined while that is not known. */
  groups(): readonly string[] | undefined;
  /** Whether the group is known to have too few working voters, though their hosts may be connected. */
  hasLostMajority(group: string): boolean;
  /** Why the host is no part of the service, as after its removal. Such a host is not ready. */
  problem?(): string | undefined;
}

/** A group that runs on the host. */
export interface CheckedGroup {
  readonly status: NodeStatus;
  /** Checks of the replica itself. */
  readonly own: readonly CheckResult[];
  /** Checks that no replica passes while its group has no majority. */
  readonly shared: readonly CheckResult[];
}

/**
 * The checks of all groups of a host with a placement. A replica that is missing makes the host unready. One that
 * arrives or leaves does not, and neither does a group that has lost its majority on other hosts.
 */
export function placementResults(placement: Placement, running: ReadonlyMap<string, CheckedGroup>): CheckResult[] {
  const placed = placement.groups();
  const required = new Set(placed);
  // If no group works here, this host may be the one that is cut off.
  const isAnyWorking = [...running].some(([id, { own, shared }]) => required.has(id) && isPassed([...own, ...shared]));
  const unknown = placed === undefined ? 'the node does not know yet which groups it has' : undefined;
  const results: CheckResult[] = [{ name: 'placement', problem: placement.problem?.() ?? unknown }];
  for (const id of required)
    results.push({ name: `group/${id}/voter`, problem: voterProblem(running.get(id)?.status) });
  for (const [id, { status, own, shared }] of running)
    if (!required.has(id)) results.push(...asWarnings([...own, ...shared], 'the replica is being added or removed'));
    else if (isAnyWorking && !isPassed(shared) && (!reachesMajority(status) || placement.hasLostMajority(id)))
      results.push(...own, ...asWarnings(shared, 'the group has lost its majority'));
    else results.push(...own, ...shared);
  return results;
}

function voterProblem(status: NodeStatus | undefined): string | undefined {
  if (status === undefined) return 'the node lacks its replica';
  const role = status.membership.members.find(({ id }) => id === status.id)?.role;
  return role === undefined || role === 'learner' ? 'the replica has no vote yet' : undefined;
}

function reachesMajority({ peers }: NodeStatus): boolean {
  const voters = peers.filter(({ role }) => role === 'voter');
  return 2 * (voters.filter(({ connected }) => connected).length + 1) > voters.length + 1;
}

function asWarnings(results: readonly CheckResult[], reason: string): CheckResult[] {
  return results.map(({ name, problem }) => ({ name, problem: problem && `${problem}; ${reason}`, isNote: true }));
}
