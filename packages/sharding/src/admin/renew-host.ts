import { type Clock, DeadlineExceededError, InvalidArgumentError, RaftError } from '@lolraft/raft-core';
import { forEachLimited, hostOfReplica, onAbort, waitFor } from '@lolraft/raft-core/internal';
import { isRemoteFailure } from '@lolraft/raft-client/internal';
import { policyOf } from '../reconcile/scheduler.js';
import { reconcileGroup, type ReconcilerClients } from '../reconcile/reconcile-group.js';
import type { ServiceView } from '../survey/service-view.js';

/** Milliseconds between two surveys. */
const INTERVAL = 250;
/** The maximum number of groups that an error names. */
const MAX_SHOWN = 5;
/** Groups without a majority may be electing a leader. After this many milliseconds they count as lost. */
const UNAVAILABLE_AFTER = 15_000;

export interface RenewalDeps extends ReconcilerClients {
  readonly view: () => Promise<ServiceView>;
  readonly clock: Clock;
  /** Milliseconds for the entire renewal. */
  readonly timeout: number;
  readonly signal: AbortSignal | undefined;
}

/** See `ShardAdmin.renew`. It takes the same steps as the reconciling loop, so both may run concurrently. */
export async function renewHost(host: string, deps: RenewalDeps): Promise<boolean> {
  const { clock, timeout, signal } = deps;
  const start = clock.now();
  const end = new AbortController();
  const abort = (): void => end.abort();
  const timer = clock.setTimer(timeout, abort);
  const stopListening = onAbort(signal, abort);
  /** Why the last attempt for each group has failed. */
  const failures = new Map<string, string>();
  const attempt = async (id: string, step: (signal: AbortSignal) => Promise<unknown>): Promise<void> => {
    try {
      // Each step gets a signal of its own, because Node.js warns of more than ten listeners on one.
      await step(AbortSignal.any([end.signal]));
      failures.delete(id);
    } catch (error) {
      if (!isRemoteFailure(error)) throw error;
      // An abort is not a failure of the group.
      if (!end.signal.aborted) failures.set(id, error.message);
    }
  };
  try {
    for (let round = 0, repairableAt = start; ; round++) {
      signal?.throwIfAborted();
      const view = await deps.view();
      if (!Object.hasOwn(view.map.hosts, host)) throw new InvalidArgumentError(`there is no host ${host}`);
      const groups = groupsToRenew(view, host);
      if (groups.length === 0) return round > 0;
      if (end.signal.aborted)
        throw new DeadlineExceededError(
          'unknown',
          `not finished after ${timeout / 1_000} s: ${describe(view, host, groups, failures)}`,
        );
      const repairable = groups.filter((id) => view.isAvailable(id) && !hasStoppedWithData(view, id, host));
      if (repairable.length > 0) repairableAt = clock.now();
      else if (clock.now() - repairableAt >= UNAVAILABLE_AFTER)
        throw new RaftError('UNAVAILABLE', describe(view, host, groups, failures));
      const { maxChanges } = policyOf(view.map);
      const isOwn = (each: string): boolean => each === host;
      if (view.host(host) !== undefined)
        await forEachLimited(
          repairable,
          maxChanges,
          async (id) => end.signal.aborted || attempt(id, (ended) => reconcileGroup(view, id, deps, isOwn, ended)),
        );
      // Unbind only in the first round: later, a host that is down may already have its new directory.
      else if (round === 0)
        await forEachLimited(
          repairable,
          Infinity,
          async (id) => end.signal.aborted || attempt(id, (ended) => unbind(view, id, host, deps, ended)),
        );
      await waitFor(clock, INTERVAL, end.signal);
    }
  } finally {
    timer.cancel();
    stopListening();
  }
}

function groupsToRenew(view: ServiceView, host: string): string[] {
  return Object.keys(view.map.groups).filter((id) => renewalProblem(view, id, host) !== undefined);
}

/** Why the host lacks a working replica of a group that it is to have; undefined if it does not. */
function renewalProblem(view: ServiceView, id: string, host: string): string | undefined {
  const { hosts = [], wanted = hosts } = view.map.groups[id] ?? {};
  const loading = view.replica(id, host)?.isLoading === true ? 'it is loading a snapshot' : undefined;
  if (view.learners(id).includes(host)) return view.learnerProblem(id, host) ?? loading;
  if (!hosts.includes(host) || !wanted.includes(host)) return undefined;
  return view.replicaProblem(id, host) ?? (view.isChanging(id) ? 'it has no vote yet' : loading);
}

function hasStoppedWithData(view: ServiceView, group: string, host: string): boolean {
  const replica = view.replica(group, host);
  return replica?.failure !== undefined && replica.lastIndex > 0;
}

/**
 * Unbinds a member from the data directory that the caller has declared lost. The member loses its vote now, and
 * regains it with a new directory.
 */
async function unbind(
  view: ServiceView,
  id: string,
  host: string,
  deps: RenewalDeps,
  signal: AbortSignal,
): Promise<void> {
  const { members = [], index } = view.leader(id)?.leadership?.membership ?? {};
  const member = members.find((each) => hostOfReplica(each.id) === host);
  if (member?.store === undefined || index === undefined) return;
  const call = { expected: index, timeout: deps.timeout, signal };
  await deps.groups.call(id, view.map, (client) => client.changeMembership([{ type: 'renew', id: member.id }], call));
}

function describe(
  view: ServiceView,
  host: string,
  groups: readonly string[],
  failures: ReadonlyMap<string, string>,
): string {
  const reasons = groups.slice(0, MAX_SHOWN).map((id) => {
    const leaderProblem = view.leader(id)?.stateProblem;
    if (leaderProblem !== undefined) return `the leader of ${id} serves nothing: ${leaderProblem}`;
    if (!view.isAvailable(id)) return `${id} has no majority (docs/runbooks/losing-a-majority.md)`;
    const failure = failures.has(id) ? `, and the last attempt failed: ${failures.get(id) ?? ''}` : '';
    return `${id}: ${renewalProblem(view, id, host) ?? ''}${failure}`;
  });
  const advice = view.host(host) === undefined ? ` Start ${host} with an empty data directory.` : '';
  return `${host} lacks a working replica of ${groups.length} groups (${reasons.join('; ')}).${advice}`;
}
