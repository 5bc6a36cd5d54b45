import { AppError, type AppHost, type Clock, RaftError } from '@lolraft/raft-core';
import { unwrapResponse, waitFor } from '@lolraft/raft-core/internal';
import type { Operation } from '../machine/messages.js';
import type { ReplicatedState } from '../machine/replicated-state.js';
import type { Entries } from './entries.js';

/** The clock of timers, retries and cron jobs. */
export interface AppClock extends Clock {
  /** The date, in milliseconds since 1970. */
  date(): number;
  /** Milliseconds after which the scheduler reads the date again, in case it has jumped. Default: 10,000. */
  readonly maxSleep?: number;
}

/** The dependencies of the background work of one leader term. */
export interface Leader {
  readonly machine: ReplicatedState;
  readonly entries: Entries;
  readonly host: AppHost;
  readonly clock: AppClock;
  readonly log: (line: string) => void;
  /** Fires when the term ends on this node. */
  readonly signal: AbortSignal;
  /** Whether a handover waits for the running handlers, so that no other may start. */
  readonly isDraining: () => boolean;
}

/** The part of a leader that writes entries. A trial on a copy of the state has no more. */
export interface EntryWriter extends Pick<Leader, 'machine' | 'entries' | 'signal'> {
  readonly host: Pick<AppHost, 'clock' | 'write' | 'maxPayloadBytes'>;
}

/** The delay before a rejected entry is written again. */
const RETRY_DELAY_MS = 100;

/** Waits until the leader's clock may date an entry. Resolves with false if the term has ended. */
export async function waitForTrustedClock({ host, entries, signal }: Leader): Promise<boolean> {
  while (!signal.aborted && entries.members.refusal() !== undefined) await waitFor(host.clock, RETRY_DELAY_MS, signal);
  return !signal.aborted;
}

/**
 * Writes an entry, retrying until it is applied or the term ends. Entries are idempotent. Resolves with false if the
 * term has ended.
 * @throws {AppError} if the entry was applied and its response is an error.
 */
export async function writeEntry(
  { host, entries, signal }: EntryWriter,
  operation: Operation,
  input?: string,
): Promise<boolean> {
  while (entries.rules().delays?.(operation) === true && !signal.aborted)
    await waitFor(host.clock, RETRY_DELAY_MS, signal);
  while (!signal.aborted) {
    try {
      unwrapResponse(await host.write(entries.own(operation, input)));
      return true;
    } catch (error) {
      // Retry after a stale entry, backpressure, a full disk, a wrong clock, or the term's end, which the node reports.
      const isStale = error instanceof AppError && entries.rules().isStale?.(error) === true;
      if (!isStale && (error instanceof AppError || !(error instanceof RaftError))) throw error;
    }
    await waitFor(host.clock, RETRY_DELAY_MS, signal);
  }
  return false;
}
