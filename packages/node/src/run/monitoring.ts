import { groupId, type MountedService, type RaftHost } from '@lolraft/raft-core';
import { CountedMetrics, type MetricSource, prometheusText } from '@lolraft/raft-metrics';
import { MetricsService } from '@lolraft/raft-metrics/service';
import type { Check } from '../health/check.js';
import { clientLimitsCheck, clientLimitsMetrics } from '../health/client-limits.js';
import { awaitsMembers } from '../cluster/membership.js';
import { DelayMonitor } from '../health/delay-monitor.js';
import { Health } from '../health/health.js';
import { healthRoutesWith } from '../health/routes.js';
import { stoppedGroupsCheck, stoppedGroupsMetrics } from '../health/stopped-groups.js';
import type { Route } from '../http/route.js';
import { HttpServer, type HttpServerOptions } from '../http/server.js';
import type { Log } from '../log/log.js';
import { groupStatusSource, type StatusCaller } from '../status-page/group-source.js';
import { PageRoute } from '../status-page/page-route.js';
import type { AppParts } from './composition.js';
import { MergedGroups } from './merged-groups.js';
import { ProblemList } from '../problems/problem-list.js';
import { ProblemLog } from '../problems/problem-log.js';
import { problemMetrics } from '../problems/problem-metrics.js';

/** Milliseconds between two looks at the list of problems. */
const POLL_INTERVAL = 1_000;

interface MonitoringOptions {
  readonly id: string;
  readonly statusPage: boolean | undefined;
  /** The HTTP address of each member, for the links of the status page. */
  readonly memberUrls?: ReadonlyMap<string, string> | undefined;
  /** Whether the node restricts who may read data. The status page then shows no keys. */
  readonly isRestricted: boolean;
  /** Replaces the plain `/metrics`, such as by one with the metrics of the process. */
  readonly metricsPage?: (Disposable & { readonly route: Route; attach(source: MetricSource): void }) | undefined;
}

/** The health, metrics and status page of a node. It exists before the host, because a waiting node is alive. */
export class Monitoring {
  /** Problems that an operator should see, and with which the node stays ready. */
  readonly notes: Check[] = [];
  /** Problems with which the node is not ready. */
  readonly readiness: Check[] = [];
  readonly health = new Health({ notes: this.notes, ready: this.readiness });
  /** Undefined before `listen`. */
  http: HttpServer | undefined;
  readonly #options: MonitoringOptions;
  readonly #problems: ProblemList;
  readonly #problemMetrics = problemMetrics(() => this.#problems.latest());
  readonly #page: PageRoute | undefined;
  #timer: NodeJS.Timeout | undefined;
  #counted: CountedMetrics | undefined;
  #delays: DelayMonitor | undefined;
  #sources: readonly MetricSource[] = [];
  /** True only during the synchronous part of a request for `/metrics?groups=all`, which reads the sources. */
  #showsAllGroups = false;
  #hasStarted = false;
  #awaitsMembers = (): boolean => false;
  #hasElected = (): boolean => false;

  constructor(options: MonitoringOptions) {
    this.#options = options;
    this.#problems = new ProblemList(options.id, () => this.health.failedChecks());
    this.#page =
      options.statusPage === true ? new PageRoute(options.id, this.#problems, options.memberUrls) : undefined;
    options.metricsPage?.attach(this.#problemMetrics);
  }

  /** Keeps the list of problems current, and logs its changes, until `drain` or `close`. */
  watchProblems(log: Log): void {
    const problemLog = new ProblemLog(log);
    this.#timer = setInterval(() => {
      this.#problems.poll();
      // A node that waits for its cluster has said so once. The checks of an app without a cluster mean nothing.
      const problems = this.#awaitsMembers() ? [] : this.#problems.latest().problems;
      // Before the first election, `init` may still be on its way to the other members.
      const logged = this.#hasElected() ? problems : problems.filter(({ kind }) => kind !== 'waiting');
      problemLog.update(logged, performance.now());
    }, POLL_INTERVAL).unref();
  }

  /** Reports "not ready" from now on. */
  drain(): void {
    clearInterval(this.#timer);
    this.health.drain();
  }

  /** @throws {RaftError} if the address is wrong or in use. */
  async listen(options: Pick<HttpServerOptions, 'listen' | 'tls' | 'maxConnections'>, log: Log): Promise<void> {
    const type = 'text/plain; version=0.0.4; charset=utf-8';
    const plain: Route = {
      method: 'GET',
      path: '/metrics',
      handle: () => ({ status: 200, type, body: this.metrics() }),
    };
    const page = this.#page?.route;
    this.http = await HttpServer.start({
      ...options,
      // Avoid 404 before an app has mounted its routes: there it means that a key or a lease does not exist.
      isStarting: () => !this.#hasStarted,
      routes: [
        ...healthRoutesWith(this.health, () => this.#problems.latest().problems),
        this.#withAllGroups(this.#options.metricsPage?.route ?? plain),
        ...(page ? [page] : []),
      ],
      onError: (err) => log.error({ err }, 'a request over HTTP failed'),
    });
    log.info({ url: this.http.url }, 'health and metrics');
    if (page !== undefined) log.info({ url: this.http.url + page.path }, 'status page');
  }

  #withAllGroups(route: Route): Route {
    return {
      ...route,
      handle: (request) => {
        this.#showsAllGroups = request.query.get('groups') === 'all';
        try {
          return route.handle(request);
        } finally {
          this.#showsAllGroups = false;
        }
      },
    };
  }

  /** Begins to count, and returns the service for `raftctl metrics`. @param ofApp the metrics of the app. */
  countMetrics(host: RaftHost, ofApp: readonly MetricSource[]): MountedService {
    const [stopped, limits] = [stoppedGroupsMetrics(host), clientLimitsMetrics(host)];
    const sources = [...ofApp, stopped, limits];
    const merged = (source: MetricSource): MetricSource => new MergedGroups(source, () => this.#showsAllGroups);
    this.#counted = new CountedMetrics(host);
    this.#sources = [merged(this.#counted), ...ofApp, merged(stopped), limits];
    for (const source of this.#sources) this.#options.metricsPage?.attach(source);
    return new MetricsService(host, { metrics: this.#counted, sources: [...sources, this.#problemMetrics] }).mounted;
  }

  /**
   * Call it once the host and its app have started.
   * @param groups Those of the node's options. Without shards, no other group can make the node unready.
   */
  attach(host: RaftHost, app: AppParts, caller: StatusCaller, groups: readonly string[]): void {
    // Not earlier, because a start may block the event loop without harm.
    this.#delays = new DelayMonitor(host);
    this.notes.push(...this.#delays.checks, clientLimitsCheck(host));
    if (app.placedGroup === undefined) {
      this.health.requiredGroups = groups;
      this.notes.push(stoppedGroupsCheck(host));
      // With shards, each status request of a group would check all groups of the host.
      host.deployStatus = () => {
        const lastMigration = app.lastMigration?.();
        return { ready: this.health.isReady(), ...(lastMigration && { lastMigration }) };
      };
    }
    this.health.attach(host, app.barrier, app.placement?.());
    this.#problems.attach(app.statusSource?.(!this.#options.isRestricted) ?? groupStatusSource(host, caller));
    this.#page?.attach(host, () => app.overview?.());
    this.#hasStarted = true;
    this.#awaitsMembers = () => groups.some((group) => awaitsMembers(host, groupId(group)));
    this.#hasElected = () => groups.every((group) => host.groups.get(groupId(group))?.status().term !== 0);
  }

  /** The metrics of the host and the app, in the text format of Prometheus. */
  metrics(): string {
    return [...this.#sources, this.#problemMetrics].map(prometheusText).join('');
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    for (const part of [
      this.health,
      this.#problems,
      this.#options.metricsPage,
      this.#counted,
      this.#page,
      this.#delays,
    ])
      part?.[Symbol.dispose]();
    await this.http?.close();
  }
}
