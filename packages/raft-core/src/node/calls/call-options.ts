import type { Acknowledge, ReadLevel } from '../../model/service.js';

export interface CallerOptions {
  /** Aborts the call. The outcome of a write is then unknown. */
  readonly signal?: AbortSignal | undefined;
  /** Milliseconds to wait. A write without one waits until it is applied or leadership is lost. */
  readonly timeout?: number | undefined;
  /** The caller's token, which is sent to the leader if the call is forwarded. */
  readonly credential?: string | undefined;
}

/** Options of a call that only waits. */
export interface WaitOptions {
  /** Ends the wait. */
  readonly signal?: AbortSignal | undefined;
  /** Milliseconds to wait. Default: no limit. */
  readonly timeout?: number | undefined;
}

export interface WriteOptions extends CallerOptions {
  /**
   * The command's session (thesis §6.3): a sequence number is applied once, however often it is written. 0 or absent
   * means no session.
   */
  readonly session?: number;
  /** The command's unique number within its session, starting at 1. */
  readonly sequence?: number;
  /**
   * How many sequence numbers, ending with this one, may still be pending. Earlier responses are discarded. Default:
   * 1, for writes made one at a time.
   */
  readonly window?: number;
  /**
   * Default: `apply`. `commit` allows no session, because a session command may still be rejected after its commit.
   */
  readonly acknowledge?: Acknowledge;
}

/** Options of a write that waits for the app's response. */
export type ApplyOptions = WriteOptions & { readonly acknowledge?: 'apply' };

/** Options of a write that waits only for the commit. */
export type CommitOptions = WriteOptions & { readonly acknowledge: 'commit' };

export interface ReadOptions extends CallerOptions {
  /** By default `linearizable`. */
  readonly level?: ReadLevel | ReadLevel['type'];
  /**
   * Backpressure: the query runs only once this returns undefined, meaning that the response can be buffered. If it
   * returns a promise, it is called again when that resolves. The promise must not reject.
   */
  readonly room?: () => Promise<void> | undefined;
}

export interface SessionOptions extends CallerOptions {
  /** All sequence numbers up to this one are settled, and may be forgotten. */
  readonly acknowledged?: number;
}

/** A session and the limits that its client must observe. */
export interface ClientSessionInfo {
  readonly session: number;
  /** The index of the entry that opened, kept alive or closed the session. */
  readonly index: number;
  /** The session expires after this many milliseconds of log time without activity. */
  readonly ttl: number;
  /** How many sequence numbers may be pending at once. */
  readonly window: number;
}
