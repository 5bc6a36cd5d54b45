import type { RaftGroup } from '@lolraft/raft-core';
import type { Standing } from '../group/orders.js';
import { ALL_KEYS, type KeyRange } from '../keys/key-range.js';

/** The ranges of which a group has a complete copy. A source has its copy until it deletes it. */
export function completeRanges({ held, released }: Standing): readonly KeyRange[] {
  return released === undefined ? held : [...held, released];
}

/**
 * The ranges of which a replica may have a complete copy. That is any range until the replica has applied its whole
 * log: it may be loading its snapshot, and without a leader it never applies the last entries.
 */
export function possibleRanges({ consensusState }: RaftGroup, standing: Standing): readonly KeyRange[] {
  const { loading, appliedIndex, log } = consensusState;
  return loading || appliedIndex < log.lastIndex ? [ALL_KEYS] : completeRanges(standing);
}
