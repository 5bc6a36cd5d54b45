import { open, readdir, type FileHandle } from 'node:fs/promises';
import path from 'node:path';
import { errorCode } from '@lolraft/storage-kit';
import { damage } from '@lolraft/storage-kit/internal';
import { BLOCK_BYTES, WalScan } from './wal-scan.js';

const READ_BLOCKS = 32;

/** The unreadable tail of a write-ahead log, which RocksDB discards. */
export interface TornEnd {
  readonly file: string;
  /** The byte offset at which the tail starts. */
  readonly offset: number;
}

/**
 * Checks RocksDB's write-ahead logs before RocksDB reads them. RocksDB treats a damaged record as the end of the log,
 * opens without an error, and deletes everything after it. That is correct only for a last record that a crash tore
 * before it was acknowledged. Each write here is one record and is synced before the next starts, so a damaged record
 * was acknowledged:
 *
 * - if another record follows it, in the same log or a newer one;
 * - if the system has not rebooted since the store was last opened. Every byte that the process wrote is then intact,
 *   however it exited. The one exception is an interrupted write, which is recognizable.
 *
 * @param isSameBoot Whether the system is known not to have rebooted since the store was last opened.
 * @returns The tail that RocksDB will discard, if any.
 * @throws {CorruptionError} if a log has lost an acknowledged write.
 */
export async function checkWriteAheadLogs(database: string, isSameBoot: boolean): Promise<TornEnd | undefined> {
  let torn: TornEnd | undefined;
  const names = (await readdir(database)).filter((name) => /^\d+\.log$/.test(name)).sort();
  for (const name of names) {
    const file = path.join(database, name);
    const scan = await readLog(file);
    if (scan === undefined) continue;
    if (torn !== undefined && scan.hasOperations) throw lostWriteError(torn);
    if (scan.damage !== undefined && (scan.isDamagedBeforeEnd || (isSameBoot && !scan.isInterruptedWrite)))
      throw lostWriteError({ file, offset: scan.damage });
    if (scan.torn !== undefined) torn = { file, offset: scan.torn };
  }
  return torn;
}

function lostWriteError({ file, offset }: TornEnd): Error {
  return damage(`${file} is damaged at byte ${offset}, and what it held there was acknowledged`);
}

/** Scans a log, stopping at damage that is followed by a record. Undefined if the file no longer exists. */
async function readLog(file: string): Promise<WalScan | undefined> {
  let handle: FileHandle;
  try {
    handle = await open(file, 'r');
  } catch (error) {
    // A store that is open elsewhere may have deleted it meanwhile.
    if (errorCode(error) === 'ENOENT') return undefined;
    throw error;
  }
  try {
    const scan = new WalScan();
    const buffer = Buffer.alloc(READ_BLOCKS * BLOCK_BYTES);
    for (let position = 0; ; ) {
      const { bytesRead } = await handle.read(buffer, 0, buffer.length, position);
      for (let at = 0; at < bytesRead; at += BLOCK_BYTES) {
        scan.block(buffer.subarray(at, Math.min(at + BLOCK_BYTES, bytesRead)), position + at);
        if (scan.isDamagedBeforeEnd) return scan;
      }
      // A short read within a regular file is its end.
      if (bytesRead < buffer.length) return scan;
      position += bytesRead;
    }
  } finally {
    await handle.close();
  }
}
