import { durationText, type BackupStatus } from '@lolraft/raft-core/internal';
import type { MetricSource, ValueDescription } from '@lolraft/raft-metrics';
import type { Check } from '../health/check.js';
import { type Log, notice } from '../log/log.js';
import type { Point } from './parts.js';

/** Milliseconds for which a problem of each kind may last before it is reported. Members start one by one. */
const GRACE = { access: 5_000, members: 10_000, log: 3_000, backup: 0, gap: 0 } as const;

export type ProblemKind = keyof typeof GRACE;

const gauge = (name: string, help: string): ValueDescription => ({
  type: 'gauge',
  name,
  help,
  unit: undefined,
  labels: [],
});

const PROBLEM = gauge('lol_archive_problem', '1 if backups or the log do not reach the archive, or if it has a gap.');
const ENTRY = gauge(
  'lol_archive_entry_timestamp_seconds',
  'The date of the newest archived entry. At least the leader has it.',
);
const BACKUP = gauge('lol_archive_backup_timestamp_seconds', 'At the leader: the date of the newest backup.');

/** What one node shows of its archive: in status, in metrics, and in its log. */
export class ArchiveReport {
  /** Known at the leader, and at a follower that has found it too old. */
  newestEntry: Point | undefined;
  newestBackup: Point | undefined;
  /** At the leader: the last time of `performance.now` at which the archive had the whole log. */
  completeAt: number | undefined;
  readonly #location: string;
  readonly #log: Log;
  readonly #problems = new Map<ProblemKind, { text: string; readonly since: number; isLogged: boolean }>();

  constructor(location: string, log: Log) {
    this.#location = location;
    this.#log = log;
  }

  /** Without a text, the problem has ended. */
  set(kind: ProblemKind, text?: string): void {
    const known = this.#problems.get(kind);
    if (text !== undefined) {
      this.#problems.set(kind, { since: performance.now(), isLogged: false, ...known, text });
      this.logNew();
      return;
    }
    this.#problems.delete(kind);
    if (known?.isLogged === true && this.#problems.size === 0)
      notice(this.#log, {}, `the archive ${this.#location} works again`);
  }

  /** The next leader reports what still holds. */
  endTerm(): void {
    for (const kind of ['members', 'log', 'backup', 'gap'] as const) this.#problems.delete(kind);
    this.newestEntry = this.newestBackup = this.completeAt = undefined;
  }

  /** The archive of an idle cluster is current, however old its newest entry is. A log needs a backup before it. */
  status(): BackupStatus {
    const { newestBackup, newestEntry = newestBackup, completeAt } = this;
    if (newestBackup === undefined || newestEntry === undefined) return {};
    const isCurrent = completeAt !== undefined && this.#lasting.length === 0;
    return { age: isCurrent ? performance.now() - completeAt : Math.max(0, Date.now() - newestEntry.date) };
  }

  /** Call it regularly. */
  logNew(): void {
    for (const problem of this.#lasting.filter(({ isLogged }) => !isLogged)) {
      problem.isLogged = true;
      this.#log.warn({}, this.#describe(problem.text));
    }
  }

  get #lasting(): { text: string; isLogged: boolean }[] {
    const now = performance.now();
    return [...this.#problems].flatMap(([kind, problem]) => (now - problem.since >= GRACE[kind] ? problem : []));
  }

  #describe(text: string): string {
    const newest = this.newestEntry ?? this.newestBackup;
    const age = newest && `. Its newest entry is ${durationText(Math.max(0, Date.now() - newest.date))} old`;
    return `the archive ${this.#location} ${text}${age ?? ''}`;
  }

  readonly note: Check = {
    name: 'archive',
    kind: 'archive',
    // Later problems usually follow from the first.
    problem: () => this.#lasting.map(({ text }) => this.#describe(text))[0],
  };

  readonly metrics: MetricSource = {
    metrics: [PROBLEM, ENTRY, BACKUP],
    read: () => {
      const seconds = (point: Point | undefined): number[] => (point === undefined ? [] : [point.date / 1_000]);
      const values = [[Number(this.#lasting.length > 0)], seconds(this.newestEntry), seconds(this.newestBackup)];
      return [PROBLEM, ENTRY, BACKUP].map((metric, position) => ({
        type: 'gauge',
        metric,
        series: (values[position] ?? []).map((value) => ({ labels: {}, value })),
      }));
    },
  };
}
