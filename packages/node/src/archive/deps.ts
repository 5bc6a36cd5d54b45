import { type Archive, type RaftGroup, systemClock } from '@lolraft/raft-core';
import { backoff, errorMessage, waitFor } from '@lolraft/raft-core/internal';
import type { BackupSchedule } from './options.js';
import type { ArchiveReport, ProblemKind } from './report.js';

/** What the work on an archive has in common, for one history or one term of the leader. */
export interface ArchiveDeps {
  readonly archive: Archive;
  readonly schedule: BackupSchedule;
  readonly report: ArchiveReport;
  readonly group: RaftGroup;
  readonly history: string;
  /** Fires when the work for the history or the term ends. */
  readonly signal: AbortSignal;
}

/** Milliseconds between two checks of the archive while all is well: a minute by default. */
export const checkIntervalOf = ({ logInterval }: BackupSchedule): number => 30 * logInterval;

/** A listing of a long log takes many requests, so repeated ones take at most this share of the time. */
const LISTING_SHARE = 0.01;

/** The least milliseconds until the next listing, after one that began at this time of `performance.now`. */
export function pauseAfter(startedAt: number): number {
  return Math.min(3_600_000, (performance.now() - startedAt) / LISTING_SHARE);
}

const clock = systemClock();

export const sleep = (milliseconds: number, signal: AbortSignal): Promise<void> => waitFor(clock, milliseconds, signal);

/** An error that is reported as it is. Its message continues "the archive LOCATION". */
export class ArchiveProblem extends Error {
  readonly code = 'ARCHIVE_PROBLEM';
}

/**
 * Runs `step` until the signal fires, and reports its failures.
 * @param step returns the milliseconds until its next run. Work that has failed must stay due, or its problem ends.
 * @param maxRetry the longest pause after a failure, in milliseconds.
 */
export async function repeat(
  { report, schedule, signal }: Omit<ArchiveDeps, 'history'>,
  kind: ProblemKind,
  maxRetry: number,
  step: () => Promise<number>,
): Promise<void> {
  for (let failures = 0; !signal.aborted; ) {
    const pause = await step().then(
      (next) => {
        failures = 0;
        if (!signal.aborted) report.set(kind);
        return next;
      },
      (error: unknown) => {
        const text = error instanceof ArchiveProblem ? error.message : `gets no ${kind}: ${errorMessage(error)}`;
        if (!signal.aborted) report.set(kind, text);
        return backoff({ min: Math.min(schedule.logInterval, maxRetry), max: maxRetry }, ++failures, Math.random);
      },
    );
    await sleep(pause, signal);
  }
}
