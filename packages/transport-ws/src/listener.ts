import {
  Admission,
  remoteOf,
  type Admitted,
  type CarrierListener,
  type Channel,
  type ListenerContext,
  type TlsOptions,
} from '@lolraft/transport-kit';
import { proxyOrigin, securityOf } from '@lolraft/transport-kit/internal';
import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { WebSocketServer, type ServerOptions as WebSocketServerOptions } from 'ws';
import { PATH, SUBPROTOCOL } from './address.js';
import { httpRefusal } from './http-refusal.js';
import { type Mount, MountedServer } from './mount/mounted-server.js';
import { OwnServer } from './own-server.js';
import type { UpgradeEvents, UpgradeSource } from './upgrade-source.js';
import { WsChannel } from './ws-channel.js';
import { firstFramesOf } from './first-frames.js';

/** A node's listener. It checks and limits the WebSocket upgrades to lol's subprotocol. */
export class Listener implements CarrierListener {
  readonly #context: ListenerContext;
  /** The allowed values of the `Origin` header. Browsers always send it; other clients do not. */
  readonly #origins: readonly string[];
  readonly #admission: Admission;
  readonly #source: UpgradeSource;
  readonly #webSockets: WebSocketServer;

  /** @param mount The user's server. Default: one of the listener's own. */
  constructor(context: ListenerContext, origins: readonly string[], mount?: Mount) {
    this.#context = context;
    this.#origins = origins;
    const { limits, timings } = context;
    this.#admission = new Admission({ ...limits, handshakeTimeout: timings.handshakeTimeout });
    const settings: WebSocketServerOptions & { closeTimeout: number } = {
      noServer: true,
      clientTracking: false,
      perMessageDeflate: false,
      maxPayload: limits.maxFrameBytes,
      closeTimeout: timings.closeTimeout,
      handleProtocols: () => SUBPROTOCOL,
    };
    this.#webSockets = new WebSocketServer(settings);
    const events: UpgradeEvents = {
      onConnection: (socket) => this.#onConnection(socket),
      onUpgrade: (...upgrade) => this.#onUpgrade(...upgrade),
    };
    this.#source = mount === undefined ? new OwnServer(context, events) : new MountedServer(mount, context, events);
    this.#webSockets.on('wsClientError', (error, socket, request) => this.#reject(request, socket, 400, error.message));
  }

  listen(): Promise<number> {
    return this.#source.listen();
  }

  get clients(): number {
    return this.#admission.clients;
  }

  admit(channel: Channel, as: Admitted): string | undefined {
    return channel instanceof WsChannel ? this.#admission.admit(channel.socket, as) : undefined;
  }

  reload(tls: TlsOptions): void {
    this.#source.reload(tls);
  }

  /** Destroys connections whose handshake has timed out. */
  tick(): void {
    this.#admission.expire(this.#context.now(), (socket) => {
      this.#context.onRefused('the handshake took too long', remoteOf(socket));
      socket.destroy();
    });
  }

  #onConnection(socket: Socket): void {
    const victim = this.#admission.arrive(socket, this.#context.now());
    if (victim === undefined) return;
    this.#context.onRefused('too many connections with a pending handshake', remoteOf(victim));
    victim.destroy();
  }

  #onUpgrade(request: IncomingMessage, socket: Socket, head: Buffer, ofSource?: string): void {
    const refusal = ofSource ?? this.#proxyRefusal(request, socket);
    const { origin } = request.headers;
    const offered = (request.headers['sec-websocket-protocol'] ?? '').split(',').map((each) => each.trim());
    if (refusal !== undefined) {
      this.#reject(request, socket, 403, refusal);
    } else if (request.url !== PATH) {
      this.#reject(request, socket, 404, `expected path ${PATH}`);
    } else if (origin !== undefined && !this.#origins.includes(origin)) {
      // Otherwise, any web page could reach a node on loopback.
      this.#reject(request, socket, 403, 'the Origin is not allowed');
    } else if (!offered.includes(SUBPROTOCOL)) {
      this.#reject(request, socket, 400, `expected subprotocol ${SUBPROTOCOL}`);
    } else {
      this.#webSockets.handleUpgrade(request, socket, head, (ws) => {
        const channel = new WsChannel(ws, socket, remoteOf(socket));
        this.#context.onOpen(channel);
        channel.deliverEarly(firstFramesOf(request.headers));
      });
    }
  }

  #proxyRefusal({ headers }: IncomingMessage, socket: Socket): string | undefined {
    const origin = proxyOrigin((name) => headers[name]);
    return origin && this.#context.remoteProblem?.(origin, securityOf(socket));
  }

  #reject(request: IncomingMessage, socket: Duplex, status: number, message: string): void {
    this.#context.onRefused(
      status === 403 ? message : `not an upgrade to ${SUBPROTOCOL}: ${message}`,
      remoteOf(request.socket),
    );
    socket.once('finish', () => socket.destroy());
    socket.once('error', () => socket.destroy());
    socket.end(httpRefusal(status, message));
  }

  close(): Promise<void> {
    const closed = this.#source.close();
    this.#admission.destroyPending();
    return closed;
  }

  /** Destroys all connections that this listener has accepted. */
  destroyAll(): void {
    this.#admission.destroyAll();
  }
}
