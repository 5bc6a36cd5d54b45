import { bindStore, findMember, isJoint, type Configuration } from '../../model/configuration.js';
import type { NodeId, StoreId } from '../../model/ids.js';
import { StoreRefusedError } from '../../model/errors.js';
import type { StoreRefused } from '../../model/messages.js';
import type { Notes } from '../../model/notes.js';
import { because, errorWithReason, withReason } from '../../model/reason.js';
import { hasRecord } from './bootstrap.js';
import { isRemovedStore } from '../membership/removal.js';
import { ownSeat, seatOf } from './seats.js';
import type { ConsensusState, Leadership } from '../state.js';

/**
 * Rule 19: the replicated configuration binds each node id to one data directory. The first leader that reaches a node
 * binds it. After that, another store under that id, such as a wiped disk, neither votes nor counts until a membership
 * change renews the member. A store that was removed or is in `lost` is not bound again.
 */
export function withKnownStores(
  s: ConsensusState,
  l: Leadership,
  configuration: Configuration,
  lost: ReadonlyMap<NodeId, StoreId> | undefined,
): Configuration {
  let bound = configuration;
  // This function runs after every input while a member is unbound, so iterate the lists without merging them.
  for (const list of [configuration.voters, configuration.outgoing, configuration.learners])
    for (const { id, store } of list) {
      // Bind a peer only after it has responded as a follower. A peer with a seat in another cluster never does so.
      const known =
        id === s.identity.node
          ? s.identity.store
          : l.peers.get(id)?.answered === true
            ? s.peerStores.get(id)
            : undefined;
      if (store !== undefined || known === undefined || isRemovedStore(s, id, known)) continue;
      if (lost?.get(id) !== known) bound = bindStore(bound, id, known);
    }
  return bound;
}

/** Whether the current configuration binds `from` to a different store. */
export function isForeignStore(s: ConsensusState, from: NodeId, store: StoreId): boolean {
  const bound = findMember(s.configuration, from)?.store;
  return bound !== undefined && bound !== store;
}

/**
 * Notifies a peer that its id is bound to another store, if the leader's configuration is committed.
 * @returns Whether the peer was notified.
 */
export function refuseStore(s: ConsensusState, l: Leadership, peer: NodeId): boolean {
  const { index, configuration } = s.configurations.current;
  // A member that is being renewed still has its old store in the outgoing half.
  if (s.commitIndex < l.termStart || index > s.commitIndex || isJoint(configuration)) return false;
  // After a late message from a lost store, the refusal would reach the store that has replaced it.
  const connected = s.peerStores.get(peer);
  if (connected !== undefined && connected === findMember(configuration, peer)?.store) return false;
  s.send(peer, { type: 'storeRefused', term: s.term, index });
  return true;
}

/** Progress describes one store. Resets it if the peer now has a different store, as after a renewal. */
export function trackPeerStore(s: ConsensusState, l: Leadership, peer: NodeId, store: StoreId): void {
  const p = l.peers.get(peer);
  if (p === undefined || p.store === store) return;
  if (p.store !== undefined) l.peers.set(peer, p.forStore(store, s.log.lastIndex + 1, s.now));
  else p.store = store;
}

/** Notifies a peer that its store was rolled back to an earlier start. Any node can detect this, not only a leader. */
export function refuseOutdated(s: ConsensusState, peer: NodeId): void {
  // Message terms begin at 1, and in term 0 there is no data to lose.
  if (s.term > 0) s.send(peer, { type: 'storeRefused', term: s.term, outdated: true });
}

/**
 * Reports that two nodes see each other's directory as an old copy. Neither knows which side has the originals, so
 * neither stops: a copy must not stop an original.
 */
export function reportMutualRefusal(s: ConsensusState, peer: NodeId): void {
  const why = withReason(
    "it and this node take each other's data directory for an old copy: remove nothing",
    'CLUSTER_CONFLICT',
  );
  s.emit({ type: 'peerFault', peer, why });
}

/** A peer has rejected this store. If the peer is trusted, stops the group with recovery instructions. */
export function onStoreRefused(
  s: ConsensusState,
  from: NodeId,
  store: StoreId,
  { term, outdated, index = Infinity }: StoreRefused,
): void {
  if (outdated !== true && term < s.term) return;
  // The same leader has sent a later configuration since, which may be the renewal. If not, it repeats its refusal.
  if (s.log.lastTerm === term && s.configurations.current.index > index) return;
  // A copy from before the cluster grew does not know the nodes that have seen its later starts.
  const isUnknown = findMember(s.configuration, from) === undefined && !s.configurations.current.removed.has(from);
  const isNewerMember = outdated === true && isUnknown;
  if (s.seated && seatOf(s, from, store) !== 'taken' && !isNewerMember) {
    // The sender may belong to another cluster with the same node ids.
    s.emit({ type: 'peerFault', peer: from, why: 'refuses this data directory, which does not know its own' });
    return;
  }
  if (outdated === true) {
    stopPermanently(s, undefined);
    return;
  }
  const { node, store: own, autoRenew } = s.identity;
  // A store that never had a seat has promised nothing, so it can wait for one.
  if (autoRenew === true && ownSeat(s) === 'none') {
    s.emit({ type: 'renewalNeeded', leader: from });
    return;
  }
  const why =
    `the cluster knows another data directory under the id ${node} (this one is ${own}): ` +
    'a lost or wiped directory comes back only by a membership change that replaces it';
  // An empty node first persists that it must not bootstrap.
  if (hasRecord(s)) s.stop(storeRefusedError(s, why), s.appliedIndex);
  else s.stopWhenDurable(storeRefusedError(s, why));
}

/** Stops the group, also at every later start, until an administrator trusts the store again. */
export function stopPermanently(s: ConsensusState, refusal: Notes['refusal']): void {
  if (s.isOldCopy) return;
  s.isOldCopy = true;
  s.refusal = refusal;
  s.writeNotes();
  s.stopWhenDurable(refusalOf(s));
}

/** The error of a permanently stopped group. */
export function refusalOf(s: ConsensusState): StoreRefusedError {
  const { node, store } = s.identity;
  const trust = 'stop every other process of this node, mark its directory as trusted, and start it again';
  if (s.refusal === 'secondCluster')
    return errorWithReason(
      StoreRefusedError,
      `${node} has bootstrapped a second cluster, or its data directory was replaced while it was down: an older ` +
        'cluster knows another directory under this id. The older one lacks the writes of a second cluster. ' +
        'Remove no directory. Only to keep a second cluster: ' +
        `stop the older one, ${trust}`,
      'SECOND_CLUSTER',
    );
  if (s.refusal === 'copy')
    return because(
      'RUNNING_COPY',
      new StoreRefusedError(
        withReason(
          `this data directory (${store}) is a copy: ` +
            `another process of ${node} was running with the original. To try out ` +
            `a copy, recover it into a cluster of its own. To move ${node}, move the original. ` +
            `Only if the original has not run since this copy was made: ${trust}`,
          'RUNNING_COPY',
        ),
        true,
      ),
    );
  return storeRefusedError(
    s,
    `this data directory (${store}) is an old copy, or was run twice: other nodes have met a later start of it, and ` +
      `what it acknowledged since is missing. If this is the original, and the copy has acknowledged nothing: ${trust}`,
    true,
  );
}

function storeRefusedError({ identity: { node } }: ConsensusState, why: string, isOldCopy = false): StoreRefusedError {
  const text =
    `${why}. If other nodes have lost their directories too, remove nothing. Otherwise stop ${node}, renew it by a ` +
    'membership change, and meanwhile let it join with an empty directory';
  const reason = isOldCopy ? 'OLD_COPY' : 'LOST_DIRECTORY';
  return because(reason, new StoreRefusedError(withReason(text, reason, node), isOldCopy), { node });
}
