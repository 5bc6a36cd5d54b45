import type { AppOverview, ClusterReport, MemberRow } from '@lolraft/raft-client/internal';
import { InvalidArgumentError, type RaftHost, systemClock } from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import { HttpError, type HttpRequest, type HttpResponse, type Route } from '../http/route.js';
import type { ProblemList } from '../problems/problem-list.js';
import { Activity } from './activity.js';
import { type PageContent, pageHeaders, renderPage } from './view/page.js';

interface Attached {
  readonly host: RaftHost;
  readonly activity: Activity;
  readonly overview: (() => AppOverview | undefined) | undefined;
}

/** Serves a node's list of problems as the status page. */
export class PageRoute implements Disposable {
  readonly route: Route = { method: 'GET', path: '/status', handle: (request) => this.#respond(request) };
  readonly #node: string;
  readonly #problems: ProblemList;
  readonly #headers = pageHeaders();
  readonly #otherPages: PageContent['otherPages'];
  #attached: Attached | undefined;

  /** @param memberUrls The HTTP address of each member, if it is known. */
  constructor(node: string, problems: ProblemList, memberUrls: ReadonlyMap<string, string> = new Map()) {
    // An origin has no user or password, which readers of the page must not get.
    this.#otherPages = [...memberUrls].flatMap(([id, url]) => {
      const origin = URL.parse(url)?.origin;
      return id === node || origin === undefined ? [] : { id, url: origin + this.route.path };
    });
    this.#node = node;
    this.#problems = problems;
  }

  /** @throws {InvalidArgumentError} if the page has a host already. */
  attach(host: RaftHost, overview?: Attached['overview']): void {
    if (this.#attached !== undefined) throw new InvalidArgumentError('a status page shows one host: attach it once');
    this.#attached = { host, overview, activity: new Activity(host.events, systemClock()) };
  }

  async #report(): Promise<ClusterReport> {
    const report = await this.#problems.current();
    if (this.#attached === undefined) return report;
    const { host, overview } = this.#attached;
    const members = report.members.length > 0 ? report.members : knownMembers(host);
    return { ...report, members, app: report.app ?? overview?.() };
  }

  async #respond({ query }: HttpRequest): Promise<HttpResponse> {
    const page = query.get('page') ?? '1';
    if (!/^[1-9]\d{0,5}$/.test(page)) throw new HttpError(400, 'page must be an integer from 1 to 999999');
    const body = renderPage({
      report: await this.#report(),
      node: this.#node,
      otherPages: this.#otherPages,
      cluster: this.#attached?.host.clusterId,
      charts: this.#attached?.activity.charts() ?? [],
      page: Number(page),
      time: new Date(),
    });
    return { status: 200, type: 'text/html; charset=utf-8', headers: this.#headers, body };
  }

  [Symbol.dispose](): void {
    this.#attached?.activity[Symbol.dispose]();
  }
}

/** The members of the host's first group, without a request to any of them. */
function knownMembers(host: RaftHost): MemberRow[] {
  const [group] = host.groups.values();
  return (group?.status().membership.members ?? []).map(({ id: replica, address }) => {
    const id = hostOfReplica(replica);
    return { id, address, state: id === host.id && group?.failure === undefined ? 'up' : 'unknown' };
  });
}
