import type { AccessRole } from '../model/access.js';
import type { ClusterId, NodeId, StoreId } from '../model/ids.js';
import type { PeerEnvelope, ReceivedEnvelope } from '../model/messages.js';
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

/** Who is at the other end of a peer connection, as its handshake said. */
export interface PeerIdentity {
  readonly node: NodeId;
  readonly store: StoreId;
  /** Drawn at each start of a host: tells a restarted peer from its former self. */
  readonly incarnation: number;
  /** Range of cluster versions that the peer's build understands. */
  readonly clusterVersionMin: number;
  readonly clusterVersionMax: number;
  /** Largest message that the peer receives, as its `TransportCapabilities` say. Undefined where it does not tell. */
  readonly maxMessageBytes?: number;
  /** Its build knows groups at rest (see `HostBeat`). Nobody rests on the word of one that does not say so. */
  readonly rests?: boolean;
  /** Its build knows `PeerRequest`. No request is sent to a peer that does not say so. */
  readonly responds?: boolean;
  /**
   * Earlier starts of its store, at most 16 integers from 0 to 2^53 - 1. They tell the store from an old copy of it.
   * A transport carries them unchanged, also an empty list. Absent if the peer keeps no history.
   */
  readonly history?: readonly number[];
}

/** What the host tells its transport about itself; the content of its handshakes. */
export interface LocalIdentity extends PeerIdentity {
  readonly cluster: ClusterId;
}

/** What accompanies a call from a client. */
export interface CallContext {
  /** Fires when the caller gave up, its connection broke, or its deadline passed. */
  readonly signal: AbortSignal;
  /** Milliseconds that the caller still waits; undefined where it named no deadline. */
  readonly remaining: number | undefined;
  /** W3C `traceparent`, where the caller sent one. */
  readonly traceparent: string | undefined;
  /** W3C `tracestate`, where one came with it. Absent also where the transport does not carry it. */
  readonly tracestate?: string | undefined;
  /** The caller's bearer credential, where it sent one. Never logged. */
  readonly credential: string | undefined;
  /** Another node has passed the call on: it is not passed on again. */
  readonly forwarded: boolean;
  /** Whether this process itself asks, and no client. Default: no. */
  readonly isLocal?: boolean;
  /** Where the caller is, for people; undefined where the transport does not say. */
  readonly remote?: string | undefined;
  /**
   * Undefined: there is room for an answer on the caller's connection. Else work for it had better wait until the promise resolves, and ask
   * again then. Left out where the transport does not say.
   */
  room?(): Promise<void> | undefined;
}

/**
 * What a transport reports. The handlers are called from the event loop, never from within a call into the transport,
 * never before `start` or after `close` has resolved, and do not throw.
 */
export interface TransportHandlers {
  /**
   * Services of the app, beside the one that every node has. Requests for them come through `onCall` and `onStream` like all
   * others, so a transport need not look here; one that other programs speak, such as gRPC, offers them under their own names.
   */
  readonly services?: readonly ServiceDescription[];
  /**
   * The role that a request needs here, where apps and services have a say. Absent: what `roleOf` says of it.
   * @throws {RaftError} for a request that no role could make.
   */
  roleOf?(request: AnyRequest): AccessRole;
  /**
   * Messages of one peer in the order of their classes' queues. Entry batches, and chunks of snapshots, own their bytes or
   * share a block that nothing else writes to. Entry batches are verified; a chunk is its receiver's to verify. What a newer build
   * wrote, and this one cannot read, is told as `NotUnderstood`.
   */
  onMessages(from: PeerIdentity, envelopes: readonly ReceivedEnvelope[]): void;
  /**
   * Whether the cluster has bound this very store to the peer's id. Two nodes may answer to one id, where clusters are mixed up: a connection with
   * the one that is known is not given up for one with another, and takes the place of it. Absent: nobody is known.
   */
  knows?(peer: PeerIdentity): boolean;
  /** A connection to the peer has passed its handshake. Also called when a new one replaces an old one, after `onPeerDown`. */
  onPeerUp(peer: PeerIdentity): void;
  /** The peer's connection has closed: with a reason for people. */
  onPeerDown(peer: PeerIdentity, reason: string): void;
  /**
   * Optional to call: a node did not answer at the address of `setPeers`, and did at this one, which it says is its own. Peers tell
   * it of this node too.
   */
  onFound?(node: NodeId, address: string): void;
  /** Optional to call: a node of another cluster has responded at the address of `node`. Called at each such dial. */
  onOtherCluster?(node: NodeId, address: string, cluster?: string): void;
  /**
   * Optional to call: `peer` belongs to another cluster, and has dialled this node by its id. Only after the checks of
   * certificates. `address` is the one that the peer states.
   */
  onDialledByOtherCluster?(peer: NodeId, address: string | undefined): void;
  /**
   * Optional to call: `peer` has refused this process, because another process with this node's store has responded to
   * it since this one connected. So this store is a copy of one that runs. Never called for a process whose incarnation
   * is in the other one's `history`. May be called again at each dial.
   */
  onOriginalRunning?(peer: NodeId): void;
  /** Messages that were dropped because a bounded queue was full, or no connection was there. */
  onDropped(peer: NodeId, messages: number): void;
  /** A connection was refused, or a dial failed: for events and logs. */
  onRefused(reason: string, remote: string): void;
  /**
   * Answers a client's call; a rejection with a `RaftError` goes to the caller as it is. The payload of a write or a
   * query is copied before this returns, so it may be a view of what was received. `answererOf` asks without a promise.
   */
  onCall(request: ServiceRequest, context: CallContext): Promise<ServiceResponse>;
  /**
   * Answers a client's call with a sequence. The transport asks for the next item only when there is room on the
   * connection, and calls `return` when the client has gone.
   */
  onStream(request: StreamRequest, context: CallContext): AsyncIterable<StreamItem>;
  /**
   * Answers a call that streams both ways. What was said of `onStream` is so here too. `messages` ends with the caller's half; where the call
   * is over before, it throws why. The transport takes no more from the caller than a bounded number of bytes that nobody has read
   * yet, and keeps no other call waiting for them. Absent: there are no such calls.
   */
  onDuplex?(
    request: InvokeDuplexRequest,
    messages: AsyncIterable<Uint8Array>,
    context: CallContext,
  ): AsyncIterable<InvokeItem>;
}

/** What went to a peer and came from it; never becomes less while the transport remembers the peer. */
export interface PeerTraffic {
  readonly messagesSent: number;
  /** Of encoded messages, as they were handed to the network; without what frames and sockets add. */
  readonly bytesSent: number;
  readonly messagesReceived: number;
  readonly bytesReceived: number;
}

export interface TransportCapabilities {
  /**
   * Largest message, in bytes of payload, that it carries whole, both ways. Entries that do not fit in one never
   * enter the log.
   */
  readonly maxMessageBytes: number;
  /**
   * Milliseconds after `start` within which a running peer that knows this node's address has dialled it. A node
   * bootstraps no cluster by itself before. Absent: no time is needed.
   */
  readonly redialTime?: number;
}

/**
 * Carries messages between peers and calls from clients. Peer messages are lossy, unduplicated and, within a class (see
 * `classOf`), ordered while a connection lives; `control` overtakes `bulk`, and both overtake `background`, which `bulk`
 * without end does not keep waiting for ever. Queues are bounded, each class for itself: over the bound, messages are dropped
 * and counted, never kept.
 */
export interface Transport {
  readonly capabilities: TransportCapabilities;

  /**
   * Listens and begins to deliver.
   * @throws where the listening address cannot be had; the message names it.
   */
  start(identity: LocalIdentity, handlers: TransportHandlers): Promise<void>;

  /** Where others reach this node, once started; by default the listening address. */
  readonly address: string;

  /**
   * Optional: whether a member can be reached at an address, as far as its form tells. Asked before one is taken into a configuration.
   * @throws {InvalidArgumentError} that says how such an address is written.
   */
  checkAddress?(address: string): void;

  /**
   * The peers to keep connections to, by address. Replaces the last set: a connection that this side dialled to a peer that is
   * not in it closes once it is idle, so that what was sent before goes out; one that the peer dialled is the peer's to close. A
   * peer whose address has changed is dialled there, and the connection to the former one goes.
   * @param others where a peer may be if it does not answer at its address. A transport may take no notice of them; one that does
   * tells of what it finds there (`TransportHandlers.onFound`).
   */
  setPeers(peers: ReadonlyMap<NodeId, string>, others?: ReadonlyMap<NodeId, string>): void;

  /**
   * Optional: whether `node` of this cluster takes connections at an address now; without `node`, whether any process
   * does. True if the transport cannot tell which node it is. Called before a member is moved away from the address.
   */
  isOpen?(address: string, node?: NodeId): Promise<boolean>;

  /**
   * Queues messages to a peer. Synchronous, never throws for a peer's sake; returns false where they were dropped.
   * The connection may be one that the peer opened, also of a peer that `setPeers` does not name (rule 8). What is sent in
   * one turn of the event loop leaves together.
   */
  send(to: NodeId, envelopes: readonly PeerEnvelope[]): boolean;

  /** Optional: what went to and came from each peer that it knows, over all its connections. For metrics. */
  traffic?(): ReadonlyMap<NodeId, PeerTraffic>;

  /** Ends every connection and listener, and everything that `start` began. Idempotent. */
  close(): Promise<void>;
}

export interface CallOptions {
  readonly signal?: AbortSignal;
  /** Milliseconds that the caller waits; sent along. */
  readonly timeout?: number;
  readonly traceparent?: string;
  /** W3C `tracestate`; it goes nowhere without a `traceparent`. Of a long one, as many entries as there is room for. */
  readonly tracestate?: string;
  readonly credential?: string;
  /** This is a node that passes on what it was asked; by default false. */
  readonly forwarded?: boolean;
}

/** Hears once how a call has ended, as a promise would. Neither method throws. */
export interface ResponseEnd {
  resolve(response: ServiceResponse): void;
  reject(error: unknown): void;
}

/** One client connection. Many calls may be in flight. */
export interface ClientConnection {
  /**
   * The request is copied or encoded before this returns: its caller may use the memory again at once, however long
   * the connection takes.
   * @throws {RaftError} as the server raised it; `UnavailableError` where the connection broke, `unknown` if the request
   * may have arrived.
   */
  call(request: ServiceRequest, options?: CallOptions): Promise<ServiceResponse>;
  /**
   * Optional: as `call`, without a promise and without a copy, for a caller that never changes the request. `end` is not told before this
   * has returned.
   */
  callThen?(request: ServiceRequest, options: CallOptions, end: ResponseEnd): void;
  /** Ends when the server ends it, when the caller leaves the loop, or when `signal` fires; throws as `call` does. */
  stream(request: StreamRequest, options?: CallOptions): AsyncIterable<StreamItem>;
  /**
   * Sends `messages` while it brings the answers. Begins when it is read, and ends as `stream` does: when the answers end, whether the messages
   * have or not. `messages` is asked for the next one only when the node has room for it, and put away (`return`) when the call is over. What
   * it throws ends the call, and is thrown here. Each message is copied or encoded before the next one is asked for. Absent: the transport has no
   * such calls.
   * @throws {MethodNotFoundError} also where the node's build is older than such calls.
   */
  duplex?(
    request: InvokeDuplexRequest,
    messages: AsyncIterable<Uint8Array>,
    options?: CallOptions,
  ): AsyncIterable<InvokeItem>;
  /**
   * Grows with whatever proves that the node lives, be it no answer: bytes that were received, say. One that is stopped, or not
   * reached, must not have it grow. Undefined where the transport does not know: then only answers count.
   */
  readonly received?: number;
  /** Resolves when the connection has ended, for whatever reason. */
  readonly closed: Promise<void>;
  close(): Promise<void>;
}

/** The client's half of a transport. */
export interface ClientTransport {
  /** Optional: whether an address can be one, as far as its form tells. @throws {InvalidArgumentError} */
  checkAddress?(address: string): void;
  /**
   * @throws {UnavailableError} where nobody answers.
   * @throws {ProtocolError} where somebody else does.
   */
  connect(address: string, options?: { readonly signal?: AbortSignal }): Promise<ClientConnection>;
}
