import type { KeyValue } from '../model/key-value.js';

/** A key was set to this value at `revision`. */
export interface PutChange extends KeyValue {
  readonly type: 'put';
  /** Revision of the change; the same as `modRevision`. */
  readonly revision: number;
  /** The key's previous entry, if you requested it (`prevKv`) and the key existed. */
  readonly prevKv: KeyValue | undefined;
}

/** A key was deleted. */
export interface DeleteChange {
  readonly type: 'delete';
  readonly revision: number;
  readonly key: Uint8Array;
  /** See `PutChange.prevKv`. */
  readonly prevKv: KeyValue | undefined;
}

export type Change = PutChange | DeleteChange;

/** All changes of one revision that are watched: those of one transaction. */
export interface RevisionChanges {
  readonly revision: number;
  /** In the order in which they were made. Empty only if you ask for progress: nothing is missing up to `revision`. */
  readonly changes: readonly Change[];
}
