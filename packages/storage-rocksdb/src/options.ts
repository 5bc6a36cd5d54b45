import { checkOptionNames } from '@lolraft/raft-core/internal';
import { integerInRange } from '@lolraft/storage-kit/internal';

const MIB = 1024 * 1024;

export interface RocksStorageOptions {
  /** Formats a directory that is empty or missing. Otherwise that is a `StorageFormatError`. Default: true. */
  readonly create?: boolean;
  /**
   * Bytes to leave free on the disk. With less, writes with entries fail with `StorageFullError`, but compaction
   * continues. Should be at least a few times `writeBufferBytes`. Default: 256 MiB.
   */
  readonly reserveBytes?: number;
  /**
   * Bytes that RocksDB buffers in memory before it writes a table. It holds up to two such buffers. Its write-ahead
   * logs hold the same bytes, and are replayed after a crash. Default: 32 MiB.
   */
  readonly writeBufferBytes?: number;
  /**
   * Milliseconds from a write until the lower bound of its log is raised. The bound cannot reveal the loss of entries
   * above it. Default: 200.
   */
  readonly boundIntervalMs?: number;
}

/** @throws {InvalidArgumentError} */
export function checkOptions(options: RocksStorageOptions): Required<RocksStorageOptions> {
  const names = { create: true, reserveBytes: true, writeBufferBytes: true, boundIntervalMs: true };
  checkOptionNames('RocksStorage', options, names);
  return {
    create: options.create ?? true,
    reserveBytes: integerInRange('reserveBytes', options.reserveBytes ?? 256 * MIB, 0, Number.MAX_SAFE_INTEGER),
    writeBufferBytes: integerInRange('writeBufferBytes', options.writeBufferBytes ?? 32 * MIB, MIB, 1024 * MIB),
    boundIntervalMs: integerInRange('boundIntervalMs', options.boundIntervalMs ?? 200, 1, 3_600_000),
  };
}
