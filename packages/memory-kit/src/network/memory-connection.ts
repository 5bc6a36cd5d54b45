import type { Clock, LocalIdentity, PeerEnvelope, PeerIdentity } from '@lolraft/raft-core';
import type { Connection, Endpoint } from './exchange.js';
import { MemoryLink } from './memory-link.js';

/** The identity that a handshake would send. The cluster is omitted, because connected nodes share it. */
function toPeerIdentity({ cluster: _, ...identity }: LocalIdentity): PeerIdentity {
  return identity.history === undefined ? identity : { ...identity, history: [...identity.history] };
}

/** A connection between two nodes, with a link in each direction. Both are notified when it opens and closes. */
export class MemoryConnection implements Connection {
  readonly #sides: readonly [Endpoint, Endpoint];
  readonly #links: ReadonlyMap<Endpoint, MemoryLink>;

  /** `a` has dialled `b`. */
  constructor(clock: Clock, a: Endpoint, b: Endpoint) {
    this.#sides = [a, b];
    const link = (from: Endpoint, to: Endpoint): MemoryLink => {
      const identity = toPeerIdentity(from.identity);
      return new MemoryLink(clock, from.limits, (envelopes) => to.handlers.onMessages(identity, envelopes));
    };
    this.#links = new Map([
      [a, link(a, b)],
      [b, link(b, a)],
    ]);
    a.joined(toPeerIdentity(b.identity), this);
    b.joined(toPeerIdentity(a.identity), this);
  }

  get dialler(): Endpoint {
    return this.#sides[0];
  }

  get isIdle(): boolean {
    return [...this.#links.values()].every((link) => link.isIdle);
  }

  other(side: Endpoint): Endpoint {
    const [a, b] = this.#sides;
    return side === a ? b : a;
  }

  send(from: Endpoint, envelopes: readonly PeerEnvelope[]): number {
    return this.#links.get(from)?.send(envelopes) ?? envelopes.length;
  }

  close(reason: string): void {
    for (const link of this.#links.values()) link.close();
    const [a, b] = this.#sides;
    a.parted(toPeerIdentity(b.identity), reason);
    b.parted(toPeerIdentity(a.identity), reason);
  }
}
