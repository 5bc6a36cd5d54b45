import type { LocalIdentity, PeerIdentity } from '@lolraft/raft-core';
import {
  decodeHello,
  encodeHelloReply,
  type Hello,
  type HelloRefused,
  type HelloReply,
  type FrameType,
  type PeerHello,
} from '@lolraft/raft-wire';
import type { Channel } from './channel.js';
import { CloseCode } from './close-codes.js';
import { Connection, type ConnectionOptions, type ConnectionOwner } from './connection.js';
import { agreeOnProtocol, identityOf, judgeHello, refusal } from './handshake.js';
import type { Turn } from './turn.js';

export interface EntranceEvents {
  readonly local: LocalIdentity;
  /** This node's advertised address; undefined if it is not known yet. */
  readonly address: string | undefined;
  certificateProblem(peer: PeerIdentity, connection: Connection): string | undefined;
  /** Admits the identified connection, or returns the reason for rejecting it. */
  admit(as: 'client' | 'peer'): string | undefined;
  onPeer(connection: Connection, peer: PeerIdentity, hello: PeerHello): void;
  onClient(connection: Connection): void;
  onRefused(reason: string, remote: string): void;
  /** A node of another cluster has dialled this node's id. */
  onOtherCluster?(hello: PeerHello): void;
}

/** Owns an incoming connection until its handshake is complete. */
export class Entrance implements ConnectionOwner {
  readonly connection: Connection;
  readonly #events: EntranceEvents;
  #left = false;

  constructor(channel: Channel, turn: Turn, options: ConnectionOptions, events: EntranceEvents) {
    this.#events = events;
    this.connection = new Connection(channel, this, turn, options);
    this.connection.accept('hello');
  }

  onMessage(_type: FrameType, bytes: Uint8Array): void {
    const { connection } = this;
    const hello = decodeHello(bytes);
    const protocol = agreeOnProtocol(hello);
    const refused = typeof protocol === 'number' ? this.#judge(hello, connection) : protocol;
    if (typeof protocol !== 'number' || refused !== undefined) {
      if (refused !== undefined) this.#refuse(connection, refused);
      return;
    }
    this.#left = true;
    const { local, address } = this.#events;
    const reply: HelloReply =
      hello.type === 'peer'
        ? { type: 'peer', protocol, identity: local, ...(address === undefined ? undefined : { address }) }
        : { type: 'client', protocol, duplex: true };
    connection.offer('helloReply', 'control', encodeHelloReply(reply));
    // Flush now, so that the reply precedes anything that the new owner sends.
    connection.flush();
    if (!connection.isOpen) return;
    if (hello.type === 'peer') this.#events.onPeer(connection, identityOf(hello.identity), hello);
    else this.#events.onClient(connection);
  }

  #judge(hello: Hello, connection: Connection): HelloRefused | undefined {
    if (hello.type === 'peer') {
      const problem = this.#events.certificateProblem(hello.identity, connection);
      if (problem !== undefined) return refusal('unauthenticated', problem);
      const refused = judgeHello(hello, this.#events.local);
      const isMeant = hello.target === this.#events.local.node;
      if (refused?.reason === 'wrong_cluster' && isMeant) this.#events.onOtherCluster?.(hello);
      if (refused !== undefined) return refused;
    }
    const full = this.#events.admit(hello.type);
    return full === undefined ? undefined : refusal('overloaded', full);
  }

  #refuse(connection: Connection, refused: HelloRefused): void {
    this.#left = true;
    this.#events.onRefused(refused.message, connection.remote);
    connection.accept();
    connection.offer('helloReply', 'control', encodeHelloReply(refused));
    connection.close(CloseCode.Refused, refused.message);
  }

  onFlush(): void {}
  onDrain(): void {}

  onClosed(_code: number, reason: string): void {
    if (!this.#left)
      this.#events.onRefused(`closed before its handshake was complete: ${reason}`, this.connection.remote);
  }
}
