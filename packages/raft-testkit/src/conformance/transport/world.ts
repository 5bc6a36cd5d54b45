import {
  ClosedError,
  clusterId,
  nodeId,
  storeId,
  type CallContext,
  type ClientConnection,
  type ClusterId,
  type InvokeDuplexRequest,
  type InvokeItem,
  type LocalIdentity,
  type NodeId,
  type PeerEnvelope,
  type PeerIdentity,
  type ReceivedEnvelope,
  type PeerMessage,
  type ServiceRequest,
  type ServiceResponse,
  type StreamItem,
  type StreamRequest,
  type Transport,
  type TransportHandlers,
} from '@lolraft/raft-core';
import type { LinkShape } from '../../link/shape.js';
import { check } from '../checks.js';
import type { TransportFactory, TransportLink, TransportSettings } from './suite.js';

export const CLUSTER = clusterId('c'.repeat(32));

export interface NodeSettings {
  readonly cluster?: ClusterId;
  readonly incarnation?: number;
  readonly history?: readonly number[];
  readonly onCall?: (request: ServiceRequest, context: CallContext) => Promise<ServiceResponse>;
  readonly onStream?: (request: StreamRequest, context: CallContext) => AsyncIterable<StreamItem>;
  readonly onDuplex?: NonNullable<TransportHandlers['onDuplex']>;
}

export interface Arrival {
  readonly from: PeerIdentity;
  readonly envelope: ReceivedEnvelope;
}

/** Wraps a transport and records all its events. */
export class TestNode implements TransportHandlers {
  readonly id: NodeId;
  readonly transport: Transport;
  readonly identity: LocalIdentity;
  readonly arrived: Arrival[] = [];
  readonly ups: PeerIdentity[] = [];
  readonly downs: { readonly peer: PeerIdentity; readonly reason: string }[] = [];
  readonly refused: string[] = [];
  /** The peers that have refused this node as a copy. */
  readonly refusedAsCopy: NodeId[] = [];
  readonly #up = new Map<NodeId, PeerIdentity>();
  readonly #dropped = new Map<NodeId, number>();
  readonly #settings: NodeSettings;
  /** Called synchronously for each message that arrives. */
  onArrival: ((arrival: Arrival) => void) | undefined;
  /** Violations of the `Transport` contract. Empty if the transport is correct. */
  readonly faults: string[] = [];
  #sending = false;
  #closed = false;

  constructor(factory: TransportFactory, name: string, settings: NodeSettings, transport: TransportSettings) {
    this.id = nodeId(name);
    this.#settings = settings;
    this.transport = factory.create(transport);
    let code = 0;
    for (const character of name) code = (code * 31 + character.charCodeAt(0)) >>> 0;
    this.identity = {
      cluster: settings.cluster ?? CLUSTER,
      node: this.id,
      store: storeId(code.toString(16).padStart(32, '0')),
      incarnation: settings.incarnation ?? 1,
      clusterVersionMin: 1,
      clusterVersionMax: 1,
      ...(settings.history === undefined ? undefined : { history: settings.history }),
    };
  }

  async start(): Promise<this> {
    await this.transport.start(this.identity, this);
    return this;
  }

  async close(): Promise<void> {
    await this.transport.close();
    this.#closed = true;
  }

  get address(): string {
    return this.transport.address;
  }

  /** Sets the peers, each as a node or as a pair of id and address. */
  setPeers(...peers: readonly (TestNode | readonly [NodeId, string])[]): void {
    this.transport.setPeers(new Map(peers.map((peer) => (peer instanceof TestNode ? [peer.id, peer.address] : peer))));
  }

  send(to: TestNode, ...messages: readonly PeerMessage[]): boolean {
    return this.sendTo(
      to.id,
      messages.map((message) => envelope(message)),
    );
  }

  sendTo(to: NodeId, envelopes: readonly PeerEnvelope[]): boolean {
    this.#sending = true;
    try {
      return this.transport.send(to, envelopes);
    } finally {
      this.#sending = false;
    }
  }

  isUp(peer: TestNode): boolean {
    return this.#up.has(peer.id);
  }

  dropped(peer: NodeId): number {
    return this.#dropped.get(peer) ?? 0;
  }

  /** The messages received from `peer`, except `notUnderstood`. */
  messagesFrom(peer: TestNode): PeerMessage[] {
    return this.arrived.flatMap(({ from, envelope: { message } }) =>
      from.node === peer.id && message.type !== 'notUnderstood' ? [message] : [],
    );
  }

  #checkCallback(handler: string): void {
    if (this.#closed) this.faults.push(`${handler} was called after close had resolved`);
    if (this.#sending) this.faults.push(`${handler} was called from within send`);
  }

  onMessages(from: PeerIdentity, envelopes: readonly ReceivedEnvelope[]): void {
    this.#checkCallback('onMessages');
    if (!this.#up.has(from.node)) this.faults.push(`messages of ${from.node} came before it was up`);
    for (const each of envelopes) {
      const arrival = { from, envelope: each };
      this.arrived.push(arrival);
      this.onArrival?.(arrival);
    }
  }

  onPeerUp(peer: PeerIdentity): void {
    this.#checkCallback('onPeerUp');
    if (this.#up.has(peer.node)) this.faults.push(`${peer.node} came up twice without going down`);
    this.#up.set(peer.node, peer);
    this.ups.push(peer);
  }

  onPeerDown(peer: PeerIdentity, reason: string): void {
    this.#checkCallback('onPeerDown');
    if (this.#up.get(peer.node)?.incarnation !== peer.incarnation)
      this.faults.push(`${peer.node} went down without being up`);
    this.#up.delete(peer.node);
    this.downs.push({ peer, reason });
  }

  onDropped(peer: NodeId, messages: number): void {
    this.#checkCallback('onDropped');
    this.#dropped.set(peer, this.dropped(peer) + messages);
  }

  onOriginalRunning(peer: NodeId): void {
    this.#checkCallback('onOriginalRunning');
    this.refusedAsCopy.push(peer);
  }

  onRefused(reason: string): void {
    this.#checkCallback('onRefused');
    this.refused.push(reason);
  }

  onCall(request: ServiceRequest, context: CallContext): Promise<ServiceResponse> {
    this.#checkCallback('onCall');
    return this.#settings.onCall?.(request, context) ?? Promise.reject(new ClosedError('the service'));
  }

  onStream(request: StreamRequest, context: CallContext): AsyncIterable<StreamItem> {
    this.#checkCallback('onStream');
    if (this.#settings.onStream === undefined) throw new ClosedError('the service');
    return this.#settings.onStream(request, context);
  }

  onDuplex(
    request: InvokeDuplexRequest,
    messages: AsyncIterable<Uint8Array>,
    context: CallContext,
  ): AsyncIterable<InvokeItem> {
    this.#checkCallback('onDuplex');
    if (this.#settings.onDuplex === undefined) throw new ClosedError('the service');
    return this.#settings.onDuplex(request, messages, context);
  }
}

export function envelope(message: PeerMessage, group = 'main'): PeerEnvelope {
  return { group: group as PeerEnvelope['group'], message };
}

const DEFAULT_TIMEOUT = 60_000;

/** Tracks the nodes and connections of a test case, so that they are closed even if it fails. */
export class World {
  readonly #factory: TransportFactory;
  readonly #timeout: number;
  readonly #nodes: TestNode[] = [];
  readonly #connections: ClientConnection[] = [];
  readonly #links: TransportLink[] = [];

  constructor(factory: TransportFactory) {
    this.#factory = factory;
    this.#timeout = factory.patience ?? DEFAULT_TIMEOUT;
  }

  /** Resolves once the condition holds. Polls, because no suitable event is common to all transports. */
  async until(what: string, condition: () => boolean): Promise<void> {
    const end = performance.now() + this.#timeout;
    while (!condition()) {
      check(performance.now() < end, `waited ${this.#timeout} ms and timed out, expecting that ${what}`);
      await new Promise((resolve) => setTimeout(resolve, 2));
    }
  }

  /** Rejects if the promise does not settle in time. */
  async settled<T>(what: string, promise: Promise<T>): Promise<T> {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const late = new Promise<never>((_resolve, reject) => {
      timer = setTimeout(() => reject(new Error(`${what} has not settled in ${this.#timeout} ms`)), this.#timeout);
    });
    try {
      return await Promise.race([promise, late]);
    } finally {
      clearTimeout(timer);
    }
  }

  /** A node that has not been started. */
  prepare(name: string, settings: NodeSettings = {}, transport: TransportSettings = {}): TestNode {
    const node = new TestNode(this.#factory, name, settings, transport);
    this.#nodes.push(node);
    return node;
  }

  node(name: string, settings: NodeSettings = {}, transport: TransportSettings = {}): Promise<TestNode> {
    return this.prepare(name, settings, transport).start();
  }

  /** Two nodes with a connection. */
  async pair(transport: TransportSettings = {}): Promise<readonly [TestNode, TestNode]> {
    const a = await this.node('a', {}, transport);
    const b = await this.node('b', {}, transport);
    a.setPeers(b);
    b.setPeers(a);
    await this.connected(a, b);
    return [a, b];
  }

  async connected(a: TestNode, b: TestNode): Promise<void> {
    await this.until(`${a.id} and ${b.id} see each other`, () => a.isUp(b) && b.isUp(a));
  }

  /** Starts a proxy before the node. */
  async link(node: TestNode, shape: Partial<LinkShape>): Promise<TransportLink> {
    check(this.#factory.link !== undefined, 'the factory has no link');
    const link = await this.#factory.link(node.address, shape);
    this.#links.push(link);
    return link;
  }

  /** The bytes that all links have delivered, in both directions. */
  get linkBytes(): number {
    return this.#links.reduce((sum, { bytes }) => sum + bytes.up + bytes.down, 0);
  }

  async connect(node: TestNode | TransportLink): Promise<ClientConnection> {
    const connection = await this.#factory.createClient().connect(node.address);
    this.#connections.push(connection);
    return connection;
  }

  async close(): Promise<void> {
    await Promise.all(this.#links.map((link) => link.close()));
    await Promise.all(this.#connections.map((connection) => connection.close()));
    await Promise.all(this.#nodes.map((node) => node.close()));
  }

  faults(): string[] {
    return this.#nodes.flatMap((node) => node.faults.map((fault) => `${node.id}: ${fault}`));
  }
}

/** Runs a case in a new `World`, closes it, and checks that no transport violated its contract. */
export async function inWorld(factory: TransportFactory, body: (world: World) => Promise<void>): Promise<void> {
  const world = new World(factory);
  try {
    await body(world);
  } finally {
    await world.close();
  }
  const faults = world.faults();
  if (faults.length > 0) throw new Error(faults.join('; '));
}
