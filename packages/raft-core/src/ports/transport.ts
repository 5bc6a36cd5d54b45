import type { AccessRole } from '../model/access.js';
import type { ClusterId, NodeId, StoreId } from '../model/ids.js';
import type { PeerEnvelope, ReceivedEnvelope } from '../model/messages.js';
import type { Failure } from '../model/reason.js';
import type { ServiceDescription } from '../model/service-description.js';
import type {
  AnyRequest,
  InvokeDuplexRequest,
  InvokeItem,
  ServiceRequest,
  ServiceResponse,
  StreamItem,
  StreamRequest,
} from '../model/service.js';
import type { ThreadCaller } from './thread-call.js';

/** The identity of a peer, from its handshake. */
export interface PeerIdentity {
  readonly node: NodeId;
  readonly store: StoreId;
  /** A number that is generated at each start of a host, so that a restart can be detected. */
  readonly incarnation: number;
  /** Range of cluster versions that the peer's build understands. */
  readonly clusterVersionMin: number;
  readonly clusterVersionMax: number;
  /** The largest message that the peer accepts, from its `TransportCapabilities`. Undefined if not reported. */
  readonly maxMessageBytes?: number;
  /** Whether the peer supports quiescent groups (see `HostBeat`). Otherwise no group rests with it. */
  readonly rests?: boolean;
  /** Whether the peer supports `PeerRequest`. Otherwise none is sent to it. */
  readonly responds?: boolean;
  /**
   * Earlier starts of the peer's store, used to detect old copies: at most 16 integers from 0 to 2^53 - 1. A transport
   * carries them unchanged, even an empty list. Absent if the peer keeps no history.
   */
  readonly history?: readonly number[];
  /**
   * The `notBefore` of the certificate of this connection, in milliseconds since 1970. The receiving transport sets it,
   * if its handlers have `revocation`. It is never sent.
   */
  readonly certificateDate?: number;
}

/** The host's identity, which its transport sends in handshakes. */
export interface LocalIdentity extends PeerIdentity {
  readonly cluster: ClusterId;
}

/** The context of a client call. */
export interface CallContext {
  /** Fires when the caller gave up, its connection broke, or its deadline passed. */
  readonly signal: AbortSignal;
  /** Milliseconds until the caller's deadline. Undefined if there is none. */
  readonly remaining: number | undefined;
  /** W3C `traceparent`, if the caller sent one. */
  readonly traceparent: string | undefined;
  /** W3C `tracestate`, if the caller sent one and the transport carries it. */
  readonly tracestate?: string | undefined;
  /** The caller's bearer credential, if any. Never logged. */
  readonly credential: string | undefined;
  /** Whether another node forwarded the call. It is not forwarded again. */
  readonly forwarded: boolean;
  /** Whether the call comes from this process instead of a client. Default: false. */
  readonly isLocal?: boolean;
  /** The caller's address for display, if the transport reports it. */
  readonly remote?: string | undefined;
  /**
   * Optional backpressure. Returns undefined if the connection can accept a response. Otherwise await the promise and
   * check again before producing the response.
   */
  room?(): Promise<void> | undefined;
}

/**
 * The callbacks of a transport. They are called from the event loop, never from within a call into the transport, and
 * never before `start` or after `close` has resolved. They do not throw.
 */
export interface TransportHandlers {
  /**
   * The app's mounted services. Their requests use `onCall` and `onStream` like all others, so a transport may ignore
   * this. A standard protocol such as gRPC uses it to expose them under their own names.
   */
  readonly services?: readonly ServiceDescription[];
  /**
   * The role that a request needs, taking apps and services into account. Default: the exported `roleOf`.
   * @throws {RaftError} for a request that no role could make.
   */
  roleOf?(request: AnyRequest): AccessRole;
  /**
   * Delivers a peer's messages, in order within each class. Entry batches and snapshot chunks own their bytes or share
   * an immutable block. Batches are already verified, but the receiver must verify chunks. Unreadable content from a
   * newer build arrives as `NotUnderstood`.
   */
  onMessages(from: PeerIdentity, envelopes: readonly ReceivedEnvelope[]): void;
  /**
   * Whether the cluster has bound this store to the peer's id. If clusters are mixed up, two nodes may claim one id. A
   * connection to the bound store then replaces one to another store, and is never replaced by it. If absent, no store
   * counts as bound.
   */
  knows?(peer: PeerIdentity): boolean;
  /**
   * Optional to call: the reason to refuse a certificate of `node`, because the node was removed after its `notBefore`.
   * Call it as `peer` at both ends of a handshake and regularly after that, and as `client` for each call.
   */
  revocation?(node: NodeId, certificateDate: number, as: 'peer' | 'client'): string | undefined;
  /**
   * Optional to call: whether a certificate of `node` with this `notBefore` is a current member's, whose own calls
   * need no token. Undefined if this node does not know the members now. Call it for each call, after `revocation`.
   */
  isMember?(node: NodeId, certificateDate: number): boolean | undefined;
  /** A connection has completed its handshake. If it replaces an old one, `onPeerDown` is called first. */
  onPeerUp(peer: PeerIdentity): void;
  /** The peer's connection has closed, with a human-readable reason. `kind` is as in `RefusalDetails`. */
  onPeerDown(peer: PeerIdentity, reason: string, kind?: string): void;
  /**
   * Optional to call: a node did not respond at its `setPeers` address, but did at this one, which it advertises.
   * Peers may also report this about the local node.
   */
  onFound?(node: NodeId, address: string): void;
  /** Optional to call: a node of another cluster has responded at the address of `node`. Called at each such dial. */
  onOtherCluster?(node: NodeId, address: string, cluster?: string): void;
  /**
   * Optional to call: `peer` belongs to another cluster, and has dialled this node by its id. Only after the checks of
   * certificates. `address` and `cluster` are those that the peer states.
   */
  onDialledByOtherCluster?(peer: NodeId, address: string | undefined, cluster?: string): void;
  /**
   * Optional to call: `peer` has refused this process, because another process with this node's store has responded to
   * it since this one connected. So this store is a copy of one that runs. Never called for a process whose incarnation
   * is in the other one's `history`. May be called again. The transport should then drop its peers, but serve clients.
   */
  onOriginalRunning?(peer: NodeId): void;
  /** Messages were dropped because a queue was full or there was no connection. */
  onDropped(peer: NodeId, messages: number): void;
  /** A connection was refused, or a dial failed: for events and logs. */
  onRefused(reason: string, remote: string, details?: RefusalDetails): void;
  /**
   * Handles a client's call. A `RaftError` rejection reaches the caller unchanged. The payload of a write or query is
   * copied before this returns, so it may be a view of the receive buffer. `responderOf` gives a callback form.
   */
  onCall(request: ServiceRequest, context: CallContext): Promise<ServiceResponse>;
  /**
   * Handles a streaming call. The transport pulls the next item only when the connection has capacity, and calls
   * `return` when the client has gone.
   */
  onStream(request: StreamRequest, context: CallContext): AsyncIterable<StreamItem>;
  /**
   * Handles a bidirectional streaming call, with the rules of `onStream`. `messages` ends with the caller's half, or
   * throws the reason if the call ends first. The transport buffers a bounded number of unread bytes, without blocking
   * other calls. Absent if such calls are not supported.
   */
  onDuplex?(
    request: InvokeDuplexRequest,
    messages: AsyncIterable<Uint8Array>,
    context: CallContext,
  ): AsyncIterable<InvokeItem>;
}

/** Traffic counters of a peer. They never decrease while the transport remembers the peer. */
export interface PeerTraffic {
  readonly messagesSent: number;
  /** Bytes of encoded messages, without framing and socket overhead. */
  readonly bytesSent: number;
  readonly messagesReceived: number;
  readonly bytesReceived: number;
}

export interface TransportCapabilities {
  /** The largest message payload in either direction, in bytes. Entries that do not fit never enter the log. */
  readonly maxMessageBytes: number;
  /**
   * Milliseconds after `start` within which a running peer that knows this node's address will have dialled it.
   * Automatic bootstrap waits this long. Default: 0.
   */
  readonly redialTime?: number;
}

/**
 * Carries messages between peers and calls from clients. Peer messages may be lost but not duplicated, and are ordered
 * per connection and class (see `classOf`). `control` overtakes `bulk`, and both overtake `background`, but `bulk`
 * never starves `background`. Each class has a bounded queue, and excess messages are dropped and counted.
 */
export interface Transport {
  readonly capabilities: TransportCapabilities;

  /**
   * Starts listening and delivering.
   * @throws if the listening address cannot be bound. The message names the address.
   */
  start(identity: LocalIdentity, handlers: TransportHandlers): Promise<void>;

  /** Where others reach this node, once started; by default the listening address. */
  readonly address: string;

  /**
   * Optional: checks the syntax of an address. Called before it enters a configuration.
   * @throws {InvalidArgumentError} describing the expected syntax.
   */
  checkAddress?(address: string): void;

  /**
   * Optional: checks the address that the node's options give for the node itself. Called before `start`.
   * @throws {InvalidArgumentError} if callers who reach the node there could act without a credential.
   */
  checkOwnAddress?(address: string): void;

  /**
   * Replaces the set of peers to stay connected to. An outgoing connection to an unlisted peer closes once its queued
   * messages are sent. An incoming one is left for the peer to close. If a peer's address changes, the old connection
   * closes and the new address is dialled.
   * @param others Fallback addresses for peers that do not respond. A transport may ignore them. If it finds a peer at
   * one, it calls `TransportHandlers.onFound`.
   */
  setPeers(peers: ReadonlyMap<NodeId, string>, others?: ReadonlyMap<NodeId, string>): void;

  /**
   * Optional: whether `node` of this cluster takes connections at an address now; without `node`, whether any process
   * does. True if the transport cannot tell which node it is. Called before a member is moved away from the address.
   */
  isOpen?(address: string, node?: NodeId): Promise<boolean>;

  /**
   * Queues messages to a peer synchronously. Returns false if they were dropped, and never throws because of the peer.
   * May use an incoming connection, even from a peer that `setPeers` does not list (rule 8). Messages of one
   * event-loop turn are sent together.
   */
  send(to: NodeId, envelopes: readonly PeerEnvelope[]): boolean;

  /** Optional: the traffic of each known peer across all its connections, for metrics. */
  traffic?(): ReadonlyMap<NodeId, PeerTraffic>;

  /** @internal The peers whose latest dial has failed on a certificate, and why. They may still be connected. */
  certificateRefusals?(): ReadonlyMap<NodeId, Failure>;

  /** @internal The connections of clients, and their limit. Undefined before the start. */
  clientConnections?(): { readonly used: number; readonly limit: number } | undefined;

  /** @internal Prepares the calls of `AppHost.threadCalls`. It is replaced at each change of the certificates. */
  readonly threadCaller?: ThreadCaller | undefined;

  /** Ends every connection and listener, and everything that `start` began. Idempotent. */
  close(): Promise<void>;
}

export interface CallOptions {
  readonly signal?: AbortSignal;
  /** The timeout in milliseconds. Also sent to the node. */
  readonly timeout?: number;
  readonly traceparent?: string;
  /** W3C `tracestate`. Sent only with a `traceparent`, and truncated to the entries that fit. */
  readonly tracestate?: string;
  readonly credential?: string;
  /** Set by a node that forwards a call. Default: false. */
  readonly forwarded?: boolean;
}

/** Receives the result of a call once, like a promise's resolvers. Neither method throws. */
export interface ResponseEnd {
  resolve(response: ServiceResponse): void;
  reject(error: unknown): void;
}

/** One client connection. Many calls may be in flight. */
export interface ClientConnection {
  /**
   * The request is copied or encoded before this returns, so the caller may reuse its memory immediately.
   * @throws {RaftError} as the server raised it, or `UnavailableError` if the connection broke. The outcome is then
   * `unknown` if the request may have arrived.
   */
  call(request: ServiceRequest, options?: CallOptions): Promise<ServiceResponse>;
  /**
   * Optional: like `call`, but without a promise or a copy. The caller must not mutate the request. `end` is never
   * settled synchronously.
   */
  callThen?(request: ServiceRequest, options: CallOptions, end: ResponseEnd): void;
  /** Streams responses until the server ends, the caller leaves the loop, or `signal` fires; throws as `call` does. */
  stream(request: StreamRequest, options?: CallOptions): AsyncIterable<StreamItem>;
  /**
   * Sends `messages` while yielding responses. Starts when iterated. Like `stream`, it ends when the responses end,
   * even if `messages` has not. Absent if the transport does not support it.
   *
   * A message is pulled only when the node has capacity, and is copied or encoded before the next is pulled. `return`
   * is called on `messages` when the call ends. An error from `messages` ends the call and is rethrown here.
   * @throws {MethodNotFoundError} also if the node's build predates duplex calls.
   */
  duplex?(
    request: InvokeDuplexRequest,
    messages: AsyncIterable<Uint8Array>,
    options?: CallOptions,
  ): AsyncIterable<InvokeItem>;
  /**
   * A counter that grows with any evidence that the node is alive, such as received bytes. It must not grow while the
   * node is stopped or unreachable. If undefined, only responses count as evidence.
   */
  readonly received?: number;
  /** @internal The responses to the early calls that were sent, by the identity of their requests. */
  readonly early?: ReadonlyMap<ServiceRequest, Promise<ServiceResponse>> | undefined;
  /**
   * Present if the connection replaces its socket, as it does for new certificates. The replacement may reach another
   * process, so `prepare` gets it first, and rejects to refuse it. A function that it returns is called at the switch.
   * @internal
   */
  onReplacement?(prepare: (next: ClientConnection, signal: AbortSignal) => Promise<(() => void) | undefined>): void;
  /** Resolves when the connection has ended, for whatever reason. */
  readonly closed: Promise<void>;
  close(): Promise<void>;
}

/** The client side of a transport. */
export interface ClientTransport {
  /** @internal Whether `connect` takes early calls. They bypass wrappers, so each wrapper must agree to them. */
  readonly sendsEarly?: boolean | undefined;
  /** Optional: checks the syntax of an address. @throws {InvalidArgumentError} */
  checkAddress?(address: string): void;
  /**
   * @throws {UnavailableError} if nothing responds at the address.
   * @throws {ProtocolError} if a different kind of server responds.
   */
  connect(address: string, options?: { readonly signal?: AbortSignal }): Promise<ClientConnection>;
}

export interface RefusalDetails {
  /** Why the connection was refused, for programs: a value of `RaftError.reason`. */
  readonly kind?: string | undefined;
  /** The peer, if a dial of this node has failed. */
  readonly dialled?: NodeId | undefined;
}
