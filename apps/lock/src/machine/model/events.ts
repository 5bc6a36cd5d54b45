import type { Kind } from './commands.js';
import type { RequestId, SessionId, Token } from './ids.js';

/** Identifies the holder or waiter that an event is about. */
interface Stake {
  readonly namespace: string;
  readonly name: string;
  readonly kind: Kind;
  readonly session: SessionId;
  readonly requests: readonly RequestId[];
}

export type ReleaseCause = 'released' | 'broken' | 'sessionEnded' | 'left';
export type SessionEnding = 'closed' | 'expired';

/**
 * A change made by a command, for local observers. Events are not replicated: each node emits them as it applies.
 * Restarts and snapshots (`reset`) skip events, so an observer must then read the state again.
 */
export type LockEvent =
  | { readonly type: 'sessionOpened'; readonly session: SessionId; readonly ttlMs: number; readonly epoch: number }
  /** Preceded by an event for each of the session's holds and waiters. */
  | { readonly type: 'sessionEnded'; readonly session: SessionId; readonly how: SessionEnding }
  /** These requests were granted, immediately or after waiting. */
  | ({ readonly type: 'granted'; readonly token: Token } & Stake)
  /** These requests were released. `left` other requests still share the hold. */
  | ({ readonly type: 'released'; readonly token: Token; readonly left: number; readonly cause: ReleaseCause } & Stake)
  /** These requests were removed from the queue without a grant. */
  | ({ readonly type: 'withdrawn'; readonly cause: 'cancelled' | 'sessionEnded' } & Stake)
  /** An election's leader, or the leader's value, has changed. There may be no leader now. */
  | {
      readonly type: 'leader';
      readonly namespace: string;
      readonly name: string;
      readonly leader:
        | { readonly session: SessionId; readonly owner: string; readonly token: Token; readonly value: Uint8Array }
        | undefined;
    }
  /** The state was replaced. */
  | { readonly type: 'reset' };

/** Called in log order for each command that produced events. It must not throw. */
export type LockListener = (index: number, events: readonly LockEvent[]) => void;
