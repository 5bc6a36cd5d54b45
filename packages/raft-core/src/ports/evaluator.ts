/** The position that an evaluated command gets in the leader's log. */
export interface EntrySlot {
  readonly term: number;
  readonly index: number;
  /** The app has applied all entries up to this index, which include those of earlier terms. */
  readonly appliedIndex: number;
  /** False while the app applies a batch, or replaces its state. */
  readonly isIdle: boolean;
  /** The size of the largest payload. */
  readonly maxBytes: number;
  /** The cluster version of the last configuration in the log. Default: 0. */
  readonly clusterVersion?: number;
}

/**
 * Runs commands at the leader, in log order, right before they are appended. A throw stops the group on this node.
 *
 * A committed entry can still be skipped, as for an expired session. So `apply` must check that an entry follows the
 * state on which it was evaluated.
 */
export interface Evaluator {
  /**
   * @param payload the result of `RaftApp.prepareEntry`. It is the same object in each turn, but its slot may rise.
   * @returns the bytes that enter the log. Undefined keeps this and all later writes queued until a later turn.
   */
  evaluate(payload: Uint8Array, slot: EntrySlot): Uint8Array | undefined;
  /** The bytes for a command that must not run, because its session is expected to skip it. */
  placeholder(payload: Uint8Array): Uint8Array;
  /**
   * Called after the last `evaluate` of a turn, and again once consensus has the entries, when it must not throw.
   * Results for slots above `lastIndex` are not in the log.
   */
  endBatch(lastIndex: number): void;
  /**
   * What the caller that waits for this applied entry gets instead of its response, if anything. No session stores it,
   * and no replica compares it. Called in the order of the log.
   */
  responseToCaller?(index: number): Uint8Array | undefined;
}
