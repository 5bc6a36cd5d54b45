import { type Configuration, findMember } from '../../model/configuration.js';
import { InvalidArgumentError, RemovedError } from '../../model/errors.js';
import type { NodeId, StoreId } from '../../model/ids.js';
import { generationOf, removalOf } from '../../model/removals.js';
import { isNumbered } from '../../model/replica-ids.js';
import { ownSeat } from '../identity/seats.js';
import type { ConsensusState, Leadership } from '../state.js';

/** The generation of the committed removal of this id or store. Undefined if there is none. */
function removedGeneration(s: ConsensusState, id: NodeId, store: StoreId): number | undefined {
  const { index, removed, configuration } = s.configurations.at(s.commitIndex);
  const isRemoved = removed.has(id) || removalOf(configuration, id)?.store === store;
  return index <= s.commitIndex && isRemoved ? generationOf(configuration, id, store) : undefined;
}

/** @returns Whether the peer was removed, and is notified. */
export function notifyIfRemoved(s: ConsensusState, peer: NodeId, store: StoreId): boolean {
  const generation = removedGeneration(s, peer, store);
  if (generation === undefined) return false;
  const isNamed = removalOf(s.configurations.at(s.commitIndex).configuration, peer)?.store === store;
  s.send(peer, {
    type: 'memberRemoved',
    term: s.term,
    ...(generation > 0 && { generation }),
    ...(isNamed && { store }),
  });
  return true;
}

/** Whether the current configuration has removed this store, whether or not its id has returned. */
export function isRemovedStore(s: ConsensusState, id: NodeId, store: StoreId | undefined): boolean {
  return store !== undefined && removalOf(s.configuration, id)?.store === store;
}

/** @throws {InvalidArgumentError} if an id is to return while it is connected with its removed store. */
export function checkReturns(s: ConsensusState, goal: Configuration): void {
  for (const id of s.configurations.current.removed)
    if (findMember(goal, id) !== undefined && isRemovedStore(s, id, s.peerStores.get(id)))
      throw new InvalidArgumentError(
        `${id} was removed, and runs with its old data directory: give it an empty one. ` +
          'If it has other groups there, keep the directory, and use joinGroup or addReplica instead',
      );
}

/**
 * Notifies a returning member that missed its removal. Returns true if the sender is such a member. Its message must
 * then be ignored, so that its term cannot disrupt the cluster.
 */
export function rejectIfRemoved(s: ConsensusState, l: Leadership, from: NodeId, store: StoreId): boolean {
  const p = l.peers.get(from);
  // A member that is still replicated to learns of its removal from the log.
  if (p !== undefined && (p.leaving !== undefined || !isRemovedStore(s, from, store))) return false;
  if (!notifyIfRemoved(s, from, store)) return false;
  l.told.add(from);
  return true;
}

/**
 * Notifies removed members that connected before this node became leader. A learner, for one, sends nothing
 * unprompted.
 */
export function notifyRemovedPeers(s: ConsensusState, l: Leadership): void {
  for (const [peer, store] of s.peerStores) if (!l.told.has(peer)) rejectIfRemoved(s, l, peer, store);
}

/** Stops this node once its removal is committed. A leader transfers leadership first. */
export function stopIfRemoved(s: ConsensusState): void {
  if (s.stopped || s.leadership !== undefined) return;
  const generation = removedGeneration(s, s.identity.node, s.identity.store);
  if (generation !== undefined) onMemberRemoved(s, generation);
}

/**
 * Whether a removal of this node's id means this store. A new store waits to be added, then replays the removal of its
 * predecessor, and may be notified of it by a node that lags.
 */
function isOwnRemoval(s: ConsensusState, generation: number): boolean {
  const { node, store } = s.identity;
  const wasMember = ownSeat(s) !== 'none' || isRemovedStore(s, node, store) || isNumbered(node);
  return wasMember && generation >= generationOf(s.configuration, node, store);
}

/**
 * Applies the committed entries before stopping, unless a snapshot is due to replace the app's state: they might then
 * never be applied.
 * @param generation `Infinity` if a later era has left this node behind.
 */
export function onMemberRemoved(s: ConsensusState, generation: number, store?: string): void {
  if (store !== s.identity.store && !isOwnRemoval(s, generation)) return;
  const replacing = s.needsSnapshot || s.fetching !== undefined || s.installing !== undefined;
  s.stop(new RemovedError(s.identity.node, generation === Infinity), replacing ? s.appliedIndex : s.commitIndex);
}
