import { REQUEST_OVERHEAD_BYTES } from '@lolraft/kvs-client';
import type { AppSecurity } from '@lolraft/cli/serve';
import { connectionLimits } from '@lolraft/cli/serve/internal';
import { DEFAULT_GROUP, GroupNotFoundError, type RaftHost } from '@lolraft/raft-core';
import { HttpError, HttpServer, type HttpTls } from '@lolraft/node';
import { certificateOf } from '@lolraft/node/internal';
import type { TlsOptions } from '@lolraft/transport-kit';
import { certificatesIn, namesOf, nodeNameOf } from '@lolraft/transport-kit/internal';
import type { GrpcServer } from '../grpc/server.js';
import type { NodeMemory } from '../node-memory.js';
import type { Lessor } from '../../service/local-store.js';
import { isFull, type QuotaUse } from '../../machine/quota-use.js';
import type { Store } from '../../machine/state/store.js';
import type { WatchService } from '../../service/watch/watch-service.js';
import { Authenticator } from './auth/authenticator.js';
import { checkOrigin } from './gateway/cors.js';
import { gatewayRoutes, httpFailure } from './gateway/gateway.js';
import { etcdGrpc } from './grpc.js';
import { healthRoutes } from './health.js';
import { LeaseRelay } from './leases/lease-relay.js';
import { ClientUrls } from './methods/members.js';
import { nodeIdAt } from './methods/joining-node.js';
import { EtcdMetrics } from './metrics.js';
import { Readiness } from '../../service/readiness.js';
import { EtcdService } from './service.js';
import { EtcdWebSockets } from './gateway/websocket.js';

/** The grace period of calls in progress when the server closes. */
const CLOSE_MS = 1_000;

export interface EtcdServerOptions {
  readonly host: RaftHost;
  /** This node's state of the default group. */
  readonly state: () => Store;
  /** Frees the unused disk space of this node. */
  readonly defragment: () => Promise<void>;
  readonly quotaUse: () => QuotaUse;
  readonly memory: NodeMemory;
  readonly security: AppSecurity;
  readonly watches: WatchService;
  /** Returns a lessor that calls with this token. */
  readonly lessor: (credential?: string) => Lessor;
  /** The address to listen on: `host:port`, a port, or a URL with host and port. */
  readonly listen: string;
  /** Where clients reach the members, if that is known. */
  readonly members: ReadonlyMap<string, string>;
  readonly maxValueBytes: number;
  /** The origins of web pages that may use the port, or `*`. Default: none. */
  readonly cors?: readonly string[] | undefined;
  /** If the port has its own certificate: whether a client's certificate identifies it. Default: no. */
  readonly clientCertAuth?: boolean | undefined;
}

interface EtcdServerParts {
  readonly http: HttpServer;
  readonly grpc: GrpcServer;
  readonly webSockets: EtcdWebSockets;
  readonly metrics: EtcdMetrics;
  readonly relay: LeaseRelay;
  readonly ended: AbortController;
}

/**
 * etcd's API v3 for the default group of a node: gRPC, and JSON over HTTP/1, HTTP/2 and WebSocket, on one port.
 *
 *     connection ──▶ HttpServer ──HTTP/2──▶ GrpcServer ──▶ EtcdService ──▶ methods ──▶ RaftGroup
 *                        │                     ▼ not gRPC       ▲
 *                        └─────────HTTP/1──▶ gatewayRoutes ─────┘
 */
export class EtcdServer implements AsyncDisposable {
  readonly #http: HttpServer;
  readonly #grpc: GrpcServer;
  readonly #webSockets: EtcdWebSockets;
  readonly #metrics: EtcdMetrics;
  readonly #relay: LeaseRelay;
  readonly #ended: AbortController;

  private constructor({ http, grpc, webSockets, metrics, relay, ended }: EtcdServerParts) {
    this.#http = http;
    this.#grpc = grpc;
    this.#webSockets = webSockets;
    this.#metrics = metrics;
    this.#relay = relay;
    this.#ended = ended;
  }

  /** @throws {InvalidArgumentError | UnavailableError} if the server cannot listen on `listen`. */
  static async start({
    host,
    state,
    quotaUse,
    defragment,
    memory,
    security: nodeSecurity,
    watches,
    lessor,
    listen,
    members,
    maxValueBytes,
    cors = [],
    clientCertAuth = false,
  }: EtcdServerOptions): Promise<EtcdServer> {
    const group = host.groups.get(DEFAULT_GROUP);
    if (group === undefined) throw new GroupNotFoundError(DEFAULT_GROUP);
    const ended = new AbortController();
    const security = nodeSecurity.port ?? nodeSecurity;
    const { tls } = security;
    let nodeTls = nodeSecurity.tls;
    nodeSecurity.onTls((renewed) => {
      nodeTls = renewed;
    });
    warnIfNotNodeCertificate(host, nodeSecurity);
    const onFault = (error: unknown): void =>
      security.warn(
        `a call of etcd's API failed: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`,
      );
    const readiness = new Readiness(group, () => true);
    readiness.follow(host.events, (text) => security.warn(text));
    let { term } = group.status();
    host.events.on('state', (event) => {
      if (event.group === DEFAULT_GROUP) ({ term } = event);
    });
    const isStoreFull = (): boolean => isFull(quotaUse());
    const ignoresCertificateNames = nodeSecurity.port !== undefined && !clientCertAuth;
    const warn = (text: string): void => security.warn(text);
    const callers = new Authenticator({ group, state, security, ignoresCertificateNames, lessor, warn });
    const relay = new LeaseRelay(group, nodeSecurity);
    const service = new EtcdService({
      group,
      state,
      memory,
      defragment,
      isFull: isStoreFull,
      callers,
      store: (credential) => callers.store(credential),
      relayedStore: (credential) => callers.store(credential, (token) => relay.lessor(token)),
      watches,
      readiness,
      nodeIdAt: (address, call) => nodeIdAt(address, host.clusterId, call, nodeTls),
      urls: new ClientUrls(() => new URL(http.url), members),
      term: () => term,
      signal: ended.signal,
      onFault,
    });
    const maxRequestBytes = maxValueBytes + REQUEST_OVERHEAD_BYTES;
    const grpc = etcdGrpc(service, maxRequestBytes, onFault, security);
    const webSockets = new EtcdWebSockets(service, grpc.memory);
    const address = listen.replace(/^https?:\/\//, '').replace(/\/$/, '');
    const metrics = new EtcdMetrics(host, group, quotaUse);
    const routes = [
      ...gatewayRoutes(service, maxRequestBytes),
      ...healthRoutes(group, readiness, isStoreFull),
      metrics.route,
    ];
    const maxBodyBytes = Math.max(...routes.map((route) => route.maxBodyBytes ?? 0));
    const http: HttpServer = await HttpServer.start({
      listen: address,
      routes,
      maxConnections: connectionLimits().app,
      ...(tls === undefined ? undefined : { tls: httpTls(tls) }),
      onHttp2: (socket, drain) =>
        grpc.accept(socket, { maxBodyBytes, respond: (request) => http.respond(request) }, drain),
      onWebSocket: (request, head) => webSockets.accept(request, head),
      cors(request) {
        const { method, headers, socket } = request;
        // Probes and metrics are plain GET requests, and need no credential.
        const isCall = method !== 'GET' || headers.upgrade !== undefined;
        const problem = isCall
          ? security.proxyProblem?.((name) => headers[name], { certificate: certificateOf(socket) })
          : undefined;
        if (problem !== undefined) throw new HttpError(403, problem);
        return checkOrigin(cors, request, !security.hasPolicy() && http.mayBeRebound(headers));
      },
      errorResponse: httpFailure,
      onError: onFault,
    });
    security.onTls((renewed) => http.renewTls(httpTls(renewed)));
    return new EtcdServer({ http, grpc, webSockets, metrics, relay, ended });
  }

  /** The URL of the server on this machine. */
  get url(): string {
    return this.#http.url;
  }

  /** Closes the server, and gives calls in progress a short grace period. */
  async close(): Promise<void> {
    this.#grpc.close(CLOSE_MS);
    this.#webSockets.close();
    await this.#http.close();
    this.#ended.abort();
    this.#grpc.destroy();
    this.#metrics[Symbol.dispose]();
    await this.#relay.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

function httpTls({ cert, key, ca, require }: TlsOptions): HttpTls {
  const clientAuth = { requireCertificate: require === 'everybody', requestCertificate: ca !== undefined };
  return { cert, key, ...(ca === undefined ? undefined : { ca, ...clientAuth }) };
}

/** Warns if the certificate does not name this node. It is no error, since a single node works with any certificate. */
function warnIfNotNodeCertificate({ id, clusterId }: RaftHost, security: AppSecurity): void {
  const [own] = certificatesIn(security.tls?.cert);
  const name = nodeNameOf(security.tls, clusterId).of(id);
  if (own === undefined || namesOf(own.toLegacyObject()).includes(name)) return;
  security.warn(
    `tlsCert is not for ${name}, so other nodes refuse it. If it is etcd's, pass it as --cert-file and --key-file, ` +
      `and run "raftctl cert create-node ${id}" for --tls-cert. Or set --tls-node-name to the pattern of its name`,
  );
}
