import { checkOptionNames, InvalidArgumentError, type RaftHost, REQUIRED, systemClock } from '@lolraft/raft-core';
import {
  byCommand,
  byHand,
  type ClusterReport,
  type MemberRow,
  mergeProblems,
  noteProblem,
  Progress,
  stallProblems,
  type StatusSource,
  unknownOf,
} from '@lolraft/raft-client/internal';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import type { Check } from '../health/check.js';
import type { Health } from '../health/health.js';
import { HttpError, type HttpRequest, type HttpResponse, type Route } from '../http/route.js';
import { Activity } from './activity.js';
import { SharedSurvey } from './shared-survey.js';
import { pageHeaders, renderPage } from './view/page.js';

export interface StatusPageOptions {
  /** The id of the node that serves the page. */
  readonly node: string;
  /** Its failed checks are shown as problems. */
  readonly health?: Health;
  /** Further warnings. Everyone who may read the page sees their text. */
  readonly notes?: readonly Check[];
}

const NOT_STARTED = unknownOf(
  'notSurveyed',
  'this node is starting, or waits for its cluster',
  byCommand(
    'raftctl init',
    'start the other members, and read the log of this node. Only a new cluster with the manual bootstrap needs',
    ', once. If this node has lost its data, read docs/runbooks/damaged-directory.md',
  ),
);
const OVERDUE = unknownOf(
  'notSurveyed',
  'not all nodes have responded yet',
  byHand('wait a few seconds. A node that hangs is then shown as down'),
);

/**
 * A read-only web page about a node's cluster, at `/status`. It checks no rights: mount it beside `/metrics`. It is
 * created before the host, so that it can say that the node still waits for its cluster.
 */
export class StatusPage implements Disposable {
  readonly route: Route = { method: 'GET', path: '/status', handle: (request) => this.#respond(request) };
  readonly #options: StatusPageOptions;
  readonly #headers = pageHeaders();
  #attached: { readonly host: RaftHost; readonly survey: SharedSurvey; readonly activity: Activity } | undefined;

  /** @throws {InvalidArgumentError} */
  constructor(options: StatusPageOptions) {
    checkOptionNames('StatusPage', options, { node: REQUIRED, health: true, notes: true }, { only: true });
    this.#options = options;
  }

  /**
   * Shows this host from now on.
   * @param source From `groupStatusSource`, or from `statusSource` of a `ShardHost`.
   * @throws {InvalidArgumentError} if the page has a host already.
   */
  attach(host: RaftHost, source: StatusSource): void {
    if (this.#attached !== undefined) throw new InvalidArgumentError('a status page shows one host: attach it once');
    const clock = systemClock();
    const progress = new Progress();
    const survey = new SharedSurvey(async (signal) => {
      const report = this.#withOwnChecks(await source(signal));
      return { ...report, problems: [...report.problems, ...stallProblems(progress, report, clock.now())] };
    }, clock);
    this.#attached = { host, survey, activity: new Activity(host.events, clock) };
  }

  #withOwnChecks(report: ClusterReport): ClusterReport {
    const { node, health, notes = [] } = this.#options;
    const results = [
      ...(health === undefined ? [] : [...health.live(), ...health.ready()]),
      ...notes.map((note) => ({ name: note.name, problem: note.problem() })),
    ];
    // Every source covers the checks of groups. Sharding has its own rules for some others, such as `quota`.
    const isCovered = (name: string): boolean =>
      name.startsWith('group/') || report.problems.some((each) => each.kind === name && each.node === undefined);
    const own = results.flatMap(({ name, problem }) =>
      problem === undefined || isCovered(name) ? [] : noteProblem(node, problem),
    );
    return { ...report, problems: mergeProblems([...report.problems, ...own]) };
  }

  async #report(): Promise<ClusterReport> {
    if (this.#attached === undefined) return { problems: [NOT_STARTED], summary: [], members: [] };
    const { host, survey } = this.#attached;
    const { report, isCurrent } = await survey.read();
    if (report === undefined) return { problems: [OVERDUE], summary: [], members: knownMembers(host) };
    return isCurrent || report.problems.length > 0 ? report : { ...report, problems: [OVERDUE] };
  }

  async #respond({ query }: HttpRequest): Promise<HttpResponse> {
    const page = query.get('page') ?? '1';
    if (!/^[1-9]\d{0,5}$/.test(page)) throw new HttpError(400, 'page must be an integer from 1 to 999999');
    const body = renderPage({
      report: await this.#report(),
      node: this.#options.node,
      cluster: this.#attached?.host.clusterId,
      charts: this.#attached?.activity.charts() ?? [],
      page: Number(page),
      time: new Date(),
    });
    return { status: 200, type: 'text/html; charset=utf-8', headers: this.#headers, body };
  }

  /** Stops measuring, and aborts the survey that is under way. */
  [Symbol.dispose](): void {
    this.#attached?.survey[Symbol.dispose]();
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
