import type { Member } from '../model/configuration.js';
import type { NodeId } from '../model/ids.js';
import { hostOfReplica, isNumbered } from '../model/replica-ids.js';

/**
 * The replicas with a number above 0 that one group deals with. A connection is between hosts, and consensus knows only
 * member ids: so it has to be told of a connection once for each of these, beside the plain id of the host.
 */
export class NumberedPeers {
  /** Members, and the last removed one of each host, which may have to be told of its removal. */
  #expected: readonly NodeId[] = [];
  /** The ids that consensus takes for connected. */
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
