import type { NodeId } from '@lolraft/raft-core';
import {
  decodeHelloReply,
  encodeHello,
  type FrameType,
  type Hello,
  type HelloReply,
  type RefusalReason,
} from '@lolraft/raft-wire';
import { forwarded, warnOfUnknownOptions, type Grounds } from '@lolraft/raft-core/client/internal';
import type { Opening, OpeningEvents } from '../carrier.js';
import { CloseCode } from './close-codes.js';
import { Connection, type ConnectionOptions, type ConnectionOwner } from './connection.js';
import type { FlushScheduler } from './flush-scheduler.js';
import { socketReason } from './socket-reason.js';

export interface DialOptions extends ConnectionOptions {
  /** The time limit for connecting and completing the handshake, in milliseconds. May be infinite. */
  readonly handshakeTimeout: number;
  /** @internal A `client` message that follows the hello, without waiting for the reply. */
  readonly early?: Uint8Array | undefined;
  /** Begins to open a channel. */
  open(events: OpeningEvents): Opening;
}

/** Exactly one of the two is called, once, unless the dial is aborted. */
export interface DialEvents {
  /** The other side has accepted. The callee takes over the connection, in the same turn. */
  onAccepted(connection: Connection, reply: Exclude<HelloReply, { readonly type: 'refused' }>): void;
  /** @param refuser The node that has refused, if it has named itself. */
  onFailed(
    reason: string,
    refused: RefusalReason | undefined,
    cause: unknown,
    refuser?: NodeId,
    grounds?: Grounds,
  ): void;
}

/** One attempt to reach an address, up to the end of the handshake. */
export class Dial implements ConnectionOwner {
  /** Resolves once the attempt has released its resources. After a success, that is when the connection has ended. */
  readonly ended: Promise<void>;
  readonly #events: DialEvents;
  readonly #opening: Opening;
  readonly #timer: NodeJS.Timeout | undefined;
  #connection: Connection | undefined;
  #settled = false;

  constructor(hello: Hello, flusher: FlushScheduler, options: DialOptions, events: DialEvents) {
    warnOfUnknownOptions('Dial', options, {
      handshakeTimeout: true,
      open: true,
      framing: true,
      closeTimeout: true,
      early: true,
    });
    this.#events = events;
    this.#opening = options.open({
      onOpen: (channel) => {
        if (this.#settled) {
          channel.terminate();
          return;
        }
        this.#connection = new Connection(channel, this, flusher, forwarded(options));
        this.#connection.accept('helloReply');
        this.#connection.offer('hello', 'control', encodeHello(hello));
        this.#connection.flush();
        if (options.early === undefined) return;
        // In a frame of its own: the node accepts calls only from the frame after the hello on.
        this.#connection.offer('client', 'service', options.early);
        this.#connection.flush();
      },
      onFailed: (reason, cause) => this.#fail(reason, undefined, cause, undefined, socketReason(cause)),
    });
    this.ended = this.#opening.ended;
    if (options.handshakeTimeout === Infinity) return;
    this.#timer = setTimeout(
      () => this.#fail('the handshake took too long', undefined, undefined),
      options.handshakeTimeout,
    );
  }

  /** Whether the hello has been sent, so that the remote side may already have accepted it. */
  get greeted(): boolean {
    return this.#connection !== undefined;
  }

  onMessage(_type: FrameType, bytes: Uint8Array): void {
    const connection = this.#connection;
    if (connection === undefined || this.#settled) return;
    const reply = decodeHelloReply(bytes);
    if (reply.type === 'refused') {
      this.#fail(reply.message, reply.reason, undefined, reply.node, reply.grounds);
      return;
    }
    this.#settle();
    this.#events.onAccepted(connection, reply);
  }

  onFlush(): void {}
  onDrain(): void {}

  onClosed(_code: number, reason: string): void {
    this.#fail(reason, undefined, undefined);
  }

  #settle(): void {
    this.#settled = true;
    clearTimeout(this.#timer);
  }

  #fail(...[reason, refused, ...details]: Parameters<DialEvents['onFailed']>): void {
    if (this.#settled) return;
    this.#settle();
    if (refused === undefined) this.#opening.terminate();
    else this.#connection?.close(CloseCode.GoingAway, 'refused');
    this.#events.onFailed(reason, refused, ...details);
  }

  /** Aborts without emitting an event. Sends the reason to the remote side if a connection exists. */
  abort(code: CloseCode, reason: string): void {
    if (this.#settled) return;
    this.#settle();
    if (this.#connection === undefined) this.#opening.terminate();
    else this.#connection.close(code, reason);
  }
}
