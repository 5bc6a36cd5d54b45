import {
  byCommand,
  byHand,
  checkProblem,
  type ClusterReport,
  distinctProblems,
  errorOf,
  type Problem,
  Progress,
  stallProblems,
  withStalls,
  type StatusSource,
  unknownOf,
  withoutNote,
} from '@lolraft/raft-client/internal';
import { type Clock, systemClock } from '@lolraft/raft-core';
import type { FailedCheck } from '@lolraft/raft-core/internal';
import { groupsSummary } from '../status-page/group-report.js';
import { SharedSurvey } from './shared-survey.js';

/**
 * Milliseconds between two background surveys, for each member. So a node's cost does not grow with the cluster. A
 * known error is checked more often, so that its end shows soon.
 */
const INTERVAL_PER_MEMBER = { usual: 3_000, afterError: 700 };
/** Milliseconds after which a survey that has not ended makes the last one void. */
const MAX_SURVEY_TIME = 15_000;

const WAITING = byCommand(
  'raftctl init',
  'start the other members, and read the log of this node. Only a new cluster needs',
  ', once. If this node has lost its data, read docs/runbooks/damaged-directory.md',
);
const OVERDUE = unknownOf(
  'notSurveyed',
  'not all nodes have responded yet',
  byHand('wait a few seconds. A node that hangs is then shown as down'),
);

const onlyProblems = (...problems: Problem[]): ClusterReport => ({ problems, summary: [], members: [] });

/**
 * The problems of a cluster, as one node sees them: those of `raftctl status`, without any data of the app. The page,
 * `/readyz`, the log and the metric all show this list.
 */
export class ProblemList implements Disposable {
  readonly #node: string;
  readonly #ownChecks: () => readonly FailedCheck[];
  readonly #clock: Clock;
  #survey: SharedSurvey | undefined;

  /** @param ownChecks The failed checks of this node. They count even if no survey is possible. */
  constructor(node: string, ownChecks: () => readonly FailedCheck[], clock: Clock = systemClock()) {
    this.#node = node;
    this.#ownChecks = ownChecks;
    this.#clock = clock;
  }

  /** Enables surveys. Call it once, when the host has started. Until then, the list says that the node waits. */
  attach(source: StatusSource): void {
    const progress = new Progress();
    this.#survey = new SharedSurvey(async (signal) => {
      const report = await source(signal);
      const found = withStalls(report, stallProblems(progress, report, this.#clock.now()));
      return found.groups === undefined ? found : { ...found, summary: groupsSummary(found.groups) };
    }, this.#clock);
  }

  /** Begins a background survey if one is due. Call it regularly. */
  poll(): void {
    const { members, problems } = this.#survey?.latest ?? onlyProblems();
    const { usual, afterError } = INTERVAL_PER_MEMBER;
    const interval = problems.some(({ severity }) => severity === 'error') ? afterError : usual;
    this.#survey?.startIfOlder(interval * Math.max(1, members.length) * this.#survey.scale);
  }

  /** The result of the last survey. It never waits. */
  latest(): ClusterReport {
    const survey = this.#survey;
    if (survey === undefined) {
      const text = `${this.#node} is starting, or waits for its cluster`;
      return this.#withOwnChecks(onlyProblems(errorOf('waiting', text, WAITING, { subject: this.#node })));
    }
    return this.#withOwnChecks(
      survey.runningFor > MAX_SURVEY_TIME * survey.scale ? onlyProblems(OVERDUE) : (survey.latest ?? onlyProblems()),
    );
  }

  /** Surveys now, unless that was just done. Resolves within a second. */
  async current(): Promise<ClusterReport> {
    if (this.#survey === undefined) return this.latest();
    const { report = onlyProblems(), isCurrent } = await this.#survey.read();
    return this.#withOwnChecks(isCurrent || report.problems.length > 0 ? report : { ...report, problems: [OVERDUE] });
  }

  #withOwnChecks(report: ClusterReport): ClusterReport {
    // Sharding has rules of its own for some checks, such as `quota`.
    const isSurveyed = (own: Problem): boolean =>
      report.problems.some(
        ({ kind, subject = own.subject, check = own.check }) =>
          kind === own.kind && subject === own.subject && check === own.check,
      );
    const own = this.#ownChecks().map((check) => checkProblem(this.#node, check));
    const problems = [...report.problems, ...own.filter((problem) => !isSurveyed(problem))];
    return { ...report, problems: distinctProblems(problems).map(withoutNote) };
  }

  /** Aborts the survey that is under way. */
  [Symbol.dispose](): void {
    this.#survey?.[Symbol.dispose]();
  }
}
