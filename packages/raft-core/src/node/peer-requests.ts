import type { GroupId, NodeId } from '../model/ids.js';
import type { PeerRequest, PeerResponse } from '../model/messages.js';
import type { Clock, Timer } from '../ports/clock.js';
import type { PeerIdentity } from '../ports/transport.js';

interface OpenRequest {
  readonly to: NodeId;
  readonly timer: Timer;
  readonly resolve: (payload: Uint8Array | undefined) => void;
}

/** Requests of a host to its peers, over their connections. Consensus does not depend on them. */
export class PeerRequests {
  readonly #clock: Clock;
  readonly #send: (to: NodeId, group: GroupId, request: PeerRequest) => void;
  /** Connected peers that know requests. An older build would close the connection if it received one. */
  readonly #responders = new Set<NodeId>();
  readonly #open = new Map<number, OpenRequest>();
  #lastId = 0;

  constructor(clock: Clock, send: (to: NodeId, group: GroupId, request: PeerRequest) => void) {
    this.#clock = clock;
    this.#send = send;
  }

  /**
   * Resolves with the response, or with undefined if the peer has none, is not connected, runs an older build, or
   * does not respond within `timeout` milliseconds. Never rejects.
   */
  request(
    to: NodeId,
    group: GroupId,
    { topic, payload }: Pick<PeerRequest, 'topic' | 'payload'>,
    timeout: number,
  ): Promise<Uint8Array | undefined> {
    if (!this.#responders.has(to)) return Promise.resolve(undefined);
    const id = ++this.#lastId;
    return new Promise((resolve) => {
      const timer = this.#clock.setTimer(timeout, () => this.#settle(id, undefined));
      this.#open.set(id, { to, timer, resolve });
      this.#send(to, group, { type: 'peerRequest', term: 0, id, topic, payload });
    });
  }

  received(from: NodeId, { id, payload }: PeerResponse): void {
    if (this.#open.get(id)?.to === from) this.#settle(id, payload);
  }

  peerUp({ node, responds }: PeerIdentity): void {
    if (responds === true) this.#responders.add(node);
  }

  peerDown(peer: NodeId): void {
    this.#responders.delete(peer);
    for (const [id, { to }] of this.#open) if (to === peer) this.#settle(id, undefined);
  }

  close(): void {
    for (const peer of this.#responders) this.peerDown(peer);
  }

  #settle(id: number, payload: Uint8Array | undefined): void {
    const open = this.#open.get(id);
    this.#open.delete(id);
    open?.timer.cancel();
    open?.resolve(payload);
  }
}
