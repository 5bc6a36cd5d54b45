import type { Member } from '../model/configuration.js';
import type { GroupId, NodeId } from '../model/ids.js';
import { hostOfReplica } from '../model/replica-ids.js';

/**
 * Whom a host is to be connected with, for the sake of all its groups. A change of one group costs nothing for the others, however
 * many there are.
 */
export class Contacts {
  readonly #own: NodeId;
  readonly #groups = new Map<GroupId, readonly Member[]>();
  /** Of each node how many groups have it at an address: the one that was told last is the last. */
  readonly #places = new Map<NodeId, Map<string, number>>();

  constructor(own: NodeId) {
    this.#own = own;
  }

  /** Replaces what the group said before. */
  set(group: GroupId, members: readonly Member[]): void {
    const before = this.#groups.get(group) ?? [];
    for (const { id, address } of members) this.#count(hostOfReplica(id), address, 1);
    for (const { id, address } of before) this.#count(hostOfReplica(id), address, -1);
    if (members.length === 0) this.#groups.delete(group);
    else this.#groups.set(group, members);
  }

  #count(id: NodeId, address: string, change: 1 | -1): void {
    if (id === this.#own) return;
    const places = this.#places.get(id) ?? new Map<string, number>();
    this.#places.set(id, places);
    const groups = (places.get(address) ?? 0) + change;
    if (change > 0 || groups === 0) places.delete(address);
    if (groups > 0) places.set(address, groups);
    if (places.size === 0) this.#places.delete(id);
  }

  /** Where groups differ, the newest word counts: the others have not heard yet that the node has moved. */
  get peers(): Map<NodeId, string> {
    const peers = new Map<NodeId, string>();
    for (const [id, places] of this.#places) for (const address of places.keys()) peers.set(id, address);
    return peers;
  }
}
