// The plan of a start: whether a node opens its store, joins a cluster, creates or restores one, waits, or refuses.
//
// 1. Only an empty store begins a cluster, with or without a backup. Any other is opened as it is, and the host
//    continues a bootstrap that an earlier start has begun.
// 2. If the options name no cluster, as with the manual bootstrap, the node begins none by itself. It gets one from its
//    store, or waits for `init` or for a member that has one.
// 3. A node with an archive creates an empty cluster only after it has looked there, and found no backup of its own
//    cluster. During a wait, the request `Init` makes that check.
// 4. A node whose store has a cluster and groups never waits, so a restart needs neither a peer nor the archive.
//
// `checkRules` asserts these for each plan. `create` and `restore` only permit a bootstrap: the consensus still makes
// none if a member shows that the cluster exists (rule 21).
import { IdentityMismatchError, invariant, type RaftError } from '../../model/errors.js';
import type { ClusterOption, MemberOption } from './bootstrap.js';
import type { StoreClass } from './store-class.js';

/** The cluster that a node starts in. */
export interface Membership {
  readonly cluster: ClusterOption;
  readonly initial: 'new' | 'existing';
  readonly members: readonly MemberOption[];
}

export interface StartFacts {
  readonly id: string;
  readonly store: StoreClass;
  /** The initial members in the options. */
  readonly members: readonly MemberOption[];
  /** The id that the options demand of a manual bootstrap. */
  readonly clusterId?: string | undefined;
  /** The cluster that the caller has derived from the options. Undefined if the manual bootstrap decides. */
  readonly configured?: Membership | undefined;
  /** The cluster with which a wait has ended. */
  readonly found?: Membership | undefined;
  /** Whether the node has a backup to restore, from its options or from a client. */
  readonly hasBackup: boolean;
  /** What the archive has of this cluster. Undefined if the node has no archive. */
  readonly archive?: 'unknown' | 'nothing' | 'backup' | undefined;
  /** Whether another member runs a cluster. Undefined until the members have been probed. */
  readonly peerHasCluster?: boolean | undefined;
}

/** `init`: the bootstrap is manual. `backup`: an automatic one would replace the backup in the archive. */
export type WaitReason = 'init' | 'backup';

export type StartPlan =
  | { readonly type: 'open' | 'join' | 'create' | 'restore'; readonly membership: Membership }
  | { readonly type: 'wait'; readonly reason: WaitReason }
  | { readonly type: 'refuse'; readonly error: RaftError }
  /** The plan depends on a fact that takes I/O. The caller adds it, and plans again. */
  | { readonly type: 'gather'; readonly fact: 'peers' | 'archive' };

export function planStart(facts: StartFacts): StartPlan {
  const plan = choosePlan(facts);
  checkRules(facts, plan);
  return plan;
}

/** Whether an empty cluster of this node could take the place of one in its archive. */
export function mustCheckArchive({ store, hasBackup, archive }: StartFacts): boolean {
  return store.kind === 'empty' && !hasBackup && archive !== undefined;
}

function choosePlan(facts: StartFacts): StartPlan {
  const { store, found, hasBackup, archive, peerHasCluster } = facts;
  const membership = found ?? facts.configured;
  if (membership === undefined) return planManualStart(facts);
  if (store.kind !== 'empty') return { type: 'open', membership };
  if (membership.initial === 'existing') return { type: 'join', membership };
  if (hasBackup) return { type: 'restore', membership };
  if (found !== undefined || archive === undefined) return { type: 'create', membership };
  // The members come first, so that a node which has lost its disk returns while the archive is down.
  if (peerHasCluster === undefined) return { type: 'gather', fact: 'peers' };
  if (peerHasCluster) return { type: 'join', membership };
  if (archive === 'unknown') return { type: 'gather', fact: 'archive' };
  return archive === 'backup' ? { type: 'wait', reason: 'backup' } : { type: 'create', membership };
}

function planManualStart({ id, store: { kind, identity }, members, clusterId }: StartFacts): StartPlan {
  if (kind === 'prepared') {
    const advice = 'delete it, and start the node again';
    const text = `the data directory of ${id} was made for an automatic bootstrap, and has no data: ${advice}`;
    return { type: 'refuse', error: new IdentityMismatchError(text) };
  }
  // The store of another node does not wait either: the host refuses it, and names both nodes.
  if (identity === undefined || (kind === 'empty' && identity.node === id)) return { type: 'wait', reason: 'init' };
  return { type: 'open', membership: { cluster: { id: clusterId ?? identity.cluster }, initial: 'existing', members } };
}

function checkRules(facts: StartFacts, { type }: StartPlan): void {
  const { store, configured, found, archive } = facts;
  const begins = type === 'create' || type === 'restore';
  invariant(!begins || store.kind === 'empty', 'only an empty store begins a cluster');
  invariant(!begins || (found ?? configured)?.initial === 'new', 'only the options or init begin a cluster');
  const isChecked = !mustCheckArchive(facts) || archive === 'nothing' || found !== undefined;
  invariant(type !== 'create' || isChecked, 'no empty cluster is created beside a backup');
  const isMember = store.hasGroups && store.identity !== undefined;
  invariant(!isMember || (type !== 'wait' && type !== 'gather'), 'a store with a cluster does not wait');
}
