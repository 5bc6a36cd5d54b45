import type { Clock } from '@lolraft/raft-core';
import { byCommand, type ClusterReport, type StatusSource } from '@lolraft/raft-client/internal';
import { errorMessage, waitFor } from '@lolraft/raft-core/internal';

/** Milliseconds: between surveys, for which requests wait for a survey, and after which a result is not shown. */
const INTERVAL = 1_000;
const WAIT = 1_000;
const MAX_AGE = 10_000;
/** Without shards, each group costs a request for each member. With more groups, the times grow in proportion. */
const USUAL_GROUPS = 100;

export interface SurveyResult {
  /** The report of the last survey. Undefined if no recent survey has ended. */
  readonly report: ClusterReport | undefined;
  /** False while a newer survey is overdue. */
  readonly isCurrent: boolean;
}

/** Surveys on demand, one at a time and at most once a second, whatever the number of viewers. */
export class SharedSurvey implements Disposable {
  readonly #source: StatusSource;
  readonly #clock: Clock;
  readonly #end = new AbortController();
  #latest: ClusterReport | undefined;
  #startedAt = 0;
  #endedAt = -Infinity;
  /** Set while a survey runs. Resolves when the survey ends or is overdue. */
  #waiting: Promise<void> | undefined;

  constructor(source: StatusSource, clock: Clock) {
    this.#source = source;
    this.#clock = clock;
  }

  /** The result of the last survey, however old. */
  get latest(): ClusterReport | undefined {
    return this.#latest;
  }

  /** Milliseconds for which a survey has been under way, or 0. */
  get runningFor(): number {
    return this.#waiting === undefined ? 0 : this.#clock.now() - this.#startedAt;
  }

  /** The factor for intervals and time limits, by the size of the last survey. At least 1. */
  get scale(): number {
    return Math.max(1, (this.#latest?.groups?.length ?? 0) / USUAL_GROUPS);
  }

  /** Begins a survey, unless one runs, or has ended within `maxAge` milliseconds. */
  startIfOlder(maxAge: number): void {
    if (this.#waiting !== undefined || this.#age < maxAge) return;
    const ended = new AbortController();
    this.#startedAt = this.#clock.now();
    this.#waiting = waitFor(this.#clock, WAIT, ended.signal);
    void this.#survey().then((report) => {
      this.#latest = report;
      this.#endedAt = this.#clock.now();
      this.#waiting = undefined;
      ended.abort();
    });
  }

  /** Returns the latest result, after a new survey if one is due. Resolves within a second, even if nodes hang. */
  async read(): Promise<SurveyResult> {
    const { scale } = this;
    this.startIfOlder(INTERVAL * scale);
    await this.#waiting;
    const isCurrent = this.#waiting === undefined || this.runningFor < WAIT * (scale - 1);
    return { report: this.#age < MAX_AGE * scale ? this.#latest : undefined, isCurrent };
  }

  get #age(): number {
    return this.#clock.now() - this.#endedAt;
  }

  async #survey(): Promise<ClusterReport> {
    try {
      return await this.#source(this.#end.signal);
    } catch (error) {
      const text = 'this node cannot survey the cluster';
      const remedy = byCommand('raftctl status', 'open the page of another node, or run');
      return {
        problems: [{ kind: 'notSurveyed', severity: 'unknown', text, detail: errorMessage(error), ...remedy }],
        summary: [],
        members: [],
      };
    }
  }

  [Symbol.dispose](): void {
    this.#end.abort();
  }
}
