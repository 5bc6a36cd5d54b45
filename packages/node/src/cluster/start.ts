// The I/O around `planStart`: gather facts, plan, act.
import { AbortedError, systemClock, waitFor } from '@lolraft/raft-core';
import {
  bootstrapConfiguration,
  type Membership,
  mustCheckArchive,
  planStart,
  type StartFacts,
  type StartPlan,
  type StoreClass,
} from '@lolraft/raft-core/internal';
import type { BootstrapCheck } from '../archive/bootstrap-check.js';
import type { Log } from '../log/log.js';
import type { ClusterRule } from './membership.js';
import { probePeers } from './search.js';
import { type WaitOptions, waitForCluster } from './wait.js';

/** Milliseconds between two plans of a node that cannot listen while it waits. */
const PLAN_INTERVAL = 1_000;

export interface StartOptions extends Omit<WaitOptions, 'transport'> {
  readonly store: StoreClass;
  /** The result of `ClusterRule.resolve`. */
  readonly configured: Membership | undefined;
  readonly archive: BootstrapCheck | undefined;
  /** Undefined if the node has only one transport, which the host needs. */
  readonly transport: WaitOptions['transport'] | undefined;
}

type FinalPlan = Extract<StartPlan, { readonly membership: Membership }> & Pick<WaitOptions, 'restore'>;

/**
 * Follows the start plan until the host can start.
 * @throws {AbortedError} once `signal` fires.
 * @throws {RaftError} if the plan refuses the start.
 */
export async function followStartPlan(rule: ClusterRule, options: StartOptions, log: Log): Promise<FinalPlan> {
  const { store, configured, archive, transport, ...wait } = options;
  const { id, signal } = wait;
  const { name, members, clusterId } = rule;
  // The host checks the members only if it bootstraps with them.
  if (configured === undefined) bootstrapConfiguration(members);
  let { restore } = wait;
  let facts: StartFacts = {
    id,
    store,
    members,
    clusterId,
    configured,
    hasBackup: restore !== undefined,
    archive: archive && 'unknown',
  };
  const check = mustCheckArchive(facts) ? archive : undefined;
  if (check?.restoreIfEmpty === true && configured?.initial === 'existing')
    log.warn(
      {},
      'this node is set to join an existing cluster, so it restores no backup. ' +
        'If all members are empty, remove its cluster id or join',
    );
  let refusal: string | undefined;
  for (;;) {
    const plan = planStart(facts);
    if (plan.type === 'refuse') throw plan.error;
    if ('membership' in plan) {
      // Only the options have the name of a cluster that comes from the store or from a wait.
      const { membership } = plan;
      const cluster = membership === configured ? membership.cluster : { name, ...membership.cluster };
      return { type: plan.type, membership: { ...membership, cluster }, restore };
    }
    if (plan.type === 'gather' && plan.fact === 'peers') {
      const addresses = members.filter((member) => member.id !== id).map(({ address }) => address);
      const peers = await probePeers({ ...wait, addresses });
      facts = { ...facts, peerHasCluster: peers.some(({ hasBootstrapped }) => hasBootstrapped) };
    } else if (plan.type === 'gather') {
      refusal = await check?.refusal();
      if (refusal !== undefined) log.error({}, refusal);
      facts = { ...facts, archive: refusal === undefined ? 'nothing' : 'backup' };
    } else if (transport === undefined) {
      await waitFor(systemClock(), PLAN_INTERVAL, signal);
      if (signal.aborted) throw new AbortedError('not_applied', signal.reason);
      facts = { ...facts, peerHasCluster: undefined };
    } else {
      const cause = { reason: plan.reason, refusal, check };
      const end = await waitForCluster(rule, { ...wait, transport }, cause, log);
      if (end === 'unreadable') facts = { ...facts, peerHasCluster: true };
      else {
        const { restore: sent, ...found } = end;
        restore = sent ?? restore;
        facts = { ...facts, found, hasBackup: restore !== undefined };
      }
    }
  }
}
