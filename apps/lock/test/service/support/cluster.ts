import { decodeMessage, proto } from '@lolraft/lock-client';
import { sessionBytes } from '@lolraft/lock-client/internal';
import {
  type CallContext,
  type MountedMethod,
  type NodeId,
  RaftError,
  type RaftGroup,
  RaftHost,
  type RaftStorage,
  type RestoreSource,
} from '@lolraft/raft-core';
import { MemorySnapshots, VirtualClock } from '@lolraft/raft-testkit';
import { MemoryCluster, type NodeDefaults, nodeIds } from '@lolraft/tool-cluster-kit';
import { LockApp, LockFeed, LockService, type LockServiceOptions, type SessionId } from '../../../src/index.js';

export const sid = (n: number): SessionId => n.toString(16).padStart(32, '0') as SessionId;
export const sessionOf = (n: number): Uint8Array => sessionBytes(sid(n));

export interface Node {
  readonly id: NodeId;
  readonly host: RaftHost;
  readonly group: RaftGroup;
  readonly disk: RaftStorage;
  readonly app: LockApp;
  readonly feed: LockFeed;
  readonly service: LockService;
}

const TYPES = {
  OpenSession: [proto.OpenSessionRequest, proto.OpenSessionResponse],
  KeepAlive: [proto.KeepAliveRequest, proto.KeepAliveResponse],
  CloseSession: [proto.CloseSessionRequest, proto.CloseSessionResponse],
  Acquire: [proto.AcquireRequest, proto.AcquireResponse],
  Release: [proto.ReleaseRequest, proto.ReleaseResponse],
  Leave: [proto.LeaveRequest, proto.LeaveResponse],
  Proclaim: [proto.ProclaimRequest, proto.ProclaimResponse],
  Submit: [proto.SubmitRequest, proto.SubmitResponse],
  Poll: [proto.PollRequest, proto.PollResponse],
  Check: [proto.CheckRequest, proto.CheckResponse],
  Describe: [proto.DescribeRequest, proto.DescribeResponse],
  ListObjects: [proto.ListObjectsRequest, proto.ListObjectsResponse],
  ListSessions: [proto.ListSessionsRequest, proto.ListSessionsResponse],
  Namespace: [proto.NamespaceRequest, proto.NamespaceResponse],
  Break: [proto.BreakRequest, proto.BreakResponse],
  SetQuotas: [proto.SetQuotasRequest, proto.SetQuotasResponse],
} as const;

type Name = keyof typeof TYPES;
type RequestOf<N extends Name> = Parameters<(typeof TYPES)[N][0]['encode']>[0];
type ResponseOf<N extends Name> = ReturnType<(typeof TYPES)[N][1]['decode']>;

export function contextOf(signal: AbortSignal = new AbortController().signal): CallContext {
  return { signal, remaining: undefined, traceparent: undefined, credential: undefined, forwarded: false };
}

interface ClusterOptions extends Partial<LockServiceOptions> {
  /** Whether nodes forward calls to the leader. */
  readonly forward?: boolean;
  /** The backup to bootstrap from. */
  readonly restore?: RestoreSource;
}

/** Nodes with the lock service, on a clock that the test advances. */
export class Cluster extends MemoryCluster<Node, ClusterOptions> {
  declare readonly clock: VirtualClock;
  protected override readonly callTimeout = 5_000;

  static async start(count = 3, options: ClusterOptions = {}): Promise<Cluster> {
    const cluster = new Cluster({ name: 'lock', ids: nodeIds(count), clock: new VirtualClock() });
    await cluster.start(cluster.ids, options);
    await cluster.leader();
    return cluster;
  }

  protected async createNode(defaults: NodeDefaults, { forward = false, restore, ...options }: ClusterOptions = {}) {
    const { clock, storage } = defaults;
    const feed = new LockFeed();
    const app = new LockApp({ onEvents: feed.listener });
    let service: LockService | undefined;
    const host = await RaftHost.start({
      ...defaults,
      groups: { main: { app, ...(restore && { restore }) } },
      snapshots: new MemorySnapshots(),
      ...(forward && { forward: { transport: this.network.client() } }),
      limits: { maxPendingWrites: 200_000, maxPendingReads: 200_000 },
      services: (own) => {
        service = new LockService({ group: own.group('main'), events: own.events, app, feed, clock }, options);
        return [service.mounted];
      },
    });
    return { id: host.id, host, group: host.group('main'), disk: storage, app, feed, service: service! };
  }

  protected override closeNode({ service, host }: Node): Promise<void> {
    service.close();
    return host.close();
  }

  protected override leads({ service }: Node): boolean {
    return service.status().keepsSessions;
  }

  /** Delivers a call as a transport would. It settles only while the clock runs. */
  call<N extends Name>(node: Node, name: N, request: RequestOf<N>, context = contextOf()): Promise<ResponseOf<N>> {
    const [requestType, responseType] = TYPES[name];
    const method: MountedMethod | undefined = node.service.mounted.methods[name];
    if (method?.kind !== 'unary') throw new Error(`${name} is not a unary method`);
    const bytes = (requestType.encode as (message: unknown) => { finish(): Uint8Array })(request).finish();
    const response = method
      .handle(bytes, context)
      .then((value) => decodeMessage<ResponseOf<N>>(name, responseType as never, value));
    // Avoid an unhandled rejection. A later `await` still sees the error.
    response.catch(() => undefined);
    return response;
  }

  override async fails(call: Promise<unknown>, what?: string, within?: number): Promise<RaftError> {
    const error = await super.fails(call, what, within);
    if (error instanceof RaftError) return error;
    throw error;
  }

  async request<N extends Name>(node: Node, name: N, request: RequestOf<N>): Promise<ResponseOf<N>> {
    return this.done(this.call(node, name, request), name);
  }

  open(node: Node, n: number, ttl = 10_000): Promise<ResponseOf<'OpenSession'>> {
    return this.request(node, 'OpenSession', { session: sessionOf(n), owner: `owner ${n}`, ttl });
  }

  acquire(
    node: Node,
    n: number,
    request: number,
    name: string,
    wait: Pick<RequestOf<'Acquire'>, 'waitFor' | 'waitOpen' | 'queue' | 'want'> = {},
    context = contextOf(),
  ): Promise<ResponseOf<'Acquire'>> {
    return this.call(node, 'Acquire', { session: sessionOf(n), request, name, want: { mutex: {} }, ...wait }, context);
  }

  async keep(node: Node, ...sessions: number[]): Promise<number[]> {
    const { sessions: kept } = await this.request(node, 'KeepAlive', { sessions: sessions.map(sessionOf) });
    return kept.map(({ ttl }) => ttl ?? 0);
  }
}
