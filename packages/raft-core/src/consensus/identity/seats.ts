import type { NodeId, StoreId } from '../../model/ids.js';
import { bindsAnother, bindsStore, type Seat } from '../../model/seat.js';
import type { Progress } from '../replication/progress.js';
import type { ConsensusState } from '../state.js';

/** The seat of a store, according to this node's log. */
export function seatOf(s: Readonly<ConsensusState>, id: NodeId, store: StoreId): Seat {
  if (bindsStore(s.configurations.at(s.commitIndex).configuration, id, store)) return 'taken';
  return bindsStore(s.configuration, id, store) ? 'offered' : 'none';
}

/** The seat of this node's store. */
export function ownSeat(s: ConsensusState): Seat {
  return s.seated ? 'taken' : seatOf(s, s.identity.node, s.identity.store);
}

/** The seat of the store connected as `id`, or `undefined` if none is connected. */
export function peerSeat(s: ConsensusState, id: NodeId): Seat | undefined {
  const store = s.peerStores.get(id);
  return store === undefined ? undefined : seatOf(s, id, store);
}

/** Like `peerSeat`, but cached, because a leader needs it for every message. */
export function seatFor(s: ConsensusState, id: NodeId, p: Progress): Seat | undefined {
  const store = s.peerStores.get(id);
  if (store === undefined) return p.seatedStore === undefined && p.leaving === undefined ? undefined : 'taken';
  if (store === p.seatedStore) return 'taken';
  // A leaving member keeps its seat, although the configuration omits it. Another store under its id has none.
  if (p.leaving !== undefined) return store === p.leaving.member.store ? 'taken' : 'none';
  const seat = seatOf(s, id, store);
  if (seat === 'taken') p.seatedStore = store;
  return seat;
}

/** Whether a committed configuration binds `id` to a store other than `store`. */
export function isImpostor(s: ConsensusState, id: NodeId, store: StoreId): boolean {
  return bindsAnother(s.configurations.at(s.commitIndex).configuration, id, store);
}

/** Persists `seated` once a committed configuration binds this node's store. */
export function takeSeat(s: ConsensusState): void {
  if (s.seated || seatOf(s, s.identity.node, s.identity.store) !== 'taken') return;
  s.seated = true;
  s.writeNotes();
}
