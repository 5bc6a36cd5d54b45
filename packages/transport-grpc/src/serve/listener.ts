import {
  Metadata,
  Server,
  ServerCredentials,
  status,
  type ServerInterceptor,
  type ServerDuplexStream,
  type UntypedServiceImplementation,
} from '@grpc/grpc-js';
import { InvalidArgumentError, UnavailableError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import {
  Admission,
  remoteOf,
  type Admitted,
  CloseCode,
  type CarrierListener,
  type Channel,
  type ListenerContext,
  type ServiceHandlers,
  type TlsOptions,
  type ConnectionGuard,
} from '@lolraft/transport-kit';
import { Renewals, listenFailure, reloadServer, securityOf, serverTls } from '@lolraft/transport-kit/internal';
import { once } from 'node:events';
import type { Http2Session, Http2Stream } from 'node:http2';
import { createServer, type AddressInfo, type Server as SocketServer, type Socket } from 'node:net';
import { createServer as createTlsServer, type Server as TlsServer, type TLSSocket } from 'node:tls';
import { LINK_CODEC, SERVER_CODEC, type StreamCodec } from '../stream-codec.js';
import {
  appMethods,
  CONNECT,
  DUPLEX_HEADER,
  METHODS,
  PIPELINE,
  raftCodec,
  type ServedMethod,
  type BytesMethod,
} from '../methods.js';
import { StreamChannel } from '../stream-channel.js';
import { ArrivingRequests } from './arriving-requests.js';
import { cachePeer, internalsOf } from './call-internals.js';
import { Calls } from './calls.js';
import { Health } from './health.js';
import { KeepAlive } from './keep-alive.js';
import { proxyCheck } from './proxy-check.js';
import { ReceiveWindow } from './receive-window.js';
import { addReflection } from './reflection.js';
import { nodeOptions, type GrpcSettings } from '../settings.js';

type Bidi = ServerDuplexStream<Uint8Array, Uint8Array>;

interface GuardedConnection {
  readonly visitor: ConnectionGuard;
  readonly handlers: ServiceHandlers;
}

/** A node's gRPC listener. It accepts the sockets itself, so that it can limit and destroy them. */
export class GrpcListener implements CarrierListener {
  readonly #context: ListenerContext;
  readonly #settings: GrpcSettings;
  readonly #admission: Admission;
  readonly #sockets = new Map<string, Socket>();
  readonly #guards = new WeakMap<Socket, GuardedConnection>();
  readonly #sessions = new Map<Socket, { readonly window: ReceiveWindow; readonly keepAlive: KeepAlive }>();
  readonly #listener: SocketServer;
  readonly #tlsServer: TlsServer | undefined;
  readonly #server: Server;
  /** One injector for each socket, because grpc-js can drain only all connections of an injector. */
  readonly #injectors = new Set<ReturnType<Server['createConnectionInjector']>>();
  readonly #renewals: Renewals;
  readonly #calls: Calls;
  readonly #arriving: ArrivingRequests;
  readonly #health: Health;
  /** The streams that have not completed their handshake, with their deadlines. */
  readonly #handshakeDeadlines = new Map<Channel, number>();
  #closing = false;
  #prepared: Promise<void> | undefined;

  constructor(context: ListenerContext, settings: GrpcSettings) {
    const { limits, timings, tls } = context;
    this.#context = context;
    this.#settings = settings;
    this.#admission = new Admission({ ...limits, handshakeTimeout: timings.handshakeTimeout });
    this.#calls = new Calls(context, (peer) => this.#guardOf(peer).handlers);
    this.#health = new Health(context.handlers);
    const { clientMemory: memory } = context;
    this.#arriving = new ArrivingRequests({ memory, now: () => context.now() });
    const interceptor: ServerInterceptor = (method, call) => {
      this.#onHttp2Stream(cachePeer(call), internalsOf(call).stream);
      return this.#arriving.interceptor(method, call);
    };
    const interceptors = [interceptor, proxyCheck((origin, peer) => this.#proxyRefusal(origin, peer))];
    this.#server = new Server({ ...nodeOptions(limits, settings), interceptors });
    this.#renewals = new Renewals(tls);
    if (tls === undefined) {
      this.#listener = createServer({ noDelay: true }, (socket) => {
        this.#onConnection(socket);
        this.#inject(socket);
      });
      this.#tlsServer = undefined;
    } else {
      const listener = createTlsServer(
        { ...serverTls(tls), noDelay: true, ALPNProtocols: ['h2'] },
        (socket: TLSSocket) => this.#inject(socket),
      );
      // The transport renews the connections of peers, and this listener those of plain gRPC clients.
      context.watchTls?.(listener);
      this.#renewals.watch(listener);
      listener.on('connection', (socket: Socket) => this.#onConnection(socket));
      listener.on('tlsClientError', (error: Error, socket: Socket) => {
        // Report malformed handshakes, but not port scans or reset connections.
        if (!('code' in error) || error.code !== 'ECONNRESET')
          context.onRefused(`malformed request: ${error.message}`, remoteOf(socket));
        socket.destroy();
      });
      this.#listener = listener;
      this.#tlsServer = listener;
    }
  }

  async #prepare(): Promise<void> {
    this.#addServices();
    try {
      await this.#health.addTo(this.#server, (peer) => this.#admitClient(peer));
      if (this.#settings.reflection) await addReflection(this.#server, this.#context.handlers.services);
    } catch (error) {
      if (error instanceof InvalidArgumentError) throw error;
      throw new InvalidArgumentError(
        `the standard services of gRPC do not load (${errorMessage(error).split('\n')[0] ?? ''}). ` +
          'A bundle must leave grpc-health-check and @grpc/reflection external, and run where they are installed',
      );
    }
  }

  async listen(): Promise<number> {
    await (this.#prepared ??= this.#prepare());
    const { host, port } = this.#context.listen;
    try {
      await once(this.#listener.listen({ port, host, exclusive: true }), 'listening');
    } catch (error) {
      const reason = listenFailure(error);
      throw new UnavailableError(`cannot listen on ${host}:${String(port)}: ${reason}`, 'not_applied', error);
    }
    // After an error such as EMFILE at accept, the connection is lost, but the listener is not.
    this.#listener.on('error', (error) => this.#context.onRefused(`the listener failed: ${error.message}`, 'listener'));
    return (this.#listener.address() as AddressInfo).port;
  }

  #addServices(): void {
    const pipeline = (call: Bidi): unknown =>
      this.#onStream(call, SERVER_CODEC, (channel) => this.#context.onClient(channel));
    const raft = METHODS.map(({ type, definition }) => ({ name: type, definition, codec: raftCodec(type) }));
    this.#addService(raft, { pipeline: PIPELINE }, { pipeline });
    for (const service of this.#context.handlers.services ?? []) this.#addService(appMethods(service));
    this.#server.addService(
      { connect: CONNECT },
      {
        connect: (call: Bidi) => {
          const channel = this.#onStream(call, LINK_CODEC, (opened) => this.#context.onOpen(opened));
          // It is safe to set the deadline after `onOpen`, because no channel is admitted synchronously.
          this.#handshakeDeadlines.set(channel, this.#context.now() + this.#context.timings.handshakeTimeout);
        },
      },
    );
  }

  #addService(
    methods: readonly ServedMethod[],
    definitions: Record<string, BytesMethod> = {},
    handlers: UntypedServiceImplementation = {},
  ): void {
    for (const { name, definition, codec } of methods) {
      definitions[name] = definition;
      if (definition.requestStream)
        handlers[name] = (call: Bidi) => {
          this.#admitClient(call.getPeer());
          this.#calls.duplex(codec, call);
        };
      else if (definition.responseStream)
        handlers[name] = (call: Parameters<Calls['stream']>[1]) => {
          this.#admitClient(call.getPeer());
          this.#calls.stream(codec, call);
        };
      else
        handlers[name] = (call: Parameters<Calls['unary']>[1], callback: Parameters<Calls['unary']>[2]) => {
          this.#admitClient(call.getPeer());
          this.#calls.unary(codec, call, callback);
        };
    }
    this.#server.addService(definitions, handlers);
  }

  // Connections

  #onConnection(socket: Socket): void {
    // Ignore errors before the HTTP/2 session exists.
    socket.on('error', () => undefined);
    const victim = this.#admission.arrive(socket, this.#context.now());
    if (victim === undefined) return;
    this.#context.onRefused('too many connections with a pending handshake', remoteOf(victim));
    victim.destroy();
  }

  #inject(socket: Socket): void {
    const name = peerOf(socket);
    this.#sockets.set(name, socket);
    socket.on('error', () => undefined);
    const injector = this.#server.createConnectionInjector(ServerCredentials.createInsecure());
    this.#injectors.add(injector);
    this.#renewals.addSocket(socket, () => {
      // Sends GOAWAY, and lets calls finish. Peers and pipelined clients have no guard here, and renew by themselves.
      if (this.#guards.has(socket) && this.#injectors.delete(injector)) injector.destroy();
    });
    socket.once('close', () => {
      if (this.#injectors.delete(injector)) injector.destroy();
      this.#sessions.delete(socket);
      if (this.#sockets.get(name) === socket) this.#sockets.delete(name);
    });
    injector.injectConnection(socket);
  }

  /** grpc-js shows the session of a connection only through its streams. */
  #onHttp2Stream(peer: string, stream: Http2Stream): void {
    const socket = this.#sockets.get(peer);
    if (socket === undefined || stream.session === undefined) return;
    (this.#sessions.get(socket)?.window ?? this.#onSession(socket, stream.session)).add(stream);
  }

  #onSession(socket: Socket, session: Http2Session): ReceiveWindow {
    const onOverrun = (): void => {
      this.#context.onRefused('the client ignores the flow control of HTTP/2', remoteOf(socket));
      session.destroy();
    };
    const window = new ReceiveWindow(session, {
      settings: this.#settings,
      memory: this.#context.clientMemory,
      onOverrun,
    });
    const keepAlive = new KeepAlive(socket, (onPong) => {
      // A ping that fails is like one that gets no response.
      if (!session.destroyed) session.ping((error) => error === null && onPong());
    });
    this.#sessions.set(socket, { window, keepAlive });
    return window;
  }

  #proxyRefusal(origin: string, peer: string): string | undefined {
    const socket = this.#sockets.get(peer);
    const refusal = this.#context.remoteProblem?.(origin, socket && securityOf(socket));
    if (refusal !== undefined) this.#context.onRefused(refusal, peer);
    return refusal;
  }

  /** Admits a connection on its first call. With an access policy, it must also authenticate. */
  #admitClient(peer: string): void {
    this.#guardOf(peer).visitor.enter();
  }

  #guardOf(peer: string): GuardedConnection {
    const socket = this.#sockets.get(peer);
    const known = socket === undefined ? undefined : this.#guards.get(socket);
    if (known !== undefined) return known;
    const credentials = {
      get security() {
        return socket === undefined ? undefined : securityOf(socket);
      },
    };
    const guard = this.#context.visit(credentials, peer, () =>
      socket === undefined ? 'the connection has gone' : this.#admission.admit(socket, 'client'),
    );
    if (socket !== undefined) this.#guards.set(socket, guard);
    return guard;
  }

  get clients(): number {
    return this.#admission.clients;
  }

  admit(channel: Channel, as: Admitted): string | undefined {
    const socket = this.#sockets.get(channel.remote);
    const problem = socket === undefined ? undefined : this.#admission.admit(socket, as);
    if (problem !== undefined) return problem;
    this.#handshakeDeadlines.delete(channel);
    if (as === 'peer' && socket !== undefined) this.#sessions.get(socket)?.window.admitPeer();
    return undefined;
  }

  reload(tls: TlsOptions): void {
    if (this.#tlsServer !== undefined) reloadServer(this.#tlsServer, tls);
    this.#renewals.reload(tls);
  }

  // Streams

  #onStream(call: Bidi, codec: StreamCodec, onOpen: (channel: Channel) => void): StreamChannel {
    const peer = call.getPeer();
    const socket = this.#sockets.get(peer);
    let resolveEnded: () => void = () => undefined;
    const ended = new Promise<void>((resolve) => (resolveEnded = resolve));
    const finish = (reason: string): void => {
      // The listener would keep the call, with its unfinished message, as long as the connection lasts.
      socket?.off('close', onBroken);
      this.#handshakeDeadlines.delete(channel);
      resolveEnded();
      channel.streamEnded(reason);
    };
    const onBroken = (): void => finish('the connection broke');
    const hasGoodbye = codec.goodbye(0, '') !== undefined;
    const channel = new StreamChannel(
      call,
      {
        remote: peer,
        socket,
        ended,
        end: (code, reason) => {
          // The other side responds to a goodbye by half-closing. Without a goodbye, the status carries the reason.
          if (hasGoodbye) return;
          if (code !== CloseCode.GoingAway || this.#closing) call.emit('error', endingOf(code, reason));
          else call.end();
          finish(reason);
        },
        acknowledgeClose: () => {
          call.end();
          finish('');
        },
        terminate: () => socket?.destroy(),
      },
      codec,
    );
    call.once('cancelled', () => finish('the stream was cancelled'));
    // grpc-js turns the error into a status.
    call.on('error', () => undefined);
    socket?.once('close', onBroken);
    // The headers tell the client that the stream is open, and which features the node supports.
    const headers = new Metadata();
    headers.set(DUPLEX_HEADER, '1');
    call.sendMetadata(headers);
    onOpen(channel);
    return channel;
  }

  tick(): void {
    const now = this.#context.now();
    this.#admission.expire(now, (socket) => {
      this.#context.onRefused('the handshake took too long', remoteOf(socket));
      socket.destroy();
    });
    this.#arriving.tick();
    for (const [socket, { window, keepAlive }] of this.#sessions) {
      window.tick();
      if (keepAlive.isDead(now, this.#context.timings.clientKeepAlive)) socket.destroy();
    }
    const stalled = this.#calls.unread.stalled((peer) => this.#sockets.get(peer)?.bytesWritten ?? 0);
    for (const peer of stalled) this.#sockets.get(peer)?.destroy();
    for (const [channel, deadline] of this.#handshakeDeadlines) {
      if (deadline > now) continue;
      this.#handshakeDeadlines.delete(channel);
      this.#context.onRefused('the handshake took too long', channel.remote);
      channel.terminate();
    }
  }

  /** Stops listening. Calls in flight continue until the sockets are destroyed. A connection closes once it is idle. */
  close(): Promise<void> {
    this.#closing = true;
    this.#calls.close();
    this.#health.close();
    return new Promise((resolve) => {
      this.#listener.close(() => resolve());
      this.#admission.destroyPending();
      for (const channel of this.#handshakeDeadlines.keys()) channel.terminate();
      for (const injector of this.#injectors) injector.drain(this.#context.timings.closeTimeout);
    });
  }

  destroyAll(): void {
    this.#admission.destroyAll();
  }
}

/** Formats the remote address as `getPeer` of grpc-js does. */
function peerOf({ remoteAddress, remotePort }: Socket): string {
  return `${String(remoteAddress)}:${String(remotePort)}`;
}

function endingOf(code: number, reason: string): { readonly code: status; readonly details: string } {
  return { code: code === CloseCode.GoingAway ? status.UNAVAILABLE : status.INVALID_ARGUMENT, details: reason };
}
