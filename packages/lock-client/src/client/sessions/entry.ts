import { type Clock, RaftError } from '@lolraft/raft-core';
import type { EndSignal } from '../end-signal.js';
import type { Hold } from '../hold.js';
import type { LockCalls } from '../lock-calls.js';
import type { Want } from '../wants.js';
import type { RequestNumbers } from './request-numbers.js';

/** The session that owns the requests. */
export interface RequestsSession {
  readonly idBytes: Uint8Array;
  readonly namespace: string;
  /** Fires with the session's end. */
  readonly ended: EndSignal;
  /** Whether the session is still alive by the local clock. */
  check(): boolean;
  /** Called when the service reports that the session has ended. */
  gone(error?: unknown): void;
  /** Called when a node does not know the session. Sends an early keep-alive to check with the leader. */
  isInDoubt(): void;
}

export interface RequestsDeps {
  readonly clock: Clock;
  readonly calls: LockCalls;
  /** Milliseconds that a call may take. */
  readonly timeout: number;
  /** Tracks a background task, which must not reject. */
  readonly background: (task: Promise<void>) => void;
  /** Numbers the calls of a client. A request keeps its number in a new session. */
  readonly nextOrder: () => number;
}

/** A request, tracked from its first attempt until it neither holds nor waits. */
export interface Entry {
  readonly request: number;
  /** See `RequestsDeps.nextOrder`. */
  readonly order: number;
  readonly name: string;
  readonly want: Want;
  /** Releases the session's local gate, if the request has passed one. */
  readonly leaveGate: (() => void) | undefined;
  /** Whether the service has said that the request neither holds nor waits. */
  isRefused: boolean;
  /** Whether an administrator has broken the hold. */
  isBroken: boolean;
  /** Whether the party has asked to leave its barrier. The round may then end its hold at any time. */
  hasAskedToLeave: boolean;
  hold: Hold | undefined;
  givingBack: Promise<void> | undefined;
  /** The hold is not released before this time. */
  keptUntil: number;
}

/** The dependencies that `ReentrantSender` and `SeparateSender` share. */
export interface SenderDeps extends RequestsDeps {
  readonly session: RequestsSession;
  readonly numbers: RequestNumbers;
  readonly entries: ReadonlyMap<number, Entry>;
  readonly onBroken: (entry: Entry) => void;
}

/** How long one call of a long wait lasts, before it is repeated. */
export const LONG_POLL_MS = 600_000;

export function isTimeout(error: unknown): boolean {
  return error instanceof RaftError && error.code === 'DEADLINE_EXCEEDED';
}
