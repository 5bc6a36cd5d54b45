import type { ArchiveDeps } from './deps.js';
import type { Backup } from './parts.js';

/** Milliseconds without a new part after which an upload has no writer. It also covers a wrong clock. */
const IDLE_TIME = 3_600_000;

/**
 * Aborts the uploads that killed leaders have left in this history. Each is idle, and began at least one interval
 * before a backup that is complete. The second part of a name is its history.
 */
export async function abortOldUploads(
  { archive, history, schedule, signal }: Pick<ArchiveDeps, 'archive' | 'history' | 'schedule' | 'signal'>,
  verified: Backup,
): Promise<void> {
  const now = Date.now();
  const matches = (name: string): boolean => name.split('/')[1] === history;
  const begunBefore = Math.min(now, verified.date) - schedule.every;
  await archive.abortUploads?.({ matches, begunBefore, idleSince: now - IDLE_TIME }, signal);
}
