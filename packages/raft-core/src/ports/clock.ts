/** A handle from `Clock.setTimer`. */
export interface Timer {
  /** Ends the timer; its callback is not called any more. Calling it twice, or after it fired, does nothing. */
  cancel(): void;
}

/**
 * Time, randomness and scheduling. All code above the ports gets them here, so with a virtual clock a cluster is a
 * deterministic function of its seed.
 */
export interface Clock {
  /** Monotonic, fractional milliseconds from an arbitrary origin. Unaffected by changes to the wall clock. */
  now(): number;
  /** Milliseconds since 1970. It dates removals of members, and recoveries. Default: the date of the system. */
  date?(): number;
  /** @internal Only a test moves this clock, so a pause that leaves time for other work would not end. */
  readonly isManual?: true;
  /** A number in [0, 1). Not for secrets. */
  random(): number;
  /** Calls `callback` once, `delay` milliseconds from now or later. Keeps the process alive until then. */
  setTimer(delay: number, callback: () => void): Timer;
  /**
   * Calls `callback` at the end of this event-loop turn, after pending input has been delivered. Used to batch the
   * output of a turn into one frame and one write.
   */
  defer(callback: () => void): void;
}
