import { withDefaults } from '../../internal/with-defaults.js';
import type { Trailing } from '../../consensus/effects.js';
import { InvalidArgumentError } from '../../model/errors.js';
import { checkOptionNames } from '../../model/option-names.js';
import { checkSettings, type SettingDefinitions } from '../../model/setting-definition.js';

const APPLY_TIME = 5_000;

/**
 * When a group takes snapshots, and what it retains. Times are milliseconds and sizes are bytes. `Infinity` disables a
 * limit. A node without a snapshot store has none of these.
 */
export interface CompactionOptions {
  /** How to make a snapshot if the app supports both methods. */
  readonly method: 'copy' | 'fold';
  /** A snapshot is due after this many entries since the last one, subject to `growth`. */
  readonly entries: number;
  /** A snapshot is due after this many log bytes since the last one, subject to `growth`. */
  readonly bytes: number;
  /**
   * A snapshot is due after this time of applying since the last one, subject to `growth`. It limits the replay after a
   * crash. Disabling both `entries` and `bytes` disables it too, unless it is set with them.
   */
  readonly applyTime?: number;
  /**
   * The log must also have grown by this multiple of the last snapshot's size, so large states are written less often.
   * For `applyTime`, applying must have taken this multiple of the last snapshot's duration.
   */
  readonly growth: number;
  /** A snapshot is due after this time, if anything was applied since the last one. */
  readonly interval: number;
  /** Entries before a snapshot that are retained for slightly lagging followers. Also limited by `trailingBytes`. */
  readonly trailingEntries: number;
  /** The limit of `trailingEntries` in bytes. */
  readonly trailingBytes: number;
  /**
   * The most log that is retained while a follower fetches a snapshot, so that it can catch up afterwards, or for an
   * open feed. A durable state retains `growth` times the size of that snapshot for the follower, if that is more.
   */
  readonly fetchingBytes: number;
  /** Snapshots that are kept, the newest included. */
  readonly keep: number;
  /** The first retry delay after a failure. It doubles with each further failure. */
  readonly retryMin: number;
  /** The maximum retry delay. At least `retryMin`. */
  readonly retryMax: number;
  /** How long an older snapshot is retained for an inactive follower that it was offered to. */
  readonly pinLimit: number;
  /** The limit on this node's snapshot download rate, in bytes per second. */
  readonly fetchRate: number;
}

const MIB = 1024 * 1024;

export const DEFAULT_COMPACTION: CompactionOptions = {
  method: 'copy',
  entries: 1_000_000,
  bytes: 64 * MIB,
  applyTime: APPLY_TIME,
  growth: 2,
  interval: Infinity,
  trailingEntries: 10_000,
  trailingBytes: 16 * MIB,
  fetchingBytes: 512 * MIB,
  keep: 1,
  retryMin: 1_000,
  retryMax: 300_000,
  pinLimit: 60_000,
  fetchRate: Infinity,
};

const { POSITIVE_INFINITY: ANY } = Number;

export const COMPACTION: SettingDefinitions<CompactionOptions> = {
  method: { kind: 'choice', choices: ['copy', 'fold'] },
  entries: { kind: 'number', unit: 'entries', min: 1, max: ANY },
  bytes: { kind: 'number', unit: 'bytes', min: 1, max: ANY },
  applyTime: { kind: 'number', unit: 'ms', min: 1, max: ANY },
  growth: { kind: 'number', unit: 'factor', min: 0, max: ANY },
  interval: { kind: 'number', unit: 'ms', min: 1, max: ANY },
  trailingEntries: { kind: 'number', unit: 'entries', min: 0, max: ANY },
  trailingBytes: { kind: 'number', unit: 'bytes', min: 0, max: ANY },
  fetchingBytes: { kind: 'number', unit: 'bytes', min: 0, max: ANY },
  keep: { kind: 'number', unit: 'snapshots', min: 1, max: ANY },
  retryMin: { kind: 'number', unit: 'ms', min: 1, max: ANY },
  retryMax: { kind: 'number', unit: 'ms', min: 0, max: ANY },
  pinLimit: { kind: 'number', unit: 'ms', min: 0, max: ANY },
  fetchRate: { kind: 'number', unit: 'bytes/s', min: 1, max: ANY },
};

/** Validates the options, with defaults from `base`. @throws {InvalidArgumentError} */
export function compactionOptions(
  overrides: Partial<CompactionOptions> = {},
  base: CompactionOptions = DEFAULT_COMPACTION,
): CompactionOptions {
  checkOptionNames('compaction', overrides, COMPACTION);
  const options = withDefaults(base, overrides);
  checkSettings(COMPACTION, options);
  if (options.retryMax < options.retryMin) throw new InvalidArgumentError('retryMax must not be below retryMin');
  if (overrides.applyTime !== undefined || limitsLog(options) === limitsLog(base)) return options;
  // A program that switches snapshots off by `entries` and `bytes` gets none by time, until it switches them on again.
  if (!limitsLog(options)) return { ...options, applyTime: Infinity };
  return base.applyTime === Infinity ? { ...options, applyTime: APPLY_TIME } : options;
}

/** Whether `entries` or `bytes` limits the log. Server flags take integers, so the largest counts as `Infinity`. */
function limitsLog({ entries, bytes }: CompactionOptions): boolean {
  return Math.min(entries, bytes) < Number.MAX_SAFE_INTEGER;
}

export function trailingOf(options: CompactionOptions): Trailing {
  return {
    entries: options.trailingEntries,
    bytes: options.trailingBytes,
    fetchingBytes: options.fetchingBytes,
    growth: options.growth,
  };
}
