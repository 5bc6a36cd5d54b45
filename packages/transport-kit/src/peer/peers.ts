import type { NodeId, PeerEnvelope, PeerIdentity, PeerTraffic } from '@lolraft/raft-core';
import type { Failure } from '@lolraft/raft-core/internal';
import type { PeerHello } from '@lolraft/raft-wire';
import type { Connection } from '../connection/connection.js';
import { PeerLink, type LinkContext } from './peer-link.js';
import type { Flushable, FlushScheduler } from '../connection/flush-scheduler.js';

/** The links to all peers: those that we keep connections to, and those that have dialled us. */
export class Peers implements Flushable {
  readonly #context: LinkContext;
  readonly #flusher: FlushScheduler;
  readonly #links = new Map<NodeId, PeerLink>();
  #wanted: ReadonlyMap<NodeId, string> | undefined;
  #fallbackAddresses: ReadonlyMap<NodeId, string> = new Map();
  /** For each unconnected peer, the number of messages dropped in this turn. */
  #dropped = new Map<NodeId, number>();
  #scheduled = false;
  #isClosed = false;

  constructor(context: LinkContext, flusher: FlushScheduler) {
    this.#context = context;
    this.#flusher = flusher;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Sets the peers' addresses at the end of the turn, so that nothing is reported from within the call. */
  set(peers: ReadonlyMap<NodeId, string>, fallbackAddresses: ReadonlyMap<NodeId, string>): void {
    if (this.#isClosed) return;
    this.#wanted = new Map(peers);
    this.#fallbackAddresses = fallbackAddresses;
    this.#schedule();
  }

  send(to: NodeId, envelopes: readonly PeerEnvelope[]): boolean {
    const { dropped, reported } = this.#links.get(to)?.send(envelopes) ?? {
      dropped: envelopes.length,
      reported: false,
    };
    if (dropped > 0 && !reported) {
      this.#dropped.set(to, (this.#dropped.get(to) ?? 0) + dropped);
      this.#schedule();
    }
    return dropped === 0;
  }

  traffic(): ReadonlyMap<NodeId, PeerTraffic> {
    return new Map([...this.#links].map(([id, { counts }]) => [id, { ...counts }]));
  }

  /** @internal */
  certificateRefusals(): ReadonlyMap<NodeId, Failure> {
    return new Map(
      [...this.#links].flatMap(([id, { certificateRefusal: why }]) => (why === undefined ? [] : [[id, why]])),
    );
  }

  /** A peer has dialled us and was accepted. */
  accept(connection: Connection, peer: PeerIdentity, hello: PeerHello): void {
    // The link needs the peer's address to look for an original.
    this.#applyAddresses();
    this.#link(peer.node).accept(connection, peer, hello.address, hello.knowsCopies);
  }

  #link(id: NodeId): PeerLink {
    let link = this.#links.get(id);
    if (link === undefined) {
      link = new PeerLink(id, this.#context);
      this.#links.set(id, link);
    }
    return link;
  }

  #schedule(): void {
    if (this.#scheduled) return;
    this.#scheduled = true;
    this.#flusher.add(this);
  }

  flush(): void {
    this.#scheduled = false;
    const dropped = this.#dropped;
    this.#dropped = new Map();
    for (const [peer, messages] of dropped) this.#context.onDropped(peer, messages);
    this.#applyAddresses();
  }

  #applyAddresses(): void {
    const wanted = this.#wanted;
    this.#wanted = undefined;
    if (wanted === undefined) return;
    for (const [id, link] of this.#links) if (!wanted.has(id)) link.setAddress(undefined);
    for (const [id, address] of wanted)
      if (id !== this.#context.local.node) this.#link(id).setAddress(address, this.#fallbackAddresses.get(id));
  }

  tick(): void {
    for (const [id, link] of this.#links) {
      link.tick();
      if (link.isIdle) this.#links.delete(id);
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#wanted = undefined;
    this.#dropped.clear();
    for (const link of this.#links.values()) link.close();
  }
}
