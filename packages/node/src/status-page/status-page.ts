import type { StatusSource } from '@lolraft/raft-client/internal';
import type { RaftHost } from '@lolraft/raft-core';
import { failedChecks, checkOptionNames, REQUIRED } from '@lolraft/raft-core/internal';
import type { Check } from '../health/check.js';
import type { Health } from '../health/health.js';
import type { Route } from '../http/route.js';
import { ProblemList } from '../problems/problem-list.js';
import { PageRoute } from './page-route.js';

export interface StatusPageOptions {
  /** The id of the node that serves the page. */
  readonly node: string;
  /** The node's health, whose failed checks are shown as problems. */
  readonly health?: Health;
  /** Further warnings. Everyone who may read the page sees their text. */
  readonly notes?: readonly Check[];
}

/**
 * A read-only web page about a node's cluster, at `/status`. It checks no rights: mount it beside `/metrics`. It is
 * created before the host, so that it can say that the node still waits for its cluster.
 */
export class StatusPage implements Disposable {
  readonly route: Route;
  readonly #problems: ProblemList;
  readonly #page: PageRoute;

  /** @throws {InvalidArgumentError} */
  constructor(options: StatusPageOptions) {
    checkOptionNames('StatusPage', options, { node: REQUIRED, health: true, notes: true }, { only: true });
    const { node, health, notes = [] } = options;
    this.#problems = new ProblemList(node, () => [...(health?.failedChecks() ?? []), ...failedChecks(notes)]);
    this.#page = new PageRoute(node, this.#problems);
    this.route = this.#page.route;
  }

  /**
   * Shows this host from now on.
   * @param source From `groupStatusSource`, or from `statusSource` of a `ShardHost`.
   * @throws {InvalidArgumentError} if the page has a host already.
   */
  attach(host: RaftHost, source: StatusSource): void {
    this.#page.attach(host);
    this.#problems.attach(source);
  }

  /** Stops measuring, and aborts the survey that is under way. */
  [Symbol.dispose](): void {
    this.#problems[Symbol.dispose]();
    this.#page[Symbol.dispose]();
  }
}
