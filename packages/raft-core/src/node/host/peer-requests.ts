import type { GroupId, NodeId } from '../../model/ids.js';
import { nonceOf } from '../../model/incarnation.js';
import type { PeerRequest, PeerResponse } from '../../model/messages.js';
import type { MaybePromise } from '../../ports/app.js';
import type { Clock, Timer } from '../../ports/clock.js';
import type { PeerIdentity } from '../../ports/transport.js';

const IDS_PER_START = 2 ** 32;

interface OpenRequest {
  readonly to: NodeId;
  readonly timer: Timer;
  readonly resolve: (payload: Uint8Array | undefined) => void;
}

/** Requests of a host to its peers, over their connections. Consensus does not depend on them. */
export class PeerRequests {
  readonly #clock: Clock;
  readonly #send: (to: NodeId, group: GroupId, message: PeerRequest | PeerResponse) => void;
  /** Connected peers that support requests. An older build would close the connection if it received one. */
  readonly #responders = new Map<NodeId, PeerIdentity>();
  readonly #open = new Map<number, OpenRequest>();
  #lastId: number;

  constructor(
    clock: Clock,
    incarnation: number,
    send: (to: NodeId, group: GroupId, message: PeerRequest | PeerResponse) => void,
  ) {
    // Each process has ids of its own, so that a late response to an earlier one settles no request of this one.
    this.#lastId = nonceOf(incarnation) * IDS_PER_START;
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

  /** Sends a response when it is ready, but only on the connection of its request: the peer may have restarted. */
  async respond(
    to: NodeId,
    group: GroupId,
    { id }: PeerRequest,
    response: MaybePromise<Uint8Array | undefined>,
  ): Promise<void> {
    const peer = this.#responders.get(to);
    const payload = await response;
    if (peer !== undefined && this.#responders.get(to) === peer)
      this.#send(to, group, { type: 'peerResponse', term: 0, id, payload });
  }

  received(from: NodeId, { id, payload }: PeerResponse): void {
    if (this.#open.get(id)?.to === from) this.#settle(id, payload);
  }

  peerUp(peer: PeerIdentity): void {
    if (peer.responds === true) this.#responders.set(peer.node, peer);
  }

  peerDown(peer: NodeId): void {
    this.#responders.delete(peer);
    for (const [id, { to }] of this.#open) if (to === peer) this.#settle(id, undefined);
  }

  close(): void {
    for (const peer of this.#responders.keys()) this.peerDown(peer);
  }

  #settle(id: number, payload: Uint8Array | undefined): void {
    const open = this.#open.get(id);
    this.#open.delete(id);
    open?.timer.cancel();
    open?.resolve(payload);
  }
}
