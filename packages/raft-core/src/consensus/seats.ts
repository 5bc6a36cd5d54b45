import type { NodeId, StoreId } from '../model/ids.js';
import { bindsAnother, bindsStore, type Seat } from '../model/seat.js';
import type { Progress } from './progress.js';
import type { ConsensusState } from './state.js';

/** How this node's log knows a store. */
export function seatOf(s: Readonly<ConsensusState>, id: NodeId, store: StoreId): Seat {
  if (bindsStore(s.configurations.at(s.commitIndex).configuration, id, store)) return 'taken';
  return bindsStore(s.configuration, id, store) ? 'offered' : 'none';
}

/** How it knows the own store. */
export function ownSeat(s: ConsensusState): Seat {
  return s.seated ? 'taken' : seatOf(s, s.identity.node, s.identity.store);
}

/** How it knows the store of whoever is connected as `id`; undefined where nobody is. */
export function peerSeat(s: ConsensusState, id: NodeId): Seat | undefined {
  const store = s.peerStores.get(id);
  return store === undefined ? undefined : seatOf(s, id, store);
}

/** As `peerSeat`, for a leader, which asks at every message. */
export function seatFor(s: ConsensusState, id: NodeId, p: Progress): Seat | undefined {
  const store = s.peerStores.get(id);
  if (store === undefined) return p.seatedStore === undefined && p.leaving === undefined ? undefined : 'taken';
  if (store === p.seatedStore) return 'taken';
  // A leaving member has had a seat that this log does not know any more. Another store under its id has not.
  if (p.leaving !== undefined) return store === p.leaving.member.store ? 'taken' : 'none';
  const seat = seatOf(s, id, store);
  if (seat === 'taken') p.seatedStore = store;
  return seat;
}

/** Whether a committed configuration gives the seat of `id` to another store than the one that speaks. */
export function isImpostor(s: ConsensusState, id: NodeId, store: StoreId): boolean {
  return bindsAnother(s.configurations.at(s.commitIndex).configuration, id, store);
}

/** Looks whether the own store has its seat by now: what follows from that outlives every restart. */
export function takeSeat(s: ConsensusState): void {
  if (s.seated || seatOf(s, s.identity.node, s.identity.store) !== 'taken') return;
  s.seated = true;
  s.writeNotes();
}
