import { durationText, type BackupStatus } from '@lolraft/raft-core/internal';
import type { MetricSource, ValueDescription } from '@lolraft/raft-metrics';
import type { Check } from '../health/check.js';
import { type Log, notice } from '../log/log.js';
import type { Point } from './parts.js';
import type { BackupSchedule } from './options.js';

/** Milliseconds for which a problem may last before it is reported, the gravest first. Members start one by one. */
const GRACE = {
  access: 5_000,
  log: 3_000,
  lag: 3_000,
  backup: 0,
  fork: 0,
  gap: 0,
  groups: 0,
  members: 10_000,
  listing: 5_000,
  pruning: 0,
} as const;
/** Milliseconds by which the log, and a backup or a pruning, may be late although no request has failed. */
const LOG_DELAY = 7_000;
const BACKUP_DELAY = 3 * 3_600_000;

export type ProblemKind = keyof typeof GRACE;

interface Problem {
  readonly kind: ProblemKind;
  readonly text: string;
  readonly since: number;
  isLogged: boolean;
}

const gauge = (name: string, help: string): ValueDescription => ({
  type: 'gauge',
  name,
  help,
  unit: undefined,
  labels: [],
});

const PROBLEM = gauge(
  'lol_archive_problem',
  '1 if backups or the log do not reach the archive, or if it has a gap or a fork.',
);
const ENTRY = gauge(
  'lol_archive_entry_timestamp_seconds',
  'The date of the newest archived entry. At least the leader has it.',
);
const BACKUP = gauge('lol_archive_backup_timestamp_seconds', 'At the leader: the date of the newest verified backup.');
const PRUNING = gauge('lol_archive_pruning_timestamp_seconds', 'At the leader: the date of the last complete pruning.');

/**
 * What one node shows of its archive: in status, in metrics, and in its log. The leader's health follows from three
 * dates: of the archived log, the verified backup and the pruning. Each job stays due until its date has advanced.
 */
export class ArchiveReport {
  /** The newest archived entry. Known at the leader, and at a follower that has found it too old. */
  newestEntry: Point | undefined;
  /** At the leader: the newest backup that was read back. */
  newestBackup: Point | undefined;
  /** At the leader: the last time of `performance.now` at which the archive had the whole log. */
  completeAt: number | undefined;
  /** At the leader: the date of the last complete pruning. */
  prunedAt: number | undefined;
  readonly #location: string;
  readonly #log: Log;
  readonly #problems = new Map<ProblemKind, Problem>();

  constructor(location: string, log: Log) {
    this.#location = location;
    this.#log = log;
  }

  /** Records the problem of a kind. Without a text, the problem has ended. */
  set(kind: ProblemKind, text?: string): void {
    const known = this.#problems.get(kind);
    if (text !== undefined) {
      this.#problems.set(kind, { kind, since: performance.now(), isLogged: false, ...known, text });
      this.logNew();
      return;
    }
    this.#problems.delete(kind);
    if (known?.isLogged === true && this.#problems.size === 0)
      notice(this.#log, {}, `the archive ${this.#location} works again`);
  }

  /** Clears the term's problems: the next leader reports what still holds. Access and lag do not depend on the term. */
  endTerm(): void {
    for (const kind of this.#problems.keys()) if (kind !== 'access' && kind !== 'lag') this.#problems.delete(kind);
    this.newestEntry = this.newestBackup = this.completeAt = this.prunedAt = undefined;
  }

  /** Reports a log that is archived too slowly. Call it regularly. @param lag see `LogLag`. */
  checkLag({ logInterval }: BackupSchedule, lag: number): void {
    // An error of the upload says more.
    const isLate = lag > logInterval + LOG_DELAY && (this.#problems.has('lag') || !this.#problems.has('log'));
    this.set('lag', isLate ? 'takes the log too slowly' : undefined);
  }

  /**
   * Reports dates that are too old, unless an error says why. Call it regularly at the leader.
   * @param termAge milliseconds for which it has led.
   */
  checkDates({ every }: BackupSchedule, termAge: number): void {
    const isOld = (date = 0): boolean => termAge > BACKUP_DELAY && Date.now() - date > every + BACKUP_DELAY;
    const report = (kind: ProblemKind, text: string): unknown => this.#problems.has(kind) || this.set(kind, text);
    if (isOld(this.newestBackup?.date)) report('backup', 'takes a backup too slowly');
    else if (isOld(this.prunedAt)) report('pruning', 'is pruned too slowly');
  }

  /**
   * The age of the archive's state. The archive of an idle cluster is current, however old its newest entry is. A log
   * needs a backup before it.
   */
  status(): BackupStatus {
    const { newestBackup, newestEntry = newestBackup, completeAt } = this;
    if (newestBackup === undefined || newestEntry === undefined) return {};
    const isCurrent =
      completeAt !== undefined && (['log', 'lag', 'gap'] as const).every((kind) => !this.#problems.has(kind));
    return { age: isCurrent ? performance.now() - completeAt : Math.max(0, Date.now() - newestEntry.date) };
  }

  /** Logs each problem once it has outlasted its grace period. Call it regularly. */
  logNew(): void {
    for (const problem of this.#lasting.filter(({ isLogged }) => !isLogged)) {
      problem.isLogged = true;
      this.#log.warn({}, this.#describe(problem));
    }
  }

  get #lasting(): Problem[] {
    const now = performance.now();
    return Object.entries(GRACE).flatMap(([kind, grace]) => {
      const problem = this.#problems.get(kind as ProblemKind);
      return problem !== undefined && now - problem.since >= grace ? problem : [];
    });
  }

  #describe({ kind, text }: Problem): string {
    const newest = this.newestEntry ?? this.newestBackup;
    // After the name of another history, the age would seem to be that one's.
    if (kind === 'fork') return `the archive ${this.#location} ${text}`;
    const age = newest && `. Its newest entry is ${durationText(Math.max(0, Date.now() - newest.date))} old`;
    return `the archive ${this.#location} ${text}${age ?? ''}`;
  }

  /** The notes show the first problem, as others usually follow from it. A fork has its own, as backups still work. */
  readonly notes: readonly Check[] = [
    { name: 'archive', kind: 'archive', problem: () => this.#first(({ kind }) => kind !== 'fork') },
    { name: 'history', kind: 'history', problem: () => this.#first(({ kind }) => kind === 'fork') },
  ];

  #first(fits: (problem: Problem) => boolean): string | undefined {
    const problem = this.#lasting.find(fits);
    return problem && this.#describe(problem);
  }

  readonly metrics: MetricSource = {
    metrics: [PROBLEM, ENTRY, BACKUP, PRUNING],
    read: () => {
      const dates = [this.newestEntry?.date, this.newestBackup?.date, this.prunedAt];
      const values = [
        [Number(this.#lasting.length > 0)],
        ...dates.map((date) => (date === undefined ? [] : [date / 1_000])),
      ];
      return [PROBLEM, ENTRY, BACKUP, PRUNING].map((metric, position) => ({
        type: 'gauge',
        metric,
        series: (values[position] ?? []).map((value) => ({ labels: {}, value })),
      }));
    },
  };
}
