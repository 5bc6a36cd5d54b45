import type { GroupId, NodeId } from '../../model/ids.js';
import type { PeerEnvelope, PeerMessage } from '../../model/messages.js';
import type { Transport } from '../../ports/transport.js';

/** Collects one turn's messages of all groups, for a single send per peer. */
export class Outbox {
  readonly #transport: Transport;
  #pending = new Map<NodeId, PeerEnvelope[]>();
  /** An empty map that replaces `#pending` at the next flush. Undefined during a flush. */
  #next: Map<NodeId, PeerEnvelope[]> | undefined;

  constructor(transport: Transport) {
    this.#transport = transport;
  }

  add(to: NodeId, group: GroupId, message: PeerMessage): void {
    const envelope = { group, message };
    const pending = this.#pending.get(to);
    if (pending === undefined) this.#pending.set(to, [envelope]);
    else pending.push(envelope);
  }

  /**
   * A connection has ended or begun. Earlier messages must not take the new one: a heartbeat could let a group rest
   * that this host does not vouch for any more.
   */
  drop(to: NodeId): void {
    this.#pending.delete(to);
  }

  flush(): void {
    if (this.#pending.size === 0) return;
    const pending = this.#pending;
    this.#pending = this.#next ?? new Map<NodeId, PeerEnvelope[]>();
    this.#next = undefined;
    for (const [to, envelopes] of pending) this.#transport.send(to, envelopes);
    pending.clear();
    this.#next = pending;
  }
}
