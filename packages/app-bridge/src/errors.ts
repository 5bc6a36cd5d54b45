import { RaftError, type Outcome } from '@lolraft/raft-core';

/**
 * Why a node has lost its app process:
 * - `ended`: the connection or the process ended
 * - `silent`: the app did not respond in time; it may still be running
 * - `protocol`: the app violated the protocol
 * - `closed`: the node detached the app
 */
export type LossReason = 'ended' | 'silent' | 'protocol' | 'closed';

/**
 * The app process and its state are lost. A new process must install a snapshot and replay the log before it serves.
 */
export class AppLostError extends RaftError {
  readonly reason: LossReason;

  constructor(reason: LossReason, message: string, outcome: Outcome = 'not_applied') {
    super('UNAVAILABLE', message, { outcome, retryable: true });
    this.reason = reason;
  }
}

/** The app process reported that a request failed. */
export class AppReportedError extends RaftError {
  constructor(message: string) {
    super('APP_FAILED', message);
  }
}
