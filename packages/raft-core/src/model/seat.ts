import { findMember, memberIn, type Configuration } from './configuration.js';
import type { NodeId, StoreId } from './ids.js';

/**
 * Whether a node's log binds a node id to a particular store (rule 19). Each id has one such binding, its seat.
 * - `none`: the id is not a member, is unbound, or is bound to another store.
 * - `offered`: the binding is in the log, but may be rolled back.
 * - `taken`: the binding is committed, so every later leader has it.
 */
export type Seat = 'none' | 'offered' | 'taken';

/** Whether the configuration binds `id` to `store`, in any of its halves. */
export function bindsStore(configuration: Configuration, id: NodeId, store: StoreId): boolean {
  const { voters, outgoing, learners } = configuration;
  return [voters, outgoing, learners].some((list) => memberIn(list, id)?.store === store);
}

/** Whether the configuration binds `id`, and not to `store`. */
export function bindsAnother(configuration: Configuration, id: NodeId, store: StoreId): boolean {
  return findMember(configuration, id)?.store !== undefined && !bindsStore(configuration, id, store);
}
