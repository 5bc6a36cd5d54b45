import type { Bounds } from '../../machine/tree/keys.js';
import type { WatchedChange } from './watched-change.js';

export interface WatchFilter {
  readonly bounds: Bounds;
  /** The first revision to deliver. It may be in the future. */
  readonly from: number;
  /** Only changes of this kind. */
  readonly only?: 'puts' | 'deletions' | undefined;
}

/** The changes of one revision that match a watch. */
export interface WatchedRevision {
  readonly revision: number;
  /** In the order in which they were made. They are valid only during the call that delivers them. */
  readonly changes: readonly WatchedChange[];
  /** An approximate upper bound for the size of their events, with previous values. */
  readonly bytes: number;
  /** Watches that get the same serial get the same changes. */
  readonly serial: number;
}

/** Receives the events of a watch. Its methods must not call the hub. */
export interface WatchSink {
  /**
   * The encoder, if any, that `take` will pass to `WatchedChange.once` for all changes. The hub uses it to encode a
   * large revision in advance, in slices.
   */
  readonly encoder?: ((change: WatchedChange) => unknown) | undefined;
  /**
   * Delivers the matching changes of the next revision, or those that the sink has not taken yet.
   * @returns how many the sink has taken. Fewer than all means backpressure: the watch waits for `WatchHub.resume`.
   */
  take(revision: WatchedRevision): number;
  /** A compaction has ended the watch. @param oldest The oldest revision at which a watch can begin. */
  compacted(oldest: number): void;
  /** A damaged value has ended the watch. Unlike the other methods, this one may end further watches. */
  failed(error: Error): void;
}
