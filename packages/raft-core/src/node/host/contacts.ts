import type { Member } from '../../model/configuration.js';
import type { GroupId, NodeId } from '../../model/ids.js';
import { hostOfReplica } from '../../model/replica-ids.js';

/**
 * The peers that a host must connect to, over all its groups. The cost of updating one group does not depend on the
 * number of groups.
 */
export class Contacts {
  readonly #ownId: NodeId;
  readonly #groups = new Map<GroupId, readonly Member[]>();
  /** For each node, the number of groups that list it at each address. The most recently set address comes last. */
  readonly #addressCounts = new Map<NodeId, Map<string, number>>();

  constructor(ownId: NodeId) {
    this.#ownId = ownId;
  }

  /** Replaces the group's contacts. */
  set(group: GroupId, members: readonly Member[]): void {
    const before = this.#groups.get(group) ?? [];
    for (const { id, address } of members) this.#count(hostOfReplica(id), address, 1);
    for (const { id, address } of before) this.#count(hostOfReplica(id), address, -1);
    if (members.length === 0) this.#groups.delete(group);
    else this.#groups.set(group, members);
  }

  #count(id: NodeId, address: string, change: 1 | -1): void {
    if (id === this.#ownId) return;
    const counts = this.#addressCounts.get(id) ?? new Map<string, number>();
    this.#addressCounts.set(id, counts);
    const groups = (counts.get(address) ?? 0) + change;
    if (change > 0 || groups === 0) counts.delete(address);
    if (groups > 0) counts.set(address, groups);
    if (counts.size === 0) this.#addressCounts.delete(id);
  }

  /** If groups disagree on an address, the most recent one wins: the other groups have not seen the move yet. */
  get peers(): Map<NodeId, string> {
    const peers = new Map<NodeId, string>();
    for (const [id, counts] of this.#addressCounts) for (const address of counts.keys()) peers.set(id, address);
    return peers;
  }
}
