import path from 'node:path';
import { type Archive, InvalidArgumentError } from '@lolraft/raft-core';
import {
  aBoolean,
  aDuration,
  parseDuration,
  mayLackUnit,
  isObject,
  type OptionRules,
  readOptions,
  type Rule,
  rule,
  type Warn,
} from '@lolraft/raft-core/internal';
import { parseDate } from '@lolraft/transport-kit/internal';
import { parseLocation } from '../location.js';
import { checkArchive } from './location.js';

/** The options of continuous backup. Give all members the same. */
export interface BackupOptions {
  /**
   * A folder that all members share and whose parent exists, `s3://BUCKET/PREFIX`, or an `S3Archive`. A bucket needs
   * `@lolraft/snapshot-s3`. Its URL may end with `?endpoint=URL&region=NAME&pathStyle=true`.
   */
  readonly to: string | Archive;
  /**
   * Time between two complete backups. A long log or a restart can bring one sooner. Shards, and groups other than
   * `main`, have no log in the archive, so a restore loses up to this much of their writes. Default: `'24h'`.
   */
  readonly every?: number | undefined;
  /** For how long each entry can be restored, with a unit, such as `'30d'`. Default: `keep` times `every`. */
  readonly retention?: string | undefined;
  /** The archive keeps at least this many backups. Default: 7, or fewer if `retention` needs fewer. */
  readonly keep?: number | undefined;
  /** With `false`, nodes delete nothing, as a locked bucket needs. Default: true. */
  readonly prune?: boolean | undefined;
  /**
   * If all members are empty, they restore the latest state of their cluster's name. They wait for each other, and for
   * the archive. It never replaces data, so it can stay set. Default: false.
   */
  readonly restoreIfEmpty?: boolean | undefined;
  /** The longest time between two uploads of the log. Default: `'2s'`. */
  readonly logInterval?: number | undefined;
}

/** A point in an archive. Without `at` and `before`, it is the latest entry. */
export interface RestoreTarget {
  /** The state after the last command up to this date. A string is in ISO 8601, with a time zone. */
  readonly at?: Date | string | undefined;
  /** The state just before the entry with this index. */
  readonly before?: number | undefined;
  /** A cluster's name, or the start of its id, if the archive has several that fit. Or a branch that an error names. */
  readonly cluster?: string | undefined;
}

export interface RestoreOptions extends RestoreTarget {
  /** As `backup.to`. With `tasks`: a plain SQLite file. */
  readonly from: string | Archive;
  /** Goes on if this code gives other results than the cluster had, and logs those entries. Default: false. */
  readonly acceptDifferences?: boolean | undefined;
  /** With `at` or `before`: lets the app's code migrate the restored state. Default: false. */
  readonly migrate?: boolean | undefined;
  /** For a file of `raftctl app export`: what becomes of its timers and effects. Required if it has any. */
  readonly tasks?: 'keep' | 'drop' | undefined;
}

/** The checked schedule of continuous backup. Times are in milliseconds. */
export interface BackupSchedule {
  readonly every: number;
  readonly keep: number;
  readonly logInterval: number;
  /** For how long each entry can be restored. */
  readonly retentionTime: number;
  /** Whether the user has given `retention`, so that it does not follow from `every`. */
  readonly hasRetention: boolean;
  readonly prune: boolean;
  readonly restoreIfEmpty: boolean;
}

export interface CheckedBackup extends BackupSchedule, Pick<BackupOptions, 'to'> {}

const DAY = 86_400_000;

const isPositiveInteger = (value: unknown): boolean => Number.isSafeInteger(value) && Number(value) > 0;
const aCount = rule<number>('an integer of at least 1', isPositiveInteger);
const aPeriod: Rule<number> = (value, name, warn) => aCount(aDuration(value, name, warn), name, warn);

const BACKUP_RULES: OptionRules<BackupOptions, Omit<BackupOptions, 'retention'> & { readonly retention?: number }> = {
  to: { required: checkArchive },
  every: aPeriod,
  retention: (value, name) => parseDuration(String(value), name, { needsUnit: true }),
  keep: aCount,
  prune: aBoolean,
  restoreIfEmpty: aBoolean,
  logInterval: aPeriod,
};

/** Checks the options of continuous backup, and fills in the defaults. @throws {InvalidArgumentError} */
export function readBackup(value: unknown, warn: Warn): CheckedBackup {
  const input = rule<BackupOptions>("an object, such as { to: '/backups' }", isObject)(value, 'backup', warn);
  const checked = readOptions('backup', input, BACKUP_RULES, { warn, only: true, exact: true, prefix: 'backup.' });
  const { to, every = DAY, retention, logInterval = 2_000, prune = true, restoreIfEmpty = false } = checked;
  const { keep = Math.min(7, Math.ceil((retention ?? Infinity) / every)) } = checked;
  // This also catches minutes that were meant as months.
  if (retention !== undefined && retention < every)
    throw new InvalidArgumentError("backup.retention must be at least backup.every: write days as in '30d'");
  if (logInterval > 3_600_000) throw new InvalidArgumentError('backup.logInterval must be at most an hour');
  const location = typeof to === 'string' ? parseLocation(to, 'backup.to') : undefined;
  if (location !== undefined && location.type !== 's3' && !path.isAbsolute(location.path))
    warn(
      `the archive has a relative path, so it is the local folder ${path.resolve(location.path)}. ` +
        'Give the absolute path of a folder that all members share, or s3://BUCKET/PREFIX',
    );
  const isDoubtful = mayLackUnit(input.every ?? every);
  if (isDoubtful)
    warn(
      `backup.every has no unit, so it means ${every} milliseconds. Write a unit, as in '24h' or '${every}ms'` +
        (retention === undefined ? `. Until then, the archive keeps ${keep} days` : ''),
    );
  const kept = {
    keep,
    retentionTime: retention ?? keep * (isDoubtful ? DAY : every),
    hasRetention: retention !== undefined,
  };
  return { to, every, logInterval, prune, restoreIfEmpty, ...kept };
}

const RESTORE_RULES: OptionRules<RestoreOptions> = {
  from: { required: checkArchive },
  at: (value, name) => new Date(parseDate(value, name)),
  before: rule('the index of an entry', isPositiveInteger),
  cluster: rule('a name or an id', (value) => typeof value === 'string'),
  acceptDifferences: aBoolean,
  migrate: aBoolean,
  tasks: rule("'keep' or 'drop'", (value) => value === 'keep' || value === 'drop'),
};

/** Checks what to restore, without reading it. @throws {InvalidArgumentError} */
export function checkRestore(source: unknown, warn: Warn): void {
  if (typeof source === 'string') checkArchive(source, 'restore');
  else limitsOf(readOptions('restore', source, RESTORE_RULES, { warn, only: true, exact: true, prefix: 'restore.' }));
}

/** `checkRestore` before a start. A node with data does not read its backup, so a mistake must not stop it. */
export function checkRestoreEarly(source: unknown, mayBeUnused: boolean, warn: Warn): void {
  try {
    if (source !== undefined) checkRestore(source, warn);
  } catch (error) {
    if (!mayBeUnused || !(error instanceof InvalidArgumentError)) throw error;
    warn(error.message);
  }
}

/** The limits of the entries to restore. @throws {InvalidArgumentError} */
export function limitsOf({ at, before }: RestoreTarget): { readonly date: number; readonly index: number } {
  if (at !== undefined && before !== undefined) throw new InvalidArgumentError('give either at or before');
  if (before !== undefined && !isPositiveInteger(before))
    throw new InvalidArgumentError(`before must be the index of an entry, not ${String(before)}`);
  const date = at === undefined ? Infinity : parseDate(at, 'at');
  if (at !== undefined && date > Date.now())
    throw new InvalidArgumentError(`${new Date(date).toISOString()} is in the future: check its time zone`);
  return { date, index: (before ?? Infinity) - 1 };
}
