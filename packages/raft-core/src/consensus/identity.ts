import { bindStore, findMember, isJoint, type Configuration } from '../model/configuration.js';
import type { NodeId, StoreId } from '../model/ids.js';
import { StoreRefusedError } from '../model/errors.js';
import type { StoreRefused } from '../model/messages.js';
import { seatOf } from './seats.js';
import type { ConsensusState, Leadership } from './state.js';

/**
 * Rule 19: the replicated configuration binds each node id to the data directory that it stands for. The first leader
 * that meets a node binds it; from then on another store under that id, a wiped disk say, neither votes nor counts,
 * until a membership change renews it. A store in `lost` is not bound again.
 */
export function withKnownStores(
  s: ConsensusState,
  l: Leadership,
  configuration: Configuration,
  lost: ReadonlyMap<NodeId, StoreId> | undefined,
): Configuration {
  let bound = configuration;
  // While a member is not bound, this is asked after every input: so the lists as they are.
  for (const list of [configuration.voters, configuration.outgoing, configuration.learners])
    for (const { id, store } of list) {
      // A peer is bound once it has answered: one that has a seat elsewhere does not.
      const known =
        id === s.identity.node
          ? s.identity.store
          : l.peers.get(id)?.answered === true
            ? s.peerStores.get(id)
            : undefined;
      if (store === undefined && known !== undefined && lost?.get(id) !== known) bound = bindStore(bound, id, known);
    }
  return bound;
}

/**
 * The founding configuration with the stores of this node, of those that have voted for it, and of all others that it has met, none of which has a seat
 * elsewhere. Who has voted has to be in it, also if its connection is gone by now: it votes for none of a founded cluster that does not know it.
 */
export function withFounders(s: ConsensusState): Configuration {
  let bound = bindStore(s.configuration, s.identity.node, s.identity.store);
  for (const { id } of s.others()) {
    const store = s.voters.get(id) ?? (s.met.has(id) ? s.peerStores.get(id) : undefined);
    if (store !== undefined) bound = bindStore(bound, id, store);
  }
  return bound;
}

/** Whether the configuration in effect knows `from` by another store. */
export function isForeignStore(s: ConsensusState, from: NodeId, store: StoreId): boolean {
  const bound = findMember(s.configuration, from)?.store;
  return bound !== undefined && bound !== store;
}

/** Tells an impostor, as a leader whose configuration is committed, that its store is not the one that the cluster knows. */
export function refuseStore(s: ConsensusState, l: Leadership, peer: NodeId): void {
  const { index, configuration } = s.configurations.current;
  // A member that is renewed has its old store in the outgoing half still.
  if (s.commitIndex < l.termStart || index > s.commitIndex || isJoint(configuration)) return;
  s.send(peer, { type: 'storeRefused', term: s.term });
}

/** What was known of a follower is about one store: where another one speaks, a renewed member's, it is known afresh. */
export function followStore(s: ConsensusState, l: Leadership, peer: NodeId, store: StoreId): void {
  const p = l.peers.get(peer);
  if (p === undefined || p.store === store) return;
  if (p.store !== undefined) l.peers.set(peer, p.forStore(store, s.log.lastIndex + 1, s.now));
  else p.store = store;
}

/** Tells a peer that its store has gone back to an earlier start. Any node knows that, whether it leads or not. */
export function refuseOutdated(s: ConsensusState, peer: NodeId): void {
  // Terms of messages begin at 1; before that there is nothing to lose either.
  if (s.term > 0) s.send(peer, { type: 'storeRefused', term: s.term, outdated: true });
}

/** This store is not the one that the cluster trusts: the group stops here, and says what to do. */
export function onStoreRefused(
  s: ConsensusState,
  from: NodeId,
  store: StoreId,
  { term, outdated }: StoreRefused,
): void {
  if (outdated !== true && term < s.term) return;
  if (s.seated && seatOf(s, from, store) !== 'taken') {
    // Another cluster has nodes of these names too.
    s.emit({ type: 'peerFault', peer: from, why: 'refuses this data directory, which does not know its own' });
    return;
  }
  if (outdated === true) {
    if (s.isOldCopy) return;
    s.isOldCopy = true;
    // Durably first: started once more, it would pass for a new start of the original.
    s.endsAfter = { after: s.writeNotes(), error: oldCopy(s) };
    return;
  }
  const { node, store: own } = s.identity;
  s.stop(
    refused(
      s,
      `the cluster knows another data directory under the id ${node} (this one is ${own}): a lost or wiped directory comes back only by a membership change that replaces it`,
    ),
    s.appliedIndex,
  );
}

/** What a store is told that has gone back to an earlier start of itself. */
export function oldCopy(s: ConsensusState): StoreRefusedError {
  return refused(
    s,
    `this data directory (${s.identity.store}) is an old copy, or was run twice: other nodes have met a later start of it, and what it acknowledged since is missing`,
    true,
  );
}

function refused({ identity: { node } }: ConsensusState, why: string, isOldCopy = false): StoreRefusedError {
  return new StoreRefusedError(
    `${why}. If other nodes have lost their directories too, remove nothing, and read docs/runbooks/damaged-directory.md. ` +
      `Otherwise stop ${node} and run "raftctl replace ${node}". While that waits, start ${node} with an empty directory ` +
      `and --join (in an app, join: true). If the command has ended before, start ${node} and run it again ` +
      '(for a voter, with --voter)',
    isOldCopy,
  );
}
