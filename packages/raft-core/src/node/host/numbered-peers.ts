import type { Member } from '../../model/configuration.js';
import type { NodeId } from '../../model/ids.js';
import { hostOfReplica, isNumbered } from '../../model/replica-ids.js';

/**
 * A group's peers with a replica number above 0. Connections are between hosts, but consensus knows only member ids.
 * So it must be notified of a connection once for each of these replicas, as well as for the host's plain id.
 */
export class NumberedPeers {
  /** The members, and the last removed replica of each host, which may need to be notified of its removal. */
  #expected: readonly NodeId[] = [];
  /** The ids that consensus considers connected. */
  readonly #connected = new Set<NodeId>();
  #hasChanged = false;

  /** @param removed Oldest first. */
  expect(members: readonly Member[], removed: readonly NodeId[]): void {
    const lastRemoved = new Map(removed.map((id) => [hostOfReplica(id), id]));
    this.#expected = [...members.map(({ id }) => id), ...lastRemoved.values()].filter(isNumbered);
    this.#hasChanged = true;
  }

  /** The expected ids, once after each change. */
  takeChanged(): readonly NodeId[] | undefined {
    if (!this.#hasChanged) return undefined;
    this.#hasChanged = false;
    return this.#expected;
  }

  isConnected(id: NodeId): boolean {
    return this.#connected.has(id);
  }

  connect(id: NodeId): void {
    this.#connected.add(id);
  }

  connectedOn(host: NodeId): NodeId[] {
    return [...this.#connected].filter((id) => hostOfReplica(id) === host);
  }

  /** Returns the ids on the host, which all count as connected from now on. */
  hostUp(host: NodeId): NodeId[] {
    for (const id of this.#expected) if (hostOfReplica(id) === host) this.#connected.add(id);
    return this.connectedOn(host);
  }

  /** Returns the ids on the host that were connected. */
  hostDown(host: NodeId): NodeId[] {
    const ids = this.connectedOn(host);
    for (const id of ids) this.#connected.delete(id);
    return ids;
  }
}
