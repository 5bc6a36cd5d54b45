// The I/O around `planStart`: gather facts, plan, act.
import { AbortedError, type StoredState, systemClock } from '@lolraft/raft-core';
import {
  bootstrapConfiguration,
  checkNotRevoked,
  classifyStore,
  derivedId,
  type Membership,
  mustCheckArchive,
  planStart,
  readResourceHeader,
  type StartFacts,
  type StartPlan,
  waitFor,
} from '@lolraft/raft-core/internal';
import type { ArchiveFinding, BootstrapCheck } from '../archive/bootstrap-check.js';
import type { Log } from '../log/log.js';
import type { ClusterRule } from './membership.js';
import { soleRecord } from './own-restore.js';
import { findCluster, probePeers } from './search.js';
import { readStoredName, writeStoredName } from './stored-name.js';
import { type WaitOptions, waitForCluster } from './wait.js';

/** Milliseconds between two plans of a node that cannot listen while it waits. */
const PLAN_INTERVAL = 1_000;

export interface StartOptions extends Omit<WaitOptions, 'transport'> {
  readonly stored: StoredState;
  readonly archive: BootstrapCheck | undefined;
  /** Creates the transport for a wait. Undefined if the node has only one transport, which the host needs. */
  readonly transport: WaitOptions['transport'] | undefined;
}

export type FinalPlan = Extract<StartPlan, { readonly membership: Membership }> & Pick<WaitOptions, 'restore'>;

/**
 * Follows the start plan until the host can start.
 * @throws {AbortedError} once `signal` fires.
 * @throws {RaftError} if the plan refuses the start.
 */
export async function followStartPlan(rule: ClusterRule, options: StartOptions, log: Log): Promise<FinalPlan> {
  const { stored, archive, transport, ...wait } = options;
  const { id, signal } = wait;
  const { name, members, folder } = rule;
  // The host checks the members only if it bootstraps with them.
  if (rule.bootstrap === 'manual') bootstrapConfiguration(members);
  const addresses = rule.join ?? members.filter((member) => member.id !== id).map(({ address }) => address);
  const search = { ...wait, addresses };
  let { restore } = wait;
  let facts: StartFacts = {
    rule,
    store: classifyStore(stored),
    storeText: rule.storeText,
    ...(folder !== undefined && (await readStoredName(folder))),
    found: rule.fixed?.(stored.store),
    hasBackup: restore !== undefined,
    archive: archive && 'unknown',
  };
  const renumber = wait.spool?.renumber;
  const isFirstStart = facts.store.kind === 'empty' && !facts.store.hasJoinedShards && facts.found === undefined;
  const restoresOwn = rule.bootstrap === 'auto' && isFirstStart && restore !== undefined && renumber !== undefined;
  if (restoresOwn) {
    bootstrapConfiguration(members);
    facts = { ...facts, rule: { ...rule, bootstrap: 'manual' } };
  }
  if (restoresOwn && restore !== undefined && transport === undefined && members.length === 1) {
    restore = await renumber(restore);
    facts = { ...facts, found: soleRecord(rule, stored.store) };
  }
  let hasWaited = false;
  const check = mustCheckArchive(facts) ? archive : undefined;
  if (check?.restoreIfEmpty === true && rule.bootstrap === 'never')
    log.warn(
      {},
      'this node is set to join an existing cluster, so it restores no backup. ' +
        'If all members are empty, remove its cluster id or join',
    );
  let finding: ArchiveFinding | undefined;
  for (;;) {
    const plan = planStart(facts);
    if (plan.type === 'refuse') throw plan.error;
    if ('membership' in plan) {
      const certificateDate = wait.certificateDate?.();
      // The request that ends a wait has checked all members.
      if (plan.type === 'restore' && !hasWaited && restore !== undefined && certificateDate !== undefined)
        checkNotRevoked([{ id, certificateDate }], await readResourceHeader(restore()));
      await recordName(rule, facts, plan.type);
      // Only the options have the name of a cluster that comes from the store or from a member.
      const cluster = { ...(name !== undefined && { name }), ...plan.membership.cluster };
      return { type: plan.type, membership: { ...plan.membership, cluster }, restore };
    }
    if (plan.type === 'gather' && plan.fact === 'peers') {
      const peers = await probePeers(search);
      if (peers.length === 0 && rule.join !== undefined)
        log.info({ cluster: stored.identity?.cluster }, 'no member responds yet; using the stored cluster id');
      facts = { ...facts, peers };
    } else if (plan.type === 'gather' && plan.fact === 'firstPeer')
      facts = { ...facts, peers: [await findCluster(search, rule.joinTimeout, log)] };
    else if (plan.type === 'gather') {
      const former = finding?.type;
      finding = await check?.read();
      if (finding !== undefined && finding.type !== 'nothing' && finding.type !== former) log.warn({}, finding.why);
      facts = { ...facts, archive: finding?.type };
    } else {
      const cause = { finding: finding?.type === 'nothing' ? undefined : finding, check, restoresOwn };
      hasWaited = true;
      const end = transport && (await waitForCluster(rule, { ...wait, transport }, cause, log));
      if (transport === undefined) await waitFor(systemClock(), PLAN_INTERVAL, signal);
      if (signal.aborted) throw new AbortedError('not_applied', signal.reason);
      if (end === undefined)
        facts = { ...facts, peers: undefined, archive: facts.archive === 'unreadable' ? 'unknown' : facts.archive };
      else {
        const { restore: sent, ...found } = end;
        // The member that has created the cluster may have read another point of the archive, and only that counts.
        const isReplaced = wait.restoreName !== undefined && found.initial === 'existing';
        restore = isReplaced ? undefined : (sent ?? restore);
        facts = { ...facts, found, hasBackup: restore !== undefined };
      }
    }
  }
}

/** Records the cluster's name. A folder with data gets it only if its id proves it: options may be another app's. */
async function recordName(
  rule: ClusterRule,
  { store, storedName }: StartFacts,
  type: FinalPlan['type'],
): Promise<void> {
  const { name, token, folder } = rule;
  if (name === undefined || folder === undefined) return;
  const isProved = storedName === undefined && store.identity?.cluster === derivedId(rule);
  if (type !== 'open' || isProved) await writeStoredName(folder, name, token);
}
