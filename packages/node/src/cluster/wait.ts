// The wait of a node without a cluster.
import { checkedTransport, fetchPeer } from '@lolraft/raft-client/client/internal';
import { refusalRemedy, withAdvice } from '@lolraft/raft-client/internal';
import {
  AbortedError,
  IdentityMismatchError,
  type Initialized,
  type InitOptions,
  UnavailableError,
  waitForInit,
} from '@lolraft/raft-core';
import type { WaitReason } from '@lolraft/raft-core/internal';
import type { BootstrapCheck } from '../archive/bootstrap-check.js';
import { type Log, notice } from '../log/log.js';
import type { ClusterRule } from './membership.js';

export interface WaitOptions extends Omit<InitOptions, 'members' | 'hooks'> {
  readonly group: string;
  readonly signal: AbortSignal;
}

interface WaitCause {
  readonly reason: WaitReason;
  /** With the reason `backup`: what the archive has, and what to do. */
  readonly refusal: string | undefined;
  /** Defined if the archive must be checked before an empty cluster is created. */
  readonly check: BootstrapCheck | undefined;
}

/**
 * Listens until the node has a cluster, from `raftctl init` or from another member.
 * @returns `unreadable` if a member runs a cluster, but does not let this node read which. That ends only the wait of
 * an automatic bootstrap, whose options name the cluster.
 * @throws {AbortedError} once `signal` fires.
 */
export async function waitForCluster(
  rule: ClusterRule,
  options: WaitOptions,
  cause: WaitCause,
  log: Log,
): Promise<Initialized | 'unreadable'> {
  const { id, group, signal } = options;
  const { name, members, clusterId } = rule;
  const { reason, check } = cause;
  const logged = new Set<string>();
  const ended = new AbortController();
  let result: Initialized | 'unreadable' | undefined;
  const clients = checkedTransport(options.clients, options.credential, async (connection, call, address) => {
    if (rule.refusalOf === undefined) return undefined;
    try {
      const peer = await fetchPeer(connection, address, group, call);
      const refusal = rule.refusalOf(peer);
      // `waitForInit` finds only nodes that run the group. With a backup, only those show whether a join is safe.
      if (refusal === undefined && !peer.runsGroup && peer.hasBootstrapped && options.restore === undefined) {
        result = { cluster: { id: peer.clusterId }, initial: 'existing', members };
        ended.abort();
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
  // With `restoreIfEmpty`, one member does what an operator would, so that two restores never compete.
  const [initializer] = check?.restoreIfEmpty === true ? members.map((member) => member.id).sort() : [];
  const handover = initializer && `if all members are empty, ${initializer} looks for a backup`;
  const found = await waitForInit({
    ...options,
    name,
    members,
    clusterId,
    clients,
    onConflict: ({ code, message }) => log.error({ code }, withAdvice(message)),
    onRefused: (peer, why, refusal) =>
      log.warn(
        { peer, why: `${why}: ${refusalRemedy(refusal, id, peer).advice}` },
        'cannot ask a member for its cluster',
      ),
    onWaiting: () => notice(log, {}, waitingText(rule, id, reason, initializer)),
    hooks: check && {
      async checkEmpty() {
        const refusal = await check.refusal();
        if (refusal !== undefined) throw new IdentityMismatchError(refusal);
      },
      onListening: (node) => void (id === initializer && check.initialize(node)),
      onUnreadableMember() {
        if (reason !== 'backup') return;
        result ??= 'unreadable';
        ended.abort();
      },
      whyWaiting: () => cause.refusal ?? check.whyNotInitialized ?? handover,
    },
    signal: AbortSignal.any([signal, ended.signal]),
  }).catch((error: unknown) => {
    if (result === undefined || !(error instanceof AbortedError)) throw error;
    return result;
  });
  if (signal.aborted) throw new AbortedError('not_applied', signal.reason);
  return found;
}

function waitingText({ members }: ClusterRule, id: string, reason: WaitReason, initializer?: string): string {
  if (reason === 'backup') return 'this node waits for a member, or a restore';
  const finding = 'no member has a cluster yet, or none responds';
  if (initializer !== undefined) return `${finding}. If all are empty, ${initializer} looks for a backup`;
  const endpoint = (members.find((member) => member.id === id) ?? members[0])?.address;
  return (
    `${finding}. If this node has lost its data, read docs/runbooks/damaged-directory.md, or backup-and-restore.md ` +
    `if all have. Only for a new cluster, run once: raftctl init --endpoints ${endpoint}`
  );
}
