import { refusalRemedy, withAdvice } from '@lolraft/raft-client/internal';
import {
  AbortedError,
  type ClusterOption,
  DEFAULT_GROUP,
  IdentityMismatchError,
  systemClock,
  waitFor,
  type Initialized,
  type InitOptions,
  type MemberOption,
  type RaftHost,
  type StoredState,
  UnavailableError,
  waitForInit,
} from '@lolraft/raft-core';
import { type InitHooks, isBootstrapRecord } from '@lolraft/raft-core/internal';
import { type Log, notice } from '../log/log.js';
import { checkedTransport, fetchPeer, type Peer } from '@lolraft/raft-client/client/internal';
import type { BootstrapCheck } from '../archive/bootstrap-check.js';
import { probePeers } from './search.js';

/** Milliseconds between two searches for a running member, by a node that cannot listen meanwhile. */
const PROBE_INTERVAL = 1_000;

/** The cluster that a node starts in. */
export interface Membership {
  readonly cluster: ClusterOption;
  readonly initial: 'new' | 'existing';
  readonly members: readonly MemberOption[];
}

/** How a node finds its cluster. `start` and `serve` derive the id of a new one differently. */
export interface ClusterRule {
  readonly name: string;
  /** The initial members; empty for a node that only has `join`. */
  readonly members: readonly MemberOption[];
  /** The addresses of some members, without their ids. */
  readonly join?: readonly string[] | undefined;
  /** The id that a manual bootstrap must give the cluster. */
  readonly clusterId?: string | undefined;
  /** @returns Undefined if the manual bootstrap decides. @throws {RaftError} that says which option to change. */
  resolve(stored: StoredState, signal: AbortSignal): Promise<Membership | undefined>;
  /** Why a waiting node must not join the cluster of this peer. */
  refusalOf?(peer: Peer): string | undefined;
}

export interface WaitOptions extends Omit<InitOptions, 'members' | 'transport' | 'hooks'> {
  readonly group: string;
  readonly signal: AbortSignal;
  /** Undefined if the node has only one transport, which the host needs. */
  readonly transport: InitOptions['transport'] | undefined;
}

type Found = Membership & Pick<Initialized, 'restore'>;

/**
 * Waits for the cluster if the bootstrap is manual, or if an automatic one would ignore a backup.
 * @param configured The result of `ClusterRule.resolve`.
 * @param archive Undefined unless the node is empty, has an archive, and has no backup to restore.
 * @throws {AbortedError} once `signal` fires.
 */
export async function findMembership(
  rule: ClusterRule,
  configured: Membership | undefined,
  archive: BootstrapCheck | undefined,
  options: WaitOptions,
  log: Log,
): Promise<Found> {
  const { id, signal, transport } = options;
  const [first] = rule.members.map((member) => member.id).sort();
  const hooks: InitHooks | undefined = archive && {
    async checkEmpty() {
      const refusal = await archive.refusal();
      if (refusal !== undefined) throw new IdentityMismatchError(refusal);
    },
    onListening: (node) => void (archive.restoreIfEmpty && id === first && archive.initialize(node)),
  };
  const wait = { ...options, hooks, transport: transport as InitOptions['transport'] };
  if (configured === undefined) {
    const text = `no member has a cluster yet, or none responds. If all are empty, ${first} looks for a backup`;
    return await waitForCluster(rule, wait, log, { text: archive?.restoreIfEmpty === true ? text : undefined });
  }
  if (archive?.restoreIfEmpty === true && configured.initial !== 'new')
    log.warn(
      {},
      'this node is set to join an existing cluster, so it restores no backup. ' +
        'If all members are empty, remove its cluster id or join',
    );
  if (archive === undefined || configured.initial !== 'new') return configured;
  const addresses = rule.members.filter((member) => member.id !== id).map(({ address }) => address);
  const exists = async (): Promise<boolean> =>
    (await probePeers({ ...options, addresses })).some(({ hasBootstrapped }) => hasBootstrapped);
  const refusal = (await exists()) ? undefined : await archive.refusal();
  if (refusal === undefined) return configured;
  log.error({}, refusal);
  if (transport !== undefined)
    return await waitForCluster(rule, wait, log, { text: 'this node waits for a member, or a restore', configured });
  while (!(await exists())) {
    await waitFor(systemClock(), PROBE_INTERVAL, signal);
    if (signal.aborted) throw new AbortedError('not_applied', signal.reason);
  }
  return configured;
}

/** Listens until the node has a cluster: from `raftctl init`, another member, or its storage. */
async function waitForCluster(
  rule: ClusterRule,
  options: Omit<InitOptions, 'members'> & { readonly group: string; readonly signal: AbortSignal },
  log: Log,
  { text, configured }: { readonly text: string | undefined; readonly configured?: Membership },
): Promise<Found> {
  const { id, group, signal } = options;
  const { name, members, clusterId } = rule;
  const logged = new Set<string>();
  const joined = new AbortController();
  let existing: Found | undefined;
  const clients = checkedTransport(options.clients, options.credential, async (connection, call, address) => {
    if (rule.refusalOf === undefined) return undefined;
    try {
      const peer = await fetchPeer(connection, address, group, call);
      const refusal = rule.refusalOf(peer);
      // `waitForInit` finds only nodes that run the group. With a backup, only those show whether a join is safe.
      if (refusal === undefined && !peer.runsGroup && peer.hasBootstrapped && options.restore === undefined) {
        existing = { cluster: { id: peer.clusterId }, initial: 'existing', members };
        joined.abort();
      }
      const line = `${address} ${refusal}`;
      if (refusal !== undefined && !logged.has(line)) log.error({}, line);
      logged.add(line);
      return refusal;
    } catch (error) {
      // The peer waits too. It closes its connections when it gets a cluster.
      if (error instanceof UnavailableError) return undefined;
      throw error;
    }
  });
  const endpoint = (members.find((member) => member.id === id) ?? members[0])?.address;
  const waiting =
    'no member has a cluster yet, or none responds. If this node has lost its data, read ' +
    'docs/runbooks/damaged-directory.md, or backup-and-restore.md if all have. ' +
    `Only for a new cluster, run once: raftctl init --endpoints ${endpoint}`;
  const found = await waitForInit({
    ...options,
    name,
    members,
    clusterId,
    clients,
    onConflict: ({ code, message }) => log.error({ code }, withAdvice(message)),
    onRefused: (peer, reason, refusal) =>
      log.warn(
        { peer, why: `${reason}: ${refusalRemedy(refusal, id, peer).advice}` },
        'cannot ask a member for its cluster',
      ),
    onWaiting: () => notice(log, {}, text ?? waiting),
    hooks: options.hooks && {
      ...options.hooks,
      // The automatic bootstrap needs no right to read the other members.
      onUnreadableMember() {
        existing ??= configured;
        if (existing !== undefined) joined.abort();
      },
    },
    signal: AbortSignal.any([signal, joined.signal]),
  }).catch((error: unknown) => {
    if (existing === undefined || !(error instanceof AbortedError)) throw error;
    return existing;
  });
  if (signal.aborted) throw new AbortedError('not_applied', signal.reason);
  return { ...found, cluster: { name, ...found.cluster } };
}

/** Logs the command that adds this node, for each group that it is waiting to join. */
export function logWaiting(
  host: RaftHost,
  { members }: Membership,
  { join }: ClusterRule,
  autoRenew: boolean,
  log: Log,
): void {
  // The record names this node, so it need not be added.
  if (isBootstrapRecord(members)) return;
  const others = join ?? members.filter(({ id }) => id !== host.id).map(({ address }) => address);
  for (const { id: member, group, membership } of host.status()) {
    if (membership.members.length > 0) continue;
    const groupFlag = group === DEFAULT_GROUP ? '' : ` --group ${group}`;
    const command = `raftctl add ${member} ${host.address}${groupFlag} --endpoints ${others.join()}`;
    const renewal = autoRenew ? 'the leader renews it in a few seconds' : `raftctl renew ${member}${groupFlag}`;
    const hint = `for a dead member, use raftctl replace; if this node is a member that lost its disk: ${renewal}`;
    notice(log, { group, hint }, `waits to be added to the cluster: ${command}`);
  }
}
