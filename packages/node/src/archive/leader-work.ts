import { type BackupSource, Backups } from './backups.js';
import { type ArchiveDeps, checkIntervalOf, pauseAfter, repeat } from './deps.js';
import { ForeignCheck } from './foreign-check.js';
import { ForkCheck } from './fork-check.js';
import type { GroupBackups } from './group-backups.js';
import type { LogUpload } from './log-upload.js';
import { UPLOADS_PER_MERGE } from './merge.js';
import type { OwnLog } from './own-log.js';
import type { Segment } from './parts.js';
import { Pruning } from './pruning.js';

/** Milliseconds between two looks at what is due. They send no request. */
export const POLL_INTERVAL = 100;
/** The longest pause after a failed backup or pruning, in milliseconds. Each attempt at a backup takes a snapshot. */
const MAX_RETRY = 300_000;

export interface LeaderOptions {
  readonly source: BackupSource;
  readonly ownLog: OwnLog;
  /** The upload of the log. Undefined with shards. */
  readonly upload: LogUpload | undefined;
  /** The backups of the other groups. Undefined unless the node runs groups beside `main`. */
  readonly groups?: GroupBackups | undefined;
  /** See `LogUpload.open`. */
  readonly barrier: () => Promise<unknown>;
  /** Called if the history has another log than this node. Nothing more is stored in it then. */
  readonly onDivergence: () => void;
}

/** Runs the leader's jobs until the signal fires. Each has its own loop, so that a slow one delays no other. */
export function startLeaderWork(deps: ArchiveDeps, options: LeaderOptions): void {
  const { source, upload } = options;
  const foreignCheck = new ForeignCheck(deps, options);
  const backups = new Backups(deps, source, upload, foreignCheck);
  if (upload !== undefined) void uploadLog(deps, upload, foreignCheck, options);
  void options.groups?.run(foreignCheck);
  // Pruning runs even if no backup succeeds, because only pruning frees space in a full archive.
  void prune(deps, backups, foreignCheck, options);
  let hasBackup = false;
  void repeat(deps, 'backup', MAX_RETRY, async () => {
    // While the log cannot be stored, neither can a backup.
    if (upload !== undefined && upload.end === undefined) return POLL_INTERVAL;
    await backups.step();
    if (!hasBackup) void checkForks(deps);
    hasBackup = true;
    return POLL_INTERVAL;
  });
}

function uploadLog(
  deps: ArchiveDeps,
  upload: LogUpload,
  foreignCheck: ForeignCheck,
  { barrier, onDivergence, groups }: LeaderOptions,
): Promise<void> {
  const { report, schedule, signal } = deps;
  let dueAt = 0;
  return repeat(deps, 'log', schedule.logInterval, async () => {
    const startedAt = performance.now();
    if (startedAt < dueAt && !upload.isBehind) return Math.min(POLL_INTERVAL, dueAt - startedAt);
    dueAt = 0;
    if (upload.end === undefined) {
      if (await upload.open(barrier, foreignCheck)) await groups?.listTerm();
      else if (!signal.aborted) onDivergence();
    }
    await upload.upload();
    if (!signal.aborted) report.completeAt = startedAt;
    dueAt = startedAt + schedule.logInterval;
    return 0;
  });
}

function prune(
  deps: ArchiveDeps,
  backups: Backups,
  foreignCheck: ForeignCheck,
  { upload }: LeaderOptions,
): Promise<void> {
  const { report, schedule, signal } = deps;
  const onDamage = ({ index }: Segment): void => {
    if (upload !== undefined) upload.hasGap ||= index > (backups.verified?.index ?? 0);
  };
  const onFork = (): void => {
    if (!signal.aborted) foreignCheck.onDivergence();
  };
  const pruning = new Pruning({
    ...deps,
    onDamage,
    onFork,
    onNamed: foreignCheck.addOwn,
    mayPrune: foreignCheck.check,
  });
  let done: string | undefined;
  let pausedUntil = 0;
  return repeat(deps, 'pruning', MAX_RETRY, async () => {
    const { verified } = backups;
    if (verified === undefined || !foreignCheck.mayPrune) return POLL_INTERVAL;
    const due = [verified.name, Math.floor((upload?.segments ?? 0) / UPLOADS_PER_MERGE)].join();
    if (due !== done && (schedule.prune || performance.now() >= pausedUntil)) {
      const startedAt = performance.now();
      if (!(await pruning.run(verified))) return POLL_INTERVAL;
      done = due;
      if (!signal.aborted) report.prunedAt = Date.now();
      // If the originals stay, each listing is long.
      pausedUntil = performance.now() + pauseAfter(startedAt);
    }
    return Math.min(schedule.logInterval, schedule.every);
  });
}

function checkForks(deps: ArchiveDeps): Promise<void> {
  const check = new ForkCheck(deps);
  const interval = checkIntervalOf(deps.schedule);
  return repeat(deps, 'listing', interval, () => check.step().then(() => interval));
}
