import type { LocalIdentity, PeerIdentity } from '@lolraft/raft-core';
import type { AnyReason, Failure, RefusalDetails } from '@lolraft/raft-core/internal';
import {
  decodeHello,
  encodeHelloReply,
  type Hello,
  type HelloRefused,
  type HelloReply,
  type FrameType,
  type PeerHello,
} from '@lolraft/raft-wire';
import type { Channel } from '../connection/channel.js';
import { ABNORMAL_CLOSE, CloseCode } from '../connection/close-codes.js';
import { Connection, type ConnectionOptions, type ConnectionOwner } from '../connection/connection.js';
import { agreeOnProtocol, identityOf, checkHello, refusal } from '../connection/handshake.js';
import type { FlushScheduler } from '../connection/flush-scheduler.js';

export interface HandshakeAcceptorEvents {
  readonly local: LocalIdentity;
  /** This node's advertised address; undefined if it is not known yet. */
  readonly address: string | undefined;
  certificateProblem(peer: PeerIdentity, connection: Connection): string | Failure | undefined;
  /** Admits the identified connection, or returns the reason for rejecting it. */
  admit(as: 'client' | 'peer'): string | undefined;
  onPeer(connection: Connection, peer: PeerIdentity, hello: PeerHello): void;
  onClient(connection: Connection): void;
  onRefused(reason: string, remote: string, details?: RefusalDetails): void;
  /** A node of another cluster has dialled this node's id. */
  onOtherCluster?(hello: PeerHello): void;
}

/** Owns an incoming connection until its handshake is complete. */
export class HandshakeAcceptor implements ConnectionOwner {
  readonly connection: Connection;
  readonly #events: HandshakeAcceptorEvents;
  #isSettled = false;

  constructor(channel: Channel, flusher: FlushScheduler, options: ConnectionOptions, events: HandshakeAcceptorEvents) {
    this.#events = events;
    this.connection = new Connection(channel, this, flusher, options);
    this.connection.accept('hello');
  }

  onMessage(_type: FrameType, bytes: Uint8Array): void {
    const { connection } = this;
    const hello = decodeHello(bytes);
    const protocol = agreeOnProtocol(hello);
    const refused = typeof protocol === 'number' ? this.#check(hello, connection) : protocol;
    if (typeof protocol !== 'number' || refused !== undefined) {
      if (refused !== undefined) this.#refuse(connection, refused);
      return;
    }
    this.#isSettled = true;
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

  #check(hello: Hello, connection: Connection): HelloRefused | undefined {
    if (hello.type === 'peer') {
      const problem = this.#events.certificateProblem(hello.identity, connection);
      if (problem !== undefined) return refusal('unauthenticated', problem);
      const refused = checkHello(hello, this.#events.local);
      const isTarget = hello.target === this.#events.local.node;
      if (refused?.reason === 'wrong_cluster' && isTarget) this.#events.onOtherCluster?.(hello);
      if (refused !== undefined) return refused;
    }
    const full = this.#events.admit(hello.type);
    return full === undefined ? undefined : refusal('overloaded', full);
  }

  #refuse(connection: Connection, refused: HelloRefused): void {
    this.#isSettled = true;
    this.#events.onRefused(refused.message, connection.remote, { kind: refused.grounds?.reason });
    connection.accept();
    connection.offer('helloReply', 'control', encodeHelloReply(refused));
    connection.close(CloseCode.Refused, refused.message);
  }

  onFlush(): void {}
  onDrain(): void {}

  onClosed(code: number, reason: string): void {
    if (this.#isSettled) return;
    const kind: AnyReason | undefined = code === ABNORMAL_CLOSE ? 'HANDSHAKE_ABANDONED' : undefined;
    this.#events.onRefused(`closed before its handshake was complete: ${reason}`, this.connection.remote, { kind });
  }
}
