// The plan of a start: whether a node opens its store, joins a cluster, creates or restores one, waits, or refuses.
//
// 1. Only an empty store begins a cluster, with or without a backup. Any other opens in the cluster that it names,
//    however that began, and the host continues a bootstrap that an earlier start has begun.
// 2. Only with the automatic bootstrap does a node begin a cluster by itself. With the manual one, it waits for `init`
//    or for a member that has a cluster.
// 3. A node with an archive creates an empty cluster only after it has read the archive, and found no backup of its own
//    cluster. During a wait, the request `Init` makes that check.
// 4. A node whose store has a cluster and groups never waits, so a restart needs neither a peer nor the archive.
//
// `checkRules` asserts these for each plan. `create` and `restore` only permit a bootstrap: the consensus makes none
// until every member has said that it is empty (rule 21).
import { IdentityMismatchError, InvalidArgumentError, invariant, type RaftError } from '../../model/errors.js';
import { type ClusterName, type ClusterOption, clusterIdOf, type MemberOption } from './bootstrap.js';
import type { StoreClass } from './store-class.js';

/** The cluster that a node starts in. */
export interface Membership {
  readonly cluster: ClusterOption;
  readonly initial: 'new' | 'existing';
  readonly members: readonly MemberOption[];
}

/** What the options of a node say about its cluster. */
export interface StartRule {
  readonly id: string;
  /** The initial members, or those at which an empty node looks for its cluster. Empty for a node that only joins. */
  readonly members: readonly MemberOption[];
  /** The addresses of some members, without their ids. */
  readonly join?: readonly string[] | undefined;
  /** How an empty node begins a cluster: by itself, only by `init`, or not at all. */
  readonly bootstrap: 'auto' | 'manual' | 'never';
  /** The name that stores and peers must have, if they have one. */
  readonly name?: string | undefined;
  /** The name and token that, with `members`, give the id of a cluster from the automatic bootstrap. */
  readonly derivedFrom?: ClusterName | undefined;
  /**
   * The ids that the automatic bootstrap may have given a cluster of this name with these initial members. Undefined if
   * the options do not have to repeat those of the bootstrap, as when they choose the manual one.
   */
  readonly idsOf?: ((initialMembers: readonly MemberOption[]) => readonly string[]) | undefined;
  /** The id that the cluster must have. */
  readonly clusterId?: string | undefined;
  /** The token by which the user tells clusters of one name apart. A peer's name then does not identify the cluster. */
  readonly token?: string | undefined;
  /** Whether the nodes of this cluster may state no name, as those that have only `join`. */
  readonly allowsUnnamedPeers?: boolean | undefined;
  /** Whether `members` may name any nodes of the cluster, so that a node which joins cannot derive the id. */
  readonly needsPeerToJoin?: boolean | undefined;
  /** Whether a store with data bootstraps the groups that it lacks. */
  readonly addsGroups?: boolean | undefined;
  /** Why `init` cannot reach this node, if it cannot. The text says what to change. */
  readonly whyNoInit?: string | undefined;
}

/** A node that has responded at the address of a member. */
interface PeerFacts {
  readonly address: string;
  readonly clusterId: string;
  readonly clusterName: string | undefined;
  /** False if the node only intends to bootstrap or join that cluster. */
  readonly hasBootstrapped: boolean;
}

export interface StartFacts {
  readonly rule: StartRule;
  readonly store: StoreClass;
  /** Names the store in messages. */
  readonly storeText?: string | undefined;
  /** The name of the cluster for which the store was made, if the store has recorded it. */
  readonly storedName?: string | undefined;
  /** The token that the store has recorded beside that name. */
  readonly storedToken?: string | undefined;
  /** The cluster with which a wait has ended. */
  readonly found?: Membership | undefined;
  /** Whether the node has a backup to restore, from its options or from a client. */
  readonly hasBackup: boolean;
  /** What the archive has of this cluster. Undefined if the node has no archive. */
  readonly archive?: 'unknown' | 'unreadable' | 'nothing' | 'backup' | undefined;
  /** The nodes that have responded. Undefined until the members have been probed. */
  readonly peers?: readonly PeerFacts[] | undefined;
}

/** `init`: the bootstrap is manual. `archive`: the archive has a backup, or may have one. */
export type WaitReason = 'init' | 'archive';

export type StartPlan =
  | { readonly type: 'open' | 'join' | 'create' | 'restore'; readonly membership: Membership }
  | { readonly type: 'wait'; readonly reason: WaitReason }
  | { readonly type: 'refuse'; readonly error: RaftError }
  /**
   * The plan depends on a fact that takes I/O. The caller adds it, and plans again. `peers` are those that respond now,
   * and `firstPeer` is the first that responds at all.
   */
  | { readonly type: 'gather'; readonly fact: 'peers' | 'firstPeer' | 'archive' };

export function planStart(facts: StartFacts): StartPlan {
  const plan = choosePlan(facts);
  checkRules(facts, plan);
  return plan;
}

/** Whether an empty cluster of this node could take the place of one in its archive. */
export function mustCheckArchive({ store, hasBackup, archive }: StartFacts): boolean {
  return store.kind === 'empty' && !hasBackup && archive !== undefined;
}

/** The id that the automatic bootstrap gives a cluster without a backup. */
export function derivedId({ derivedFrom, members }: StartRule): string | undefined {
  return derivedFrom && clusterIdOf(derivedFrom, members);
}

/** Why the name of a peer shows that it belongs to another cluster. The text continues the peer's address. */
export function refusalOfPeer(rule: StartRule, { clusterName, clusterId }: PeerFacts): string | undefined {
  const { name, allowsUnnamedPeers = false } = rule;
  if (name === undefined || clusterName === name || clusterId === derivedId(rule)) return undefined;
  if (clusterName === undefined && allowsUnnamedPeers) return undefined;
  const other = clusterName === undefined ? 'another service' : `the cluster "${clusterName}"`;
  return `runs ${other}, not "${name}": correct the members, or stop that node`;
}

function choosePlan(facts: StartFacts): StartPlan {
  const { rule, store, found } = facts;
  const { identity, kind, hasJoinedShards } = store;
  if (found !== undefined) return kind === 'empty' ? planFirstStart(facts, found) : { type: 'open', membership: found };
  if (identity !== undefined && identity.node !== rule.id)
    return refuse(facts, `belongs to node ${identity.node}, not to ${rule.id}: use its own id, or another directory`);
  if (identity !== undefined && (kind !== 'empty' || hasJoinedShards || rule.bootstrap === 'never'))
    return planRestart(facts, identity.cluster);
  if (rule.bootstrap === 'never') return planJoin(facts);
  if (rule.bootstrap === 'auto') return planAutomaticStart(facts);
  if (rule.whyNoInit === undefined) return { type: 'wait', reason: 'init' };
  return planByPeers(facts) ?? { type: 'refuse', error: new InvalidArgumentError(rule.whyNoInit) };
}

function planRestart(facts: StartFacts, cluster: string): StartPlan {
  const { rule, store, peers } = facts;
  const refusal = refusalOfStore(facts, cluster);
  if (refusal !== undefined) return refuse(facts, refusal);
  if (rule.join !== undefined) {
    // The members may all be starting, so only those that respond are compared with the store.
    if (peers === undefined) return { type: 'gather', fact: 'peers' };
    const [other] = peers;
    if (other !== undefined && peers.every(({ clusterId }) => clusterId !== cluster))
      return refuse(
        facts,
        `belongs to cluster ${cluster}, and ${other.address} to cluster ${other.clusterId}: name members of the ` +
          'former, or join with a new directory. Keep this one until you know which cluster has the data',
      );
  }
  const { derivedFrom, members } = rule;
  const isListed = members.some(({ id }) => id === rule.id);
  const isAutomatic = rule.bootstrap === 'auto' && isListed;
  if (isAutomatic && derivedFrom !== undefined && derivedId(rule) === cluster)
    return { type: 'open', membership: { cluster: derivedFrom, initial: 'new', members } };
  // An automatic restore stores its backup first. It may have ended before it has created its other groups.
  const isRestoring = isAutomatic && !store.hasBootstrapped && !store.hasJoinedShards;
  const createsGroups = store.kind === 'used' && (isRestoring || (rule.addsGroups === true && isListed));
  return { type: 'open', membership: { ...existing(rule, cluster), initial: createsGroups ? 'new' : 'existing' } };
}

/** Why the options contradict a store of `cluster`. */
function refusalOfStore(facts: StartFacts, cluster: string): string | undefined {
  const { rule, store, storedName, storedToken, hasBackup } = facts;
  const { name = storedName, clusterId = cluster, derivedFrom, bootstrap } = rule;
  if (storedName !== undefined && storedName !== name)
    return (
      `was made with another cluster name, ${JSON.stringify(storedName)}, and not with ${JSON.stringify(name)}: ` +
      'use that name, or another directory'
    );
  if (bootstrap === 'auto' && storedToken !== undefined && storedToken !== (rule.token ?? storedToken))
    return 'was made with another cluster token: use that token, or another directory';
  if (clusterId !== cluster)
    return (
      `belongs to cluster ${cluster}, not to ${clusterId}: correct the cluster id, or use another directory. After a ` +
      'recovery, the survivor needs the directory that the recovery has written, and each other node an empty one'
    );
  // Stored by 0.4.0 and earlier: without a recorded name, only the id shows for which name the store was made.
  if (
    storedName === undefined &&
    store.initialMembers &&
    rule.idsOf?.(store.initialMembers).includes(cluster) === false
  )
    return (
      `was made with another cluster name or token than ${JSON.stringify(name)} has: use those of its first start, ` +
      `or another directory. If it has this service's data and the token is lost, name the cluster by its id, ${cluster}`
    );
  const restart = 'It has no data: delete it, and start the node again';
  if (hasBackup && (store.kind === 'prepared' || (store.kind === 'recorded' && bootstrap === 'auto')))
    return `was made by a start without the backup, so the backup cannot be restored. ${restart}`;
  // Such a store would wait for the members of its first start, and not for those of the options.
  const isEdited = derivedFrom !== undefined && rule.clusterId === undefined && derivedId(rule) !== cluster;
  if (
    store.kind === 'prepared' &&
    isEdited &&
    listText(store.initialMembers ?? rule.members) !== listText(rule.members)
  )
    return `was made for a new cluster with other members. ${restart}`;
  return undefined;
}

function listText(members: readonly MemberOption[]): string {
  return JSON.stringify(members.map(({ id, address }) => [id, address]).sort());
}

function planJoin(facts: StartFacts): StartPlan {
  const { rule, peers } = facts;
  if (rule.clusterId !== undefined) return { type: 'join', membership: existing(rule, rule.clusterId) };
  const derived = rule.needsPeerToJoin === true ? undefined : derivedId(rule);
  if (peers === undefined) return { type: 'gather', fact: derived === undefined ? 'firstPeer' : 'peers' };
  if (derived !== undefined)
    return { type: 'join', membership: existing(rule, ownPeer(rule, peers)?.clusterId ?? derived) };
  const [peer] = peers;
  invariant(peer !== undefined, 'the search for the first peer has found one');
  return refuseNamed(rule, peers) ?? { type: 'join', membership: existing(rule, peer.clusterId) };
}

function planAutomaticStart(facts: StartFacts): StartPlan {
  const { rule, hasBackup, archive, peers = [] } = facts;
  invariant(rule.derivedFrom !== undefined, 'the automatic bootstrap derives the id of its cluster');
  const membership: Membership = { cluster: rule.derivedFrom, initial: 'new', members: rule.members };
  // The id of a restored cluster depends on the backup, so the handshake compares this node with its peers.
  if (hasBackup) return { type: 'restore', membership };
  // The members come first, so that a node which has lost its disk returns while the archive is down.
  const byPeers = planByPeers(facts);
  if (byPeers !== undefined) return byPeers;
  const other = peers.find(({ clusterId }) => clusterId !== derivedId(rule));
  if (other !== undefined) {
    const text = other.hasBootstrapped
      ? `${other.address} runs another cluster, so this node begins none. To add this node to that cluster, set join`
      : `${other.address} waits for a new cluster with another name, token, list of members or backup to restore. ` +
        'Give all members the same, spelled alike, and delete the directory of each one that you correct';
    return refuseNamed(rule, peers) ?? { type: 'refuse', error: new IdentityMismatchError(text) };
  }
  if (archive === 'unknown') return { type: 'gather', fact: 'archive' };
  return (archive ?? 'nothing') === 'nothing' ? { type: 'create', membership } : { type: 'wait', reason: 'archive' };
}

function planFirstStart({ hasBackup }: StartFacts, membership: Membership): StartPlan {
  if (membership.initial === 'existing') return { type: 'join', membership };
  return { type: hasBackup ? 'restore' : 'create', membership };
}

/** Joins the cluster of a member that has one. Undefined if no member that responds has the cluster of this node. */
function planByPeers({ rule, peers }: StartFacts): StartPlan | undefined {
  if (peers === undefined) return { type: 'gather', fact: 'peers' };
  const running = peers.filter(({ hasBootstrapped }) => hasBootstrapped);
  const peer = ownPeer(rule, running);
  return peer && { type: 'join', membership: existing(rule, peer.clusterId) };
}

/** A peer whose id or name shows that it is in the cluster of this node. */
function ownPeer(rule: StartRule, peers: readonly PeerFacts[]): PeerFacts | undefined {
  const { name, token } = rule;
  const named =
    token !== undefined || name === undefined ? undefined : peers.find(({ clusterName }) => clusterName === name);
  return peers.find(({ clusterId }) => clusterId === derivedId(rule)) ?? named;
}

function refuseNamed(rule: StartRule, peers: readonly PeerFacts[]): StartPlan | undefined {
  const [text] = peers.flatMap((peer) => {
    const refusal = refusalOfPeer(rule, peer);
    return refusal === undefined ? [] : `${peer.address} ${refusal}`;
  });
  return text === undefined ? undefined : { type: 'refuse', error: new IdentityMismatchError(text) };
}

function refuse({ storeText = 'the data directory' }: StartFacts, why: string): StartPlan {
  return { type: 'refuse', error: new IdentityMismatchError(`${storeText} ${why}`) };
}

function existing({ members }: StartRule, id: string): Membership {
  return { cluster: { id }, initial: 'existing', members };
}

function checkRules(facts: StartFacts, plan: StartPlan): void {
  const { rule, store, found, archive } = facts;
  const { type } = plan;
  const begins = type === 'create' || type === 'restore';
  invariant(!begins || store.kind === 'empty', 'only an empty store begins a cluster');
  const mayBegin = found === undefined ? rule.bootstrap === 'auto' : found.initial === 'new';
  invariant(!begins || mayBegin, 'only the automatic bootstrap or init begin a cluster');
  const isChecked = !mustCheckArchive(facts) || archive === 'nothing' || found !== undefined;
  invariant(type !== 'create' || isChecked, 'no empty cluster is created beside a backup');
  const waits = plan.type === 'wait' || (plan.type === 'gather' && plan.fact !== 'peers');
  invariant(!(store.hasGroups && store.identity !== undefined && waits), 'a store with a cluster does not wait');
}
