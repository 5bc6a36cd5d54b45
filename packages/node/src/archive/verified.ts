import { text } from 'node:stream/consumers';
import type { Archive } from '@lolraft/raft-core';
import { type Backup, listByHistory, type Point } from './parts.js';
import { isDamage } from './segment.js';

/** An object that shows that a backup was read back. */
export interface VerifiedMark {
  readonly name: string;
  /** `BackupSchedule.every` at that time. */
  readonly every: number;
}

/** By `markKey` of their backups. */
export type VerifiedMarks = ReadonlyMap<string, VerifiedMark>;

export const markKey = ({ index, date }: Point): string => `${index}-${date}`;

/** @param replayBuild that of the node that took the backup, if it is known. It is the content of the mark. */
export function markVerified(
  archive: Archive,
  backup: Backup,
  every: number,
  signal: AbortSignal,
  replayBuild = '',
): Promise<void> {
  const name = `verified/${backup.history}/${markKey(backup)}-${every}`;
  return archive.put(name, [Buffer.from(`${replayBuild}\n`)], signal);
}

/** The `AppComparison.replayBuild` with which the backup was taken. Undefined if its mark does not say. */
export async function readReplayBuild(
  archive: Archive,
  backup: Backup,
  signal: AbortSignal,
): Promise<string | undefined> {
  const mark = (await listVerified(archive, backup.history, signal)).get(markKey(backup));
  if (mark === undefined) return undefined;
  try {
    return (await text(archive.get(mark.name, signal))).trim() || undefined;
  } catch (error) {
    if (isDamage(error)) return undefined;
    throw error;
  }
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
