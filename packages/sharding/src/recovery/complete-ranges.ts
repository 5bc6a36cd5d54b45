import type { RaftGroup } from '@lolraft/raft-core';
import type { Standing } from '../group/orders.js';
import type { KeyRange } from '../keys/key-range.js';

/** The ranges of which a group has a complete copy. A source has its copy until it deletes it. */
export function completeRanges({ held, released }: Standing): readonly KeyRange[] {
  return released === undefined ? held : [...held, released];
}

/**
 * Whether the replica may have other ranges than its app shows. It may be loading its snapshot, and without a leader it
 * never applies the end of its log.
 */
export function hasUnappliedState({ consensusState: { loading, appliedIndex, log } }: RaftGroup): boolean {
  return loading || appliedIndex < log.lastIndex;
}
