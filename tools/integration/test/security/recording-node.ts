import {
  DEFAULT_GROUP,
  type CallContext,
  type ClientConnection,
  type LocalIdentity,
  type NodeId,
  type PeerIdentity,
  type ReceivedEnvelope,
  type ServiceRequest,
  type ServiceResponse,
  type StreamItem,
  type TransportHandlers,
} from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import type { NodeOptions, NodeTransport, TransportUnderTest } from './transports.js';

export interface RecordingNodeOptions extends NodeOptions {
  readonly cluster?: string;
  readonly incarnation?: number;
}

export const QUERY: ServiceRequest = {
  type: 'query',
  group: DEFAULT_GROUP,
  level: { type: 'linearizable' },
  payload: new Uint8Array(),
};

export const WRITE: ServiceRequest = {
  type: 'write',
  group: DEFAULT_GROUP,
  session: 0,
  sequence: 0,
  window: 0,
  payload: new Uint8Array(1),
};

export const TRANSFER: ServiceRequest = { type: 'transferLeadership', group: DEFAULT_GROUP, target: undefined };

/** A transport with handlers that record all events and respond to every call. */
export class RecordingNode implements TransportHandlers {
  readonly id: NodeId;
  readonly transport: NodeTransport;
  readonly refused: string[] = [];
  readonly downs: string[] = [];
  readonly up = new Set<NodeId>();
  /** The latest heartbeat round received. */
  round = 0;
  readonly calls: { readonly type: string; readonly context: CallContext }[] = [];

  private constructor(id: string, transport: NodeTransport) {
    this.id = id as NodeId;
    this.transport = transport;
  }

  static async start(
    adapter: TransportUnderTest,
    id: string,
    options: RecordingNodeOptions = {},
  ): Promise<RecordingNode> {
    const { cluster = 'c', incarnation = 1, ...rest } = options;
    const recorder = new RecordingNode(id, adapter.node(rest));
    const identity: LocalIdentity = {
      cluster: cluster.repeat(32) as LocalIdentity['cluster'],
      node: recorder.id,
      store: 'd'.repeat(32) as LocalIdentity['store'],
      incarnation,
      clusterVersionMin: 1,
      clusterVersionMax: 1,
    };
    await recorder.transport.start(identity, recorder);
    return recorder;
  }

  get address(): string {
    return this.transport.address;
  }

  get port(): number {
    return Number(new URL(this.address).port);
  }

  reach(...others: readonly RecordingNode[]): void {
    this.transport.setPeers(new Map(others.map(({ id, address }) => [id, address])));
  }

  beat(to: RecordingNode, round: number): void {
    this.transport.send(to.id, [{ group: DEFAULT_GROUP, message: { type: 'heartbeat', term: 1, commit: 0, round } }]);
  }

  wasRefused(pattern: RegExp): boolean {
    return this.refused.some((reason) => pattern.test(reason));
  }

  onMessages(_from: PeerIdentity, envelopes: readonly ReceivedEnvelope[]): void {
    for (const { message } of envelopes) if (message.type === 'heartbeat') this.round = message.round;
  }

  onPeerUp({ node }: PeerIdentity): void {
    this.up.add(node);
  }

  onPeerDown({ node }: PeerIdentity, reason: string): void {
    this.up.delete(node);
    this.downs.push(reason);
  }

  onDropped(): void {}

  onRefused(reason: string): void {
    this.refused.push(reason);
  }

  async onCall(request: ServiceRequest, context: CallContext): Promise<ServiceResponse> {
    this.calls.push({ type: request.type, context });
    switch (request.type) {
      case 'transferLeadership':
        return { type: request.type, leader: this.id, term: 1 };
      default:
        return { type: request.type, index: 1, value: new Uint8Array() } as ServiceResponse;
    }
  }

  async *onStream(): AsyncIterable<StreamItem> {
    yield { type: 'snapshotPart', index: 1, size: 1, offset: 0, bytes: new Uint8Array(1) };
  }
}

/** The code that a call ends with, or `ok`. */
export async function codeOf(work: Promise<unknown>): Promise<string> {
  return work.then(
    () => 'ok',
    (error: unknown) => (error instanceof Error && 'code' in error ? String(error.code) : String(error)),
  );
}

/** Two nodes and a client that must keep working during abuse. */
export class LegitimateTraffic {
  readonly #nodes: readonly [RecordingNode, RecordingNode];
  readonly #connection: ClientConnection;
  readonly #credential: string | undefined;

  constructor(nodes: readonly [RecordingNode, RecordingNode], connection: ClientConnection, credential?: string) {
    this.#nodes = nodes;
    this.#connection = connection;
    this.#credential = credential;
  }

  /** Exchanges heartbeats both ways and makes calls. Throws if that fails or a peer went down. */
  async work(): Promise<void> {
    const [a, b] = this.#nodes;
    for (let i = 0; i < 5; i++) {
      const round = Math.max(a.round, b.round) + 1;
      a.beat(b, round);
      b.beat(a, round);
      const options = this.#credential === undefined ? {} : { credential: this.#credential };
      await Promise.all([
        until(() => a.round >= round && b.round >= round, 'heartbeats arrive'),
        this.#connection.call(QUERY, { timeout: 120_000, ...options }),
      ]);
    }
    for (const { downs } of this.#nodes) if (downs.length > 0) throw new Error(`a node went down: ${downs.join()}`);
  }
}
