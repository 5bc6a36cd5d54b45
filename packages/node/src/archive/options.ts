import path from 'node:path';
import { type Archive, InvalidArgumentError } from '@lolraft/raft-core';
import {
  aDuration,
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

/** Continuous backup. Give all members the same. */
export interface BackupOptions {
  /**
   * A folder that all members share and whose parent exists, `s3://BUCKET/PREFIX`, or an `S3Archive`. A bucket needs
   * `@lolraft/snapshot-s3`. Its URL may end with `?endpoint=URL&region=NAME&pathStyle=true`.
   */
  readonly to: string | Archive;
  /** Time between two complete backups. A long log or a new version brings one sooner. Default: `'24h'`. */
  readonly every?: number | undefined;
  /** The archive keeps this many backups, and all that the last `keep` times `every` needs. Default: 7. */
  readonly keep?: number | undefined;
  /** The longest time between two uploads of the log. Default: `'2s'`. */
  readonly logInterval?: number | undefined;
}

/** A point in an archive. Without `at` and `before`, it is the latest entry. */
export interface RestoreTarget {
  /** The state after the last command up to this date. A string is in ISO 8601, with a time zone. */
  readonly at?: Date | string | undefined;
  /** The state just before the entry with this index. */
  readonly before?: number | undefined;
  /** The start of a cluster's id, if the archive has several that fit. */
  readonly cluster?: string | undefined;
}

export interface RestoreOptions extends RestoreTarget {
  /** As `backup.to`. */
  readonly from: string | Archive;
}

/** Times are in milliseconds. */
export interface BackupSchedule {
  readonly every: number;
  readonly keep: number;
  readonly logInterval: number;
  /** For how long each entry can be restored. */
  readonly retention: number;
}

export interface CheckedBackup extends BackupSchedule, Pick<BackupOptions, 'to'> {}

const DAY = 86_400_000;

const isPositiveInteger = (value: unknown): boolean => Number.isSafeInteger(value) && Number(value) > 0;
const aCount = rule<number>('an integer of at least 1', isPositiveInteger);
const aPeriod: Rule<number> = (value, name, warn) => aCount(aDuration(value, name, warn), name, warn);

const BACKUP_RULES: OptionRules<BackupOptions> = {
  to: { required: checkArchive },
  every: aPeriod,
  keep: aCount,
  logInterval: aPeriod,
};

/** Checks the options of continuous backup, and fills in the defaults. @throws {InvalidArgumentError} */
export function readBackup(value: unknown, warn: Warn): CheckedBackup {
  const input = rule<BackupOptions>("an object, such as { to: '/backups' }", isObject)(value, 'backup', warn);
  const checked = readOptions('backup', input, BACKUP_RULES, { warn, only: true, prefix: 'backup.' });
  const { to, every = DAY, keep = 7, logInterval = 2_000 } = checked;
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
      `backup.every has no unit, so it means ${every} milliseconds. Write a unit, as in '24h' or '${every}ms'. ` +
        `Until then, the archive keeps ${keep} days`,
    );
  return { to, every, keep, logInterval, retention: keep * (isDoubtful ? DAY : every) };
}

const RESTORE_RULES: OptionRules<RestoreOptions> = {
  from: { required: checkArchive },
  at: (value, name) => new Date(parseDate(value, name)),
  before: rule('the index of an entry', isPositiveInteger),
  cluster: rule('an id', (value) => typeof value === 'string'),
};

/** Checks what to restore, without reading it. @throws {InvalidArgumentError} */
export function checkRestore(source: unknown, warn: Warn): void {
  if (typeof source === 'string') checkArchive(source, 'restore');
  else limitsOf(readOptions('restore', source, RESTORE_RULES, { warn, only: true, prefix: 'restore.' }));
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
