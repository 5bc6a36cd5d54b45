import { type Archive, checkOptionNames, InvalidArgumentError, REQUIRED } from '@lolraft/raft-core';

/** Continuous backup. Give all members the same. */
export interface BackupOptions {
  /**
   * A folder that all members share and whose parent exists, `s3://BUCKET/PREFIX`, or an `S3Archive`. A bucket needs
   * `@lolraft/snapshot-s3`. Its URL may end with `?endpoint=URL&region=NAME&pathStyle=true`.
   */
  readonly to: string | Archive;
  /** Milliseconds between two complete backups. A long log or a new version brings one sooner. Default: 86,400,000. */
  readonly every?: number | undefined;
  /** The archive keeps this many backups, and all that the last `keep` times `every` needs. Default: 7. */
  readonly keep?: number | undefined;
  /** The most milliseconds between two uploads of the log. Default: 2,000. */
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

export type BackupSchedule = { readonly [N in 'every' | 'keep' | 'logInterval']: number };

/** @throws {InvalidArgumentError} */
export function scheduleOf(options: BackupOptions): BackupSchedule {
  if (Object(options) !== options)
    throw new InvalidArgumentError("backup must be an object, such as { to: '/backups' }");
  checkOptionNames('backup', options, { to: REQUIRED, every: true, keep: true, logInterval: true }, { only: true });
  const { every = 86_400_000, keep = 7, logInterval = 2_000 } = options;
  for (const [name, value] of Object.entries({ every, keep, logInterval }))
    if (!Number.isSafeInteger(value) || value < 1)
      throw new InvalidArgumentError(`backup.${name} must be an integer of at least 1, not ${String(value)}`);
  if (logInterval > 3_600_000) throw new InvalidArgumentError('backup.logInterval must be at most an hour');
  return { every, keep, logInterval };
}

/** Without a zone, each machine would read another date. */
const ISO_DATE = /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:?\d\d)$/;

/** Milliseconds since 1970. @throws {InvalidArgumentError} */
export function parseDate(date: Date | string): number {
  const value = date instanceof Date || ISO_DATE.test(date) ? new Date(date).getTime() : NaN;
  if (!Number.isNaN(value)) return value;
  throw new InvalidArgumentError(`${String(date)} is not a date with a time zone, such as 2030-01-31T12:00:00Z`);
}

/** The limits of the entries to restore. @throws {InvalidArgumentError} */
export function limitsOf({ at, before, cluster }: RestoreTarget): { readonly date: number; readonly index: number } {
  if (at !== undefined && before !== undefined) throw new InvalidArgumentError('give either at or before');
  if (before !== undefined && !(Number.isSafeInteger(before) && before > 0))
    throw new InvalidArgumentError(`before must be the index of an entry, not ${String(before)}`);
  if (cluster !== undefined && typeof cluster !== 'string') throw new InvalidArgumentError('cluster must be an id');
  const date = at === undefined ? Infinity : parseDate(at);
  if (at !== undefined && date > Date.now())
    throw new InvalidArgumentError(`${new Date(date).toISOString()} is in the future: check its time zone`);
  return { date, index: (before ?? Infinity) - 1 };
}
