import { PermissionDeniedError, type RaftHost } from '@lolraft/raft-core';
import type { MetricSource } from '@lolraft/raft-metrics';
import { type Check, Health, healthRoutes, HttpServer, type HttpTls, type Route, StatusPage } from '@lolraft/node';
import { MetricsPage } from '@lolraft/node/prometheus';
import type { TlsOptions } from '@lolraft/transport-ws';
import type { Logger } from 'pino';
import { connectionLimits } from '../serve/descriptors.js';
import type { HttpCaller } from './http-access.js';
import type { Composition } from '../serve/node-app.js';
import type { FileProblems } from '../serve/security.js';
import type { Settings } from '../settings/settings.js';

/** A node's HTTP server for health, metrics and the status page. */
export class Operations {
  /** Undefined if the page is off. */
  readonly statusPage: StatusPage | undefined;
  readonly #health: Health;
  /** The list that `#health` reads. The app's notes are added once there is an app. */
  readonly #notes: Check[];
  readonly #metrics: MetricsPage;
  readonly #http: HttpServer;
  readonly #tls: Settings['httpTls'];
  #hasAllRoutes = false;

  private constructor(
    health: Health,
    notes: Check[],
    metrics: MetricsPage,
    http: HttpServer,
    tls: Settings['httpTls'],
    statusPage: StatusPage | undefined,
  ) {
    this.statusPage = statusPage;
    this.#health = health;
    this.#notes = notes;
    this.#metrics = metrics;
    this.#http = http;
    this.#tls = tls;
  }

  /** Returns undefined if `httpListen` is not set. @throws {InvalidArgumentError} */
  static async open(
    { id, httpListen, httpTls, statusPage }: Settings,
    tls: TlsOptions | undefined,
    files: FileProblems,
    log: Logger,
  ): Promise<Operations | undefined> {
    if (httpListen === undefined) return undefined;
    const notes: Check[] = [{ name: 'files', problem: () => files.text }];
    const health = new Health({ notes });
    const metrics = new MetricsPage();
    const page = statusPage === true ? new StatusPage({ node: id, health }) : undefined;
    let operations: Operations | undefined = undefined;
    const http = await HttpServer.start({
      // Avoid 404 before the routes are mounted: in an app's API, it means that a key or a lease does not exist.
      isStarting: () => operations === undefined || !operations.#hasAllRoutes,
      listen: httpListen,
      maxConnections: connectionLimits().http,
      routes: [...healthRoutes(health), metrics.route, ...(page === undefined ? [] : [page.route])],
      onError: (error) => {
        log.error({ err: error }, 'a request over HTTP failed');
      },
      ...(httpTls === 'off' || tls === undefined ? undefined : { tls: httpsOf(tls, httpTls === 'mutual') }),
    });
    log.info({ url: http.url }, 'health and metrics');
    if (page !== undefined) log.info({ url: `${http.url}${page.route.path}` }, 'status page');
    operations = new Operations(health, notes, metrics, http, httpTls, page);
    return operations;
  }

  attach(host: RaftHost, composition: Composition, metrics: readonly MetricSource[]): void {
    const { barrier, notes = [] } = composition;
    this.#notes.push(...notes);
    this.#health.attach(host, barrier, composition.placement?.());
    for (const source of metrics) this.#metrics.attach(source);
  }

  /** Adds an app's routes. */
  mount(routes: readonly Route[]): void {
    this.#http.mount(routes);
  }

  /** The app has mounted its routes. */
  started(): void {
    this.#hasAllRoutes = true;
  }

  /** Protects a node without an access policy from DNS rebinding. @throws {PermissionDeniedError} */
  refuseRebinding({ headers }: HttpCaller): void {
    if (this.#http.mayBeRebound(headers))
      throw new PermissionDeniedError(
        'a browser may use this node only as localhost or by its IP address: for other names, give it an access file',
      );
  }

  /** Uses these certificates for new connections. */
  reload(tls: TlsOptions): void {
    if (this.#tls !== 'off') this.#http.renewTls(httpsOf(tls, this.#tls === 'mutual'));
  }

  drain(): void {
    this.#health.drain();
  }

  async close(): Promise<void> {
    this.#health[Symbol.dispose]();
    this.#metrics[Symbol.dispose]();
    this.statusPage?.[Symbol.dispose]();
    await this.#http.close();
  }
}

function httpsOf({ cert, key, ca }: TlsOptions, requireCertificate: boolean): HttpTls {
  return { cert, key, requireCertificate, ...(ca === undefined ? undefined : { ca }) };
}
