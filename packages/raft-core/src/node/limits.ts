import { withDefaults } from '../internal/with-defaults.js';
import { checkOptionNames } from '../model/option-names.js';
import { checkSettings, FINITE, type SettingDefinitions } from '../model/setting-definition.js';

/**
 * Limits of a host's queues (rule 18). Over a limit, a caller gets `OVERLOADED` at once. If one is lowered below what
 * is in use, open calls finish.
 */
export interface HostLimits {
  /**
   * Largest command that this node accepts; it applies larger ones. A command must also fit into a message between
   * nodes: the smallest `maxMessageBytes` of their transports, less 64 KiB.
   */
  readonly maxEntryBytes: number;
  /** Writes of one group that are not settled yet. */
  readonly maxPendingWrites: number;
  /** The same limit in bytes. */
  readonly maxPendingWriteBytes: number;
  /** Reads of one group that are not settled yet. */
  readonly maxPendingReads: number;
  /** Entries handed to `apply` at once, in bytes. */
  readonly maxApplyBytes: number;
  /**
   * The leader refuses writes while more than this many committed entries are unapplied, so that a slow app cannot
   * fall behind without bound.
   */
  readonly maxApplyLag: number;
  /** The same limit in bytes, accurate to a few tens of kilobytes. */
  readonly maxApplyLagBytes: number;
  /**
   * Bytes of durable entries that all groups together may cache. Beyond it, the groups that wrote least recently evict
   * theirs. A single group is limited only by `consensus.logCacheBytes`.
   */
  readonly maxCachedLogBytes: number;
  /** Entries read from storage at once, in bytes. */
  readonly maxReadBytes: number;
  /** The default timeout of a read, in milliseconds. */
  readonly readTimeout: number;
  /** Snapshots of other nodes that are fetched at once, over all groups. */
  readonly maxFetches: number;
}

export const DEFAULT_HOST_LIMITS: HostLimits = {
  maxEntryBytes: 2 * 1024 * 1024,
  maxPendingWrites: 16_384,
  maxPendingWriteBytes: 64 * 1024 * 1024,
  maxPendingReads: 16_384,
  maxApplyBytes: 1024 * 1024,
  maxApplyLag: 65_536,
  maxApplyLagBytes: 64 * 1024 * 1024,
  maxCachedLogBytes: 64 * 1024 * 1024,
  maxReadBytes: 1024 * 1024,
  readTimeout: 5_000,
  maxFetches: 2,
};

/**
 * @limit Bytes to which `limits.maxEntryBytes` can be raised. Every transport and storage must handle such an entry.
 */
export const MAX_ENTRY_BYTES = 33 * 1024 * 1024;

export const LIMITS: SettingDefinitions<HostLimits> = {
  maxEntryBytes: { kind: 'number', unit: 'bytes', min: 1, max: MAX_ENTRY_BYTES, whole: true },
  maxPendingWrites: { kind: 'number', unit: 'calls', min: 1, max: FINITE, whole: true },
  maxPendingWriteBytes: { kind: 'number', unit: 'bytes', min: 1, max: FINITE, whole: true },
  maxPendingReads: { kind: 'number', unit: 'calls', min: 1, max: FINITE, whole: true },
  maxApplyBytes: { kind: 'number', unit: 'bytes', min: 1, max: FINITE, whole: true },
  maxApplyLag: { kind: 'number', unit: 'entries', min: 1, max: FINITE, whole: true },
  maxApplyLagBytes: { kind: 'number', unit: 'bytes', min: 1, max: FINITE, whole: true },
  maxCachedLogBytes: { kind: 'number', unit: 'bytes', min: 0, max: FINITE, whole: true },
  maxReadBytes: { kind: 'number', unit: 'bytes', min: 1, max: FINITE, whole: true },
  readTimeout: { kind: 'number', unit: 'ms', min: 1, max: FINITE, whole: true },
  maxFetches: { kind: 'number', unit: 'snapshots', min: 1, max: FINITE, whole: true },
};

/** Validates the limits, with defaults from `base`. @throws {InvalidArgumentError} */
export function hostLimits(overrides: Partial<HostLimits> = {}, base: HostLimits = DEFAULT_HOST_LIMITS): HostLimits {
  checkOptionNames('limits', overrides, LIMITS);
  const limits = withDefaults(base, overrides);
  checkSettings(LIMITS, limits);
  return limits;
}
