import type { Archive } from '@lolraft/raft-core';
import { type Backup, listByHistory, type Point } from './parts.js';

/** An object that shows that a backup was read back. */
export interface VerifiedMark {
  readonly name: string;
  /** `BackupSchedule.every` at that time. */
  readonly every: number;
}

/** By `markKey` of their backups. */
export type VerifiedMarks = ReadonlyMap<string, VerifiedMark>;

export const markKey = ({ index, date }: Point): string => `${index}-${date}`;

export function markVerified(archive: Archive, backup: Backup, every: number, signal: AbortSignal): Promise<void> {
  return archive.put(`verified/${backup.history}/${markKey(backup)}-${every}`, [Buffer.from('\n')], signal);
}

export async function listVerified(archive: Archive, history: string, signal: AbortSignal): Promise<VerifiedMarks> {
  const folder = `verified/${history}/`;
  const marks = new Map<string, VerifiedMark>();
  for (const last of (await listByHistory(archive, folder, signal)).get(history) ?? []) {
    const [, key, every] = /^(\d+-\d+)-(\d+)$/.exec(last) ?? [];
    if (key !== undefined) marks.set(key, { name: folder + last, every: Number(every) });
  }
  return marks;
}
