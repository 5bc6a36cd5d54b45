// The wait of a node without a cluster.
import { checkedTransport, fetchPeer } from '@lolraft/raft-client/client/internal';
import { refusalRemedy, withAdvice } from '@lolraft/raft-client/internal';
import {
  AbortedError,
  type Initialized,
  type InitOptions,
  PermissionDeniedError,
  UnauthenticatedError,
  UnavailableError,
  waitForInit,
} from '@lolraft/raft-core';
import { hasReason, refusalOfPeer } from '@lolraft/raft-core/internal';
import type { ArchiveFinding, BootstrapCheck } from '../archive/bootstrap-check.js';
import { type Log, notice } from '../log/log.js';
import type { ClusterRule } from './membership.js';
import { restoreOwn } from './own-restore.js';

const WITHOUT_TLS =
  '. Without TLS, this is normal: the node joins a member that dials it, or for a new cluster waits for "raftctl init"';

export interface WaitOptions extends Omit<InitOptions, 'members' | 'hooks'> {
  readonly group: string;
  readonly signal: AbortSignal;
}

interface WaitCause {
  /** What keeps an automatic bootstrap from beginning. Undefined if the bootstrap is manual. */
  readonly finding: Exclude<ArchiveFinding, { readonly type: 'nothing' }> | undefined;
  /** Defined if the archive must be checked before an empty cluster is created. */
  readonly check: BootstrapCheck | undefined;
  /** Whether the members restore the backup of their options without `raftctl init`. */
  readonly restoresOwn: boolean;
}

/**
 * Listens until the node has a cluster, from `raftctl init` or from another member.
 * @returns Undefined if the node has waited for an unreadable archive, and can read that now.
 * @throws {AbortedError} once `signal` fires.
 */
export async function waitForCluster(
  rule: ClusterRule,
  options: WaitOptions,
  cause: WaitCause,
  log: Log,
): Promise<Initialized | undefined> {
  const { id, group, signal } = options;
  const { name, members, clusterId } = rule;
  const { finding, check, restoresOwn } = cause;
  const logged = new Set<string>();
  const ended = new AbortController();
  let result: Initialized | undefined;
  let hasEnded = false;
  let failure: { readonly error: unknown } | undefined;
  const endWait = (): void => ended.abort();
  const join = (cluster: string): void => {
    result ??= { cluster: { id: cluster }, initial: 'existing', members };
    endWait();
  };
  const clients = checkedTransport(options.clients, options.credential, async (connection, call, address) => {
    try {
      const peer = await fetchPeer(connection, address, group, call);
      const refusal = refusalOfPeer(rule, peer);
      // `waitForInit` finds only nodes that run the group. With a backup, only those show whether a join is safe.
      if (refusal === undefined && !peer.runsGroup && peer.hasBootstrapped && options.restore === undefined)
        join(peer.clusterId);
      const line = `${address} ${refusal}`;
      if (refusal !== undefined && !logged.has(line)) log.error({}, line);
      logged.add(line);
      return refusal;
    } catch (error) {
      // The peer waits too. It closes its connections when it gets a cluster.
      if (error instanceof UnavailableError) return undefined;
      // The call that follows may have the token of `raftctl init`. If not, it is denied too.
      if (error instanceof UnauthenticatedError || error instanceof PermissionDeniedError) return undefined;
      throw error;
    }
  });
  // One member does what an operator would, so that two restores never compete.
  const [initializer] = check?.restoreIfEmpty === true || restoresOwn ? members.map((member) => member.id).sort() : [];
  const handover = initializer && `if all members are empty, ${initializer} looks for a backup`;
  const text = waitingText(rule, initializer, options.restore !== undefined);
  let backup = finding?.why;
  /** Says what a manual bootstrap waits for. A plain `raftctl init` is no advice if the archive would refuse it. */
  const announce = async (): Promise<void> => {
    const seen = initializer === undefined ? await check?.read() : undefined;
    // A sole member that restores its backup waits for nobody.
    if (hasEnded || (restoresOwn && members.length === 1)) return;
    if (seen?.type === 'backup') backup = seen.why;
    if (seen === undefined || seen.type === 'nothing') notice(log, {}, text);
    else log.warn({}, seen.type === 'backup' ? seen.why : `${text}. But ${seen.why}`);
  };
  const found = await waitForInit({
    ...options,
    name,
    members,
    clusterId,
    clients,
    onConflict: ({ code, message }) => log.error({ code }, withAdvice(message)),
    onRefused: (peer, why, refusal) =>
      log.warn(
        {
          peer,
          why: `${why}: ${refusalRemedy(refusal, id, peer).advice}${hasReason(refusal, 'ACCESS_DENIED') ? WITHOUT_TLS : ''}`,
        },
        'cannot ask a member for its cluster',
      ),
    // `read` rejects only if the node stops, which ends the wait too.
    onWaiting: () => void (finding === undefined && announce().catch(endWait)),
    onListening(node) {
      if (!restoresOwn || id !== initializer) return;
      restoreOwn(node, log).catch((error: unknown) => {
        failure = { error };
        endWait();
      });
    },
    hooks: check && {
      checkEmpty: (request) => check.checkEmpty(request),
      onListening(node) {
        if (id === initializer) void check.initialize(node);
        // `untilReadable` rejects only if the node stops, which ends the wait too.
        if (finding?.type === 'unreadable') void check.untilReadable(node.signal).then(endWait, endWait);
      },
      whyWaiting: () => backup ?? check.whyNotInitialized ?? handover,
    },
    signal: AbortSignal.any([signal, ended.signal]),
  })
    .catch((error: unknown) => {
      if (!ended.signal.aborted || !(error instanceof AbortedError)) throw error;
      return result;
    })
    .finally(() => (hasEnded = true));
  if (signal.aborted) throw new AbortedError('not_applied', signal.reason);
  if (found === undefined && failure !== undefined) throw failure.error;
  return found;
}

function waitingText({ id, members }: ClusterRule, initializer: string | undefined, hasBackup: boolean): string {
  const finding = 'this node waits for its cluster: no member has one yet, or none responds';
  if (initializer !== undefined && hasBackup)
    return `${finding}. Once all members run with the same backup, ${initializer} restores it`;
  if (initializer !== undefined) return `${finding}. If all are empty, ${initializer} looks for a backup`;
  const endpoint = (members.find((member) => member.id === id) ?? members[0])?.address;
  if (hasBackup) return `${finding}. To restore its backup, run once: raftctl init --endpoints ${endpoint}`;
  return (
    `${finding}. If this node has lost its data, read docs/runbooks/damaged-directory.md, or backup-and-restore.md ` +
    `if all have. Only for a new cluster, run once: raftctl init --endpoints ${endpoint}`
  );
}
