import { checkOptionNames } from '@lolraft/raft-core/internal';
import { integerInRange } from '@lolraft/storage-kit/internal';

const MIB = 1024 * 1024;
export const DEFAULT_SEGMENT_BYTES = 64 * MIB;

export interface WalStorageOptions {
  /** Formats a directory that is empty or missing; otherwise it is refused. Default: true. */
  readonly create?: boolean;
  /** Bytes that are left free on the disk: with less, writes with entries are refused. Default: 256 MiB. */
  readonly reserveBytes?: number;
  /**
   * Approximate bytes of a segment file. Only entire files are deleted, so the log takes up to about twice the size of
   * its live entries, plus three segments. Default: 64 MiB.
   */
  readonly segmentBytes?: number;
  /**
   * Milliseconds from a write until the high-water mark covers it. If the disk silently loses the end of the log,
   * writes acknowledged within this time before a crash may be lost undetected. Default: 100.
   */
  readonly markIntervalMs?: number;
}

/** @throws {InvalidArgumentError} */
export function checkOptions(options: WalStorageOptions): Required<WalStorageOptions> {
  const names = { create: true, reserveBytes: true, segmentBytes: true, markIntervalMs: true };
  checkOptionNames('WalStorage', options, names);
  return {
    create: options.create ?? true,
    reserveBytes: integerInRange('reserveBytes', options.reserveBytes ?? 256 * MIB, 0, Number.MAX_SAFE_INTEGER),
    segmentBytes: integerInRange('segmentBytes', options.segmentBytes ?? DEFAULT_SEGMENT_BYTES, 64 * 1024, 1024 * MIB),
    markIntervalMs: integerInRange('markIntervalMs', options.markIntervalMs ?? 100, 1, 3_600_000),
  };
}
