import type { Bounds } from '../state/keys.js';
import type { WatchedChange } from './watched-change.js';

export interface WatchTerms {
  readonly bounds: Bounds;
  /** The first revision whose changes are wanted; it may be one to come. */
  readonly from: number;
  /** Only changes of this kind. */
  readonly only?: 'puts' | 'deletions' | undefined;
}

/** What a watch wants of one revision. */
export interface WatchedRevision {
  readonly revision: number;
  /** In the order in which they were made. Valid during the call that brings them. */
  readonly changes: readonly WatchedChange[];
  /** About what their events take at most, with previous values. */
  readonly bytes: number;
  /** The same number means the same changes, for another watch. */
  readonly serial: number;
}

/** Whom a watch tells. It must not call the hub from within. */
export interface WatchSink {
  /**
   * What `take` will pass to `WatchedChange.once` for all changes, if it does. The hub encodes a large revision with it
   * beforehand, in slices.
   */
  readonly encoder?: ((change: WatchedChange) => unknown) | undefined;
  /**
   * Brings all that the watch wants of the next revision, or what is left of it.
   * @returns how many of the changes it has taken. Less than all: there is no room, and the watch waits for
   * `WatchHub.resume`.
   */
  take(revision: WatchedRevision): number;
  /** The watch has ended: changes that it has not seen are compacted. @param oldest is where one can begin now. */
  compacted(oldest: number): void;
}
